//! Tests of the engine on files, in one program.

mod backup;
mod conformance;
mod erase;
mod faults;
mod read_errors;
mod rot;
mod script;
mod scrub;
mod small_files;
