//! Files by which programs on the same machine find a server and log in: `ready.json`, secrets and keys.
//!
//! `iris dev` creates them: see [`DevFiles`]. `iris serve` reads the files that its configuration names, and refuses
//! those that others can read: see [`read_private`]. Commands and benchmarks find a running server with [`Ready`]. The
//! data of clients and the data directory are not part of this crate.
//!
//! These programs also take the system's [`wall`] clock and its [`random`] bytes from here.

#![forbid(unsafe_code)]

mod certificate_key;
mod clock;
mod dev_files;
mod pem_file;
mod private_file;
mod random;
mod ready;
mod terminal_key;
mod token_secret;

pub use certificate_key::new_certificate_key;
pub use clock::{date, wall};
pub use dev_files::DevFiles;
pub use pem_file::{read_pem, read_private_pem};
pub use private_file::{read_private, write_new, write_private};
pub use random::{hexadecimal, random};
pub use ready::{FurtherEdge, Ready, ReadyGateway};
pub use terminal_key::{new_terminal_key, terminal_name};
pub use token_secret::{read_token_secret, read_untrimmed_token_secret};
