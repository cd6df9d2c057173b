export-chat = Export chat
export-all = Export my data
export-chat-text = Saves the messages and files of { $name } as a ZIP file that you can read without Iris. Deleted and disappearing messages are left out.
export-all-text = Saves all your chats with their files as a ZIP file that you can read without Iris. It also lists your account, devices, settings and blocked people, but no password or key. Deleted and disappearing messages are left out.
export-warning = The file is not encrypted. Whoever gets it can read everything in it.
export-start = Export
export-close = Done
export-progress = Progress of the export
export-preparing = Preparing…
export-fetching = Fetching older messages…
export-offline = Waiting for a connection…
export-done = The export is complete.
export-how = Unpack the file, and open index.html in it.
export-messages = { $count ->
    [one] 1 message
   *[other] { $count } messages
}
export-files = { $count ->
    [one] 1 file
   *[other] { $count } files
}
export-timed = { $count ->
    [one] 1 disappearing message is left out.
   *[other] { $count } disappearing messages are left out.
}
export-unreadable = { $count ->
    [one] This device cannot open 1 message.
   *[other] This device cannot open { $count } messages.
}
export-missing-files = { $count ->
    [one] 1 file is gone or damaged.
   *[other] { $count } files are gone or damaged.
}
export-gaps = The server has not given everything. The export names the gaps.
error-no_room = There is no room for the export. Make room on this device, or export single chats. Your messages are not affected.
error-file_unwritable = The file cannot be written. Choose another place.
error-restored = The server was restored from a backup meanwhile. Export again.
