//! Commands and events about the timeline, changes of messages, and files. `web/sdk/src/items.ts` declares the same
//! fields in TypeScript.

mod command;
mod event;
mod object;

pub(crate) use command::{Pointer, command, with_content};
pub(crate) use event::given;
pub(crate) use object::Object;
