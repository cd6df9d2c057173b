//! Each administrative operation leaves the same state behind, through whichever entrance it is asked for.
//!
//! Each case gets one user for each of its entrances. These users begin alike, and have to end alike.
#![allow(clippy::unwrap_used)]

mod cases;
mod coverage;
mod start;
mod state;

use std::collections::BTreeMap;

use serde_json::Value;

use self::cases::{Case, cases};
use self::start::Subject;
use crate::bots::World;
use crate::support::Chat;
use crate::support::api::Api;

/// The owner who uses the console.
const OWNER: &str = "owner";
/// The bot that uses the server API.
const BOT: &str = "shop";
/// A member of all groups, who tells the test their members.
const WITNESS: &str = "witness";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Entrance {
    Shell,
    Console,
    ServerApi,
}

/// A server, with the means to use each entrance.
struct Site {
    world: World,
    /// The session of [`OWNER`].
    session: Value,
    /// The API key of [`BOT`].
    key: String,
    witness: Chat,
}

impl Site {
    /// Sends a request of the console. Returns the answer, or the code of the problem.
    fn console(&self, path: &str, mut body: Value) -> Result<Value, String> {
        body["user"] = OWNER.into();
        Api::of(&self.world.server).post(&format!("admin/{path}"), &self.session, &body)
    }

    /// Runs the operation of `case` through the subject's entrance. Returns the refusal, if there is one.
    fn run(&self, case: &Case, subject: &Subject) -> Result<(), String> {
        match subject.entrance {
            Entrance::Shell => self.world.command(&format!("admin {}", subject.fill(case.shell))).map(drop),
            Entrance::Console => {
                let (path, body) = &case.console;
                let mut body: Value = serde_json::from_str(&subject.fill(&body.to_string())).unwrap();
                body["target"] = subject.user.as_str().into();
                self.console(path, body).map(drop)
            }
            Entrance::ServerApi => {
                self.world.ask(&self.key, &subject.fill(case.server_api.unwrap())).map(drop)
            }
        }
    }
}

#[test]
fn each_operation_leaves_the_same_state_through_each_entrance() {
    let cases = cases();
    let (mut site, subjects) = start::prepare(&cases);
    let mut faults = Vec::new();
    for (case, subjects) in cases.iter().zip(subjects) {
        let mut states = BTreeMap::new();
        for subject in subjects {
            let before = state::Before::read(&site, &subject);
            let result = site.run(case, &subject);
            assert_eq!(
                result.is_ok(),
                !case.is_refused,
                "{}, {:?}: {result:?}",
                case.shell,
                subject.entrance
            );
            states.insert(subject.entrance, state::read(&mut site, &subject, &before));
        }
        faults.extend(compare(case, &states));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// Returns a line for each part of a state that differs from the shell's, or from what the case expects.
fn compare(case: &Case, states: &BTreeMap<Entrance, Value>) -> Vec<String> {
    let name = format!("`{}` of a user who is {:?}", case.shell, case.start);
    let of_shell = &states[&Entrance::Shell];
    let mut faults = Vec::new();
    for (entrance, state) in states {
        for (part, value) in state.as_object().unwrap() {
            if *value != of_shell[part] {
                faults.push(format!(
                    "{name}: {part} is {value} by {entrance:?}, but {} by Shell",
                    of_shell[part]
                ));
            }
        }
    }
    for (pointer, expected) in case.expected.as_object().unwrap() {
        if of_shell.pointer(pointer).unwrap_or(&Value::Null) != expected {
            faults.push(format!("{name}: {pointer} is not {expected} in {of_shell}"));
        }
    }
    faults
}
