blocks-verb = Block
blocks-effect = { $name } can no longer write to you or put you into a group. In groups that you share, their messages are hidden and do not notify you. Iris does not tell them, but they can notice.
blocks-list = Blocked people
blocks-folded = Hidden: you blocked the sender
blocks-unfold = Show their messages
blocks-left-out = { $count ->
    [one] One person does not take your messages, and is left out.
   *[other] { $count } people do not take your messages, and are left out.
  }
report-menu = Report
report-title = Report this message
report-goes-to = This copy and your comment go to { $names }, as an encrypted message from you. The rest of the chat and any file do not. The author is not told.
report-goes-to-plain = This copy and your comment go to { $names }, as a message from you that is not end-to-end encrypted. The rest of the chat and any file do not. The author is not told.
report-nobody = There is no other administrator who could get a report.
report-comment = Comment, if you like
report-send = Send the report
report-sent = Your report is on its way
report-heading = Report. This copy is my word; Iris cannot confirm it.
report-direct = direct chat
