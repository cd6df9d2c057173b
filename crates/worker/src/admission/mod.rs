//! Admission: how much work the worker accepts, and from whom.

pub(crate) mod level;
pub(crate) mod overload;
pub(crate) mod room;
pub(crate) mod send_quota;
pub(crate) mod state;
