poll-new = Neue Umfrage
poll-question = Frage
poll-options = Antworten
poll-option = Antwort { $number }
poll-twins = Zwei Antworten sind gleich.
poll-multiple = Mehrere Antworten erlauben
poll-hint = Alle in diesem Chat sehen, wer wofür gestimmt hat. Eine Umfrage lässt sich nicht bearbeiten.
poll-send = Senden
poll-label = Umfrage: { $question }
poll-choose-one = Wähle eine Antwort
poll-choose-several = Wähle eine oder mehrere Antworten
poll-votes = { $count ->
    [one] 1 Stimme
   *[other] { $count } Stimmen
}
poll-no-votes = Noch keine Stimmen
poll-people = { $count ->
    [one] 1 hat abgestimmt
   *[other] { $count } haben abgestimmt
}
poll-voters = Stimmen
poll-vote-added = Du hast abgestimmt
poll-vote-removed = Deine Stimme ist zurückgenommen
error-invalid_poll = Eine Umfrage braucht eine Frage und 2 bis 8 verschiedene Antworten, jede in einer Zeile.
