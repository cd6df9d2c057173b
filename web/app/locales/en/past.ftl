# The earlier messages of somebody who has started over.
past-make-sure = If { $name } asks for the earlier messages, first make sure that it really is { $name }.
past-added = { $name } has added { $names }, who { $count ->
    [one] gets
   *[other] get
  } them, too.
past-give = Give { $name } the earlier messages
past-given-by-you = You have given { $name } the earlier messages.
past-given = { $person ->
    [me] { $by } has given you the earlier messages.
   *[other] { $by } has given { $name } the earlier messages.
  }
past-closed-preview = From before your new keys
past-closed = Your new keys do not open the earlier messages. Ask somebody who has them to give them back: they have a button for that in this chat.
error-no_earlier_keys = You do not have the messages that this person lacks. Ask somebody who has been in this chat longer.
error-before_new_keys = This message is from before new keys. Nobody can edit it. To delete it or react, somebody in this chat first has to give the earlier messages back.

# The removal of a lost device.
loss-effect = If somebody else may have it: the same, and everybody sees a mark on what was written on it since you last had it. You cannot choose this later.
loss-question = When did you last have it for sure?
loss-day = A day ago
loss-week = A week ago
loss-date = On a date
loss-everything = Mark everything
loss-later-devices = { $count ->
    [one] This device has come since then. If you do not know it, a thief may have let it in.
   *[other] These devices have come since then. If you do not know one, a thief may have let it in.
  }
loss-also = Also revoke { $device }
