//! Runs the commands of exports on the client core, and keeps their answers from the application.

use std::collections::BTreeMap;

use iris_client_core::{ClientCore, ClientEvent, Now, QueryNumber};
use iris_client_json::{Command, CommandError, Dispatched, dispatch};
use tokio::sync::oneshot;

/// Channel for the events that answer a command.
pub(crate) type Reply = oneshot::Sender<Result<Vec<ClientEvent>, CommandError>>;

/// The commands that wait for their answers, by query. The client core bounds their number.
#[derive(Debug, Default)]
pub(crate) struct Answers(BTreeMap<QueryNumber, Reply>);

impl Answers {
    pub(crate) fn ask(&mut self, command: Command, reply: Reply, core: &mut ClientCore, now: Now) {
        // The export may have been cancelled, and then gets no reply.
        match dispatch(command, None, core, now) {
            Ok(Dispatched::Query(query)) => drop(self.0.insert(query, reply)),
            Ok(Dispatched::Losses(losses)) => drop(reply.send(Ok(losses))),
            Ok(_) => drop(reply.send(Ok(Vec::new()))),
            Err(error) => drop(reply.send(Err(error))),
        }
    }

    /// Takes an event of the client core. Returns it, unless it answers one of these commands.
    pub(crate) fn intercept(&mut self, event: ClientEvent) -> Option<ClientEvent> {
        let Some(reply) = event.answers().and_then(|query| self.0.remove(&query)) else { return Some(event) };
        drop(reply.send(Ok(vec![event])));
        None
    }
}
