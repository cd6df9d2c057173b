//! JSON between the WebAssembly and the TypeScript SDK, around commands and events: the outputs of a turn, and the content
//! of the local database.

mod output;
mod rows;
mod table;

pub use output::{AnswerJson, MarkJson, OutputJson};
pub use rows::{ErasedRow, OperationRow, RestoredRows, SettledRow, UndeliveredRow};
pub use table::unpack_scans;
