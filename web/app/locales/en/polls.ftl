poll-new = New poll
poll-question = Question
poll-options = Options
poll-option = Option { $number }
poll-twins = Two options are the same.
poll-multiple = Allow several answers
poll-hint = Everybody in this chat sees who has voted for what. A poll cannot be edited.
poll-send = Send poll
poll-label = Poll: { $question }
poll-choose-one = Choose one
poll-choose-several = Choose one or more
poll-votes = { $count ->
    [one] 1 vote
   *[other] { $count } votes
}
poll-no-votes = No votes yet
poll-people = { $count ->
    [one] 1 person has voted
   *[other] { $count } people have voted
}
poll-voters = Votes
poll-vote-added = You have voted
poll-vote-removed = Your vote is taken back
error-invalid_poll = A poll needs a question and 2 to 8 different options, each in one line.
