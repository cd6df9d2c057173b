//! Writes everything that Iris' programs print to standard output and standard error.
//!
//! `println!` and `eprintln!` panic if the reader has closed the pipe, as in `iris token | true`. This crate ignores a
//! closed pipe, because it must not stop a server.

#![forbid(unsafe_code)]

use std::fmt::Arguments;
use std::io::{self, Write};

/// Prints a line to standard output like `println!`, but ignores write errors instead of panicking.
#[macro_export]
macro_rules! print_line {
    ($($text:tt)*) => { $crate::write_line(format_args!($($text)*)) };
}

/// Prints a line to standard error like `eprintln!`, but ignores write errors instead of panicking.
#[macro_export]
macro_rules! print_error {
    ($($text:tt)*) => { $crate::write_error_line(format_args!($($text)*)) };
}

/// Writes the result of a command to standard output, such as a token.
///
/// # Errors
/// The output cannot be written, for example because the disk is full. It is no error if the reader has closed the
/// output.
pub fn print(text: Arguments<'_>) -> io::Result<()> {
    unless_unwanted(write(&mut io::stdout().lock(), text))
}

/// Writes a line to standard output. Called by [`print_line!`].
pub fn write_line(line: Arguments<'_>) {
    // An error is ignored, because it could not be reported anywhere.
    let _ = write(&mut io::stdout().lock(), format_args!("{line}\n"));
}

/// Writes a line to standard error. Called by [`print_error!`].
pub fn write_error_line(line: Arguments<'_>) {
    // An error is ignored, because it could not be reported anywhere.
    let _ = write(&mut io::stderr().lock(), format_args!("{line}\n"));
}

fn write(output: &mut impl Write, text: Arguments<'_>) -> io::Result<()> {
    output.write_fmt(text)?;
    output.flush()
}

fn unless_unwanted(written: io::Result<()>) -> io::Result<()> {
    match written {
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(()),
        written => written,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gone_reader_is_no_error_and_full_disk_is() {
        let outcome = |kind: io::ErrorKind| unless_unwanted(Err(kind.into())).map_err(|error| error.kind());
        assert_eq!(outcome(io::ErrorKind::BrokenPipe), Ok(()));
        assert_eq!(outcome(io::ErrorKind::StorageFull), Err(io::ErrorKind::StorageFull));
    }
}
