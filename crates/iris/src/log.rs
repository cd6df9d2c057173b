//! The log, which goes to standard error as text or as JSON.

use std::io::IsTerminal;
use std::sync::atomic::{AtomicBool, Ordering};

use tracing_subscriber::filter::LevelFilter;

/// Form of the lines of the log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Format {
    /// Lines for people
    #[default]
    Text,
    /// One JSON object per line, with `timestamp`, `level`, `message` and further fields
    Json,
}

static IS_JSON: AtomicBool = AtomicBool::new(false);

/// Starts the log of this process. Events below `level` are left out.
pub(crate) fn start(format: Format, level: LevelFilter) {
    let log = tracing_subscriber::fmt()
        .with_writer(std::io::stderr)
        // Otherwise the library would report a closed standard error with `eprintln!`, which panics.
        .log_internal_errors(false)
        .with_max_level(level)
        .with_target(false);
    match format {
        Format::Text => {
            // A log in a file gets no colour codes.
            let is_allowed = std::env::var_os("NO_COLOR").is_none_or(|no| no.is_empty());
            log.with_ansi(std::io::stderr().is_terminal() && is_allowed).init();
        }
        Format::Json => {
            log.json().flatten_event(true).init();
            IS_JSON.store(true, Ordering::Relaxed);
            std::panic::set_hook(Box::new(|panic| {
                tracing::error!(thread = std::thread::current().name(), "{panic}")
            }));
        }
    }
}

/// Writes the reason for which the process ends to standard error. In a log of JSON it is such a line, too.
pub(crate) fn last_error(reason: &str) {
    if IS_JSON.load(Ordering::Relaxed) {
        tracing::error!("{reason}");
    } else {
        iris_stdio::print_error!("iris: {reason}");
    }
}
