# New chats, groups and their members.

names-names-1-64-letters = Names have 1 to 64 letters, digits or . _ @ + -
names-there-more-than-one = There is more than one: { $users }. Choose one.
names-found = Found: { $name }
names-searching = Searching…
names-do-not-know-anybody = You do not know anybody called { $user } yet. Check each letter, also capitals: Iris cannot tell whether there is such a person.
colleagues-everybody = Everybody
dialogs-new-chat = New chat
dialogs-new-group = New group
dialogs-chat-with = Chat with { $name }
dialogs-new-group-text = New group
dialogs-clear = Clear
dialogs-members-with-you = { $count } members, with you
dialogs-add-people = Add people
dialogs-add-people-without-asking = Add people without asking them
dialogs-off-they-are-invited = Off: they are invited.
dialogs-create-group = Create group
group-settings-turning-off-takes-nothing = Turning this off takes nothing from those who are here.
group-settings-only-admins-write = Only admins write
group-settings-all-members-change-name = All members change name and description
group-settings-all-members-invite-people = All members invite people
group-settings-admins-add-people-without = Admins add people without asking them
group-settings-all-members-add-people = All members add people without asking them
group-settings-add-description = Add a description
group-settings-change-description = Change the description
group-settings-too-long-description-up = This is too long: a description has up to { $max } bytes, and this one has { $excess } more.
group-settings-description-is-saved = The description is saved
group-settings-description-of-group = Description of the group
group-settings-description = Description
group-settings-members-invited-people-see = Members and invited people see it. Like the name of the group, it is not encrypted.
group-settings-permissions = Permissions
group-settings-only-admins-change-these = Only admins change these.
group-added = Added
group-add = Add
group-invite = Invite
group-everybody-in-group-already = Everybody is in this group already
group-leave-this-group = Leave this group?
group-get-no-further-messages = You get no further messages from “{ $name }”, and only a member can bring you back.{ $successor }
group-leave = Leave
group-you-left-group = You left the group
group-can-read-along-but = Can read along, but the server does not list them
group-leave-group = Leave group
group-1-person-not-in = 1 person is not in this group yet.
group-people-not-in-group = { $count } people are not in this group yet.
group-includes-anybody-who-left = { $question } That includes anybody who has left it or was removed. They can only be removed one by one.
group-of-done = { $done } of { $count } done.
group-member-members = { $count } { $count ->
        [one] member
       *[other] members
    }
group-last-one-so-nobody = {" "}You are the last one, so nobody can.
group-another-member-becomes-owner = {" "}Another member becomes the owner. To choose who, make that person the owner first.
group-name-person-bring-in = Name of a person to bring in
group-not-admitted-so-cannot = Not admitted, so cannot read
group-changed = Changed
group-remove = Remove { $name }?
group-gets-no-further-messages = { $name } gets no further messages from this group.
group-remove-text = Remove
group-make-owner = Make { $name } the owner?
group-become-admin-only-can = You become an admin, and only { $name } can undo that.
group-hand-over = Hand over
group-you = (you)
group-invited = invited
group-removed = Removed { $name }
group-withdraw = Withdraw
group-role-of = Role of { $user }
group-admin = Admin
group-remove-from-group = Remove from group
names-type-first-letters-of = Type the first letters of a name.
group-add-everybody-question = Add everybody?
group-invite-everybody-question = Invite everybody?
group-add-everybody = Add everybody
group-invite-everybody = Invite everybody
group-role = { $role ->
        [owner] owner
        [admin] admin
       *[other] member
    }
change-created = { $by ->
        [me] You
       *[other] { $who }
    } created the group “{ $title }”
change-invited = { $by ->
        [me] You
       *[other] { $who }
    } invited { $to ->
        [me] you
       *[other] { $whom }
    }
change-added = { $by ->
        [me] You
       *[other] { $who }
    } added { $to ->
        [me] you
       *[other] { $whom }
    }
change-joined = { $by ->
        [me] You
       *[other] { $who }
    } joined
change-removed = { $by ->
        [me] You
       *[other] { $who }
    } removed { $to ->
        [me] you
       *[other] { $whom }
    }
change-left = { $by ->
        [me] You
       *[other] { $who }
    } left
change-left-with-successor = { $by ->
        [me] You
       *[other] { $who }
    } left; { $to ->
        [me] you are
       *[other] { $whom } is
    } the owner now
change-renamed = { $by ->
        [me] You
       *[other] { $who }
    } renamed the group to “{ $title }”
change-description-removed = { $by ->
        [me] You
       *[other] { $who }
    } removed the description
change-described = { $by ->
        [me] You
       *[other] { $who }
    } changed the description
change-role = { $by ->
        [me] You
       *[other] { $who }
    } made { $to ->
        [me] you
       *[other] { $whom }
    } { $role }
change-policy = { $by ->
        [me] You
       *[other] { $who }
    } changed what members may do
change-other = { $by ->
        [me] You
       *[other] { $who }
    } changed the group
