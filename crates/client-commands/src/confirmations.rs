//! The events that are written, but not yet confirmed to the client.

use std::collections::VecDeque;

use iris_client::HandledUpTo;

use crate::{Confirmation, Output};

/// Marks of the written events that the program does not have yet. The client bounds their number.
#[derive(Debug)]
pub(crate) struct Confirmations {
    method: Confirmation,
    /// Number of the last written event that the program has to confirm.
    last_number: u64,
    /// Highest number that the program has confirmed with `handled`.
    confirmed: u64,
    /// Marks in ascending order of their thresholds. A threshold is the event's number, or the output's position behind it.
    kept: VecDeque<(u64, HandledUpTo)>,
    /// Marks that need not wait for the program.
    due: Vec<HandledUpTo>,
    /// Marks of inbox entries that the program has, while it is full.
    withheld: Vec<HandledUpTo>,
}

impl Confirmations {
    pub(crate) const fn new(method: Confirmation) -> Self {
        Self {
            method,
            last_number: 0,
            confirmed: 0,
            kept: VecDeque::new(),
            due: Vec::new(),
            withheld: Vec::new(),
        }
    }

    /// Assigns the number with which the program confirms the next event. Returns `None` if it confirms none by command.
    pub(crate) fn next_number(&mut self) -> Option<u64> {
        self.last_number += 1;
        (self.method == Confirmation::ByCommand).then_some(self.last_number)
    }

    /// Keeps the last written event unconfirmed until the program has it.
    pub(crate) fn keep(&mut self, mark: HandledUpTo, output: &impl Output) {
        match self.method {
            // The answer to a query is not repeated after a crash. So the client can request its next part at once.
            _ if matches!(mark, HandledUpTo::Query(_)) => self.due.push(mark),
            Confirmation::ByCommand => self.kept.push_back((self.last_number, mark)),
            Confirmation::ByOutput => self.kept.push_back((output.written(), mark)),
        }
    }

    /// Records that the program has handled all events up to `number`. Returns `false` if it confirms none by command.
    pub(crate) fn confirm(&mut self, number: u64) -> bool {
        self.confirmed = self.confirmed.max(number);
        self.method == Confirmation::ByCommand
    }

    /// Removes and returns the marks of the events that the program has. The caller confirms them to the client.
    pub(crate) fn take_handled(&mut self, output: &impl Output) -> Vec<HandledUpTo> {
        let mut marks = std::mem::take(&mut self.due);
        let is_full = output.is_full();
        if !is_full {
            marks.append(&mut self.withheld);
        }
        if self.kept.is_empty() {
            return marks;
        }
        let reached = match self.method {
            Confirmation::ByCommand => self.confirmed,
            Confirmation::ByOutput => output.read(),
        };
        let count = self.kept.partition_point(|(threshold, _)| *threshold <= reached);
        for (_, mark) in self.kept.drain(..count) {
            if is_full && matches!(mark, HandledUpTo::Entries(_)) {
                self.withheld.push(mark);
            } else {
                marks.push(mark);
            }
        }
        marks
    }

    /// Returns `true` if it is worth waiting for [`Output::changed`].
    pub(crate) fn is_being_read(&self, output: &impl Output) -> bool {
        let is_waiting = !self.kept.is_empty() || !self.withheld.is_empty();
        self.method == Confirmation::ByOutput && is_waiting && output.has_reader()
    }
}

#[cfg(test)]
mod tests {
    use iris_client::{MessageNumber, Offset};

    use super::*;

    #[derive(Default)]
    struct Program {
        written: u64,
        read: u64,
        is_full: bool,
    }

    impl Output for Program {
        fn write(&mut self, _: serde_json::Value) -> std::io::Result<()> {
            Ok(())
        }

        fn written(&self) -> u64 {
            self.written
        }

        fn read(&self) -> u64 {
            self.read
        }

        fn is_full(&self) -> bool {
            self.is_full
        }
    }

    #[test]
    fn event_is_confirmed_once_it_is_read_and_an_entry_only_if_there_is_room() {
        let entry = HandledUpTo::Entries(Offset(1));
        let send = HandledUpTo::Send(MessageNumber(1));
        let mut program = Program::default();
        let mut confirmations = Confirmations::new(Confirmation::ByOutput);
        for mark in [entry, send] {
            program.written += 1;
            confirmations.keep(mark, &program);
        }
        assert_eq!(confirmations.take_handled(&program), []);
        program.read = 2;
        program.is_full = true;
        assert_eq!(confirmations.take_handled(&program), [send]);
        program.is_full = false;
        assert_eq!(confirmations.take_handled(&program), [entry]);
    }
}
