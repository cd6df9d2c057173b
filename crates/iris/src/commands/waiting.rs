//! The line with which a command explains that it waits for another one.

use std::path::Path;

use iris_stdio::print_line;

/// Says that another process holds the lock on the data directory.
pub(crate) fn print_waiting(directory: &Path) {
    print_line!("Another `iris` command uses {}; waiting until it is done", directory.display());
}
