//! Users in a deployment with two regions.

use iris_types::placement::{Cells, VnodeCount};
use iris_types::{CellId, UserId};

/// Returns a name that begins with `prefix`, of a user who is at home in the region with this number, of two.
pub fn user_in(region: u16, prefix: &str) -> String {
    let cells = Cells::new(CellId(region), 2, VnodeCount::new(1).unwrap()).unwrap();
    let mut names = (0..).map(|number| format!("{prefix}{number}"));
    names.find(|name| cells.remote_home(&UserId::new(name).unwrap()).is_none()).unwrap()
}
