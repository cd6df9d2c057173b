//! Values on which client and server agree at the start of a connection, or which the server announces: versions,
//! capabilities, limits, and the time after which to reconnect.

use iris_types::limits::{
    BATCH_ITEMS_MAX, BODY_BYTES_MAX, IDLE_MS_MAX, PUSH_WINDOW_BYTES_MAX, PUSH_WINDOW_ENTRIES_MAX,
    REQUESTS_IN_FLIGHT_MAX,
};

/// Protocol versions as a set of bits: bit 0 stands for version 1, bit 1 for version 2.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Versions(pub u32);

impl Versions {
    /// The set that contains only version 1, in which each message has a frame of its own.
    pub const ONLY_1: Self = Self(0b01);
    /// The set that contains only version 2, in which several messages can share a frame, and one acknowledgement
    /// covers all inbox entries up to its offset.
    pub const ONLY_2: Self = Self(0b10);
    /// All versions that this code knows.
    pub const ALL: Self = Self(0b11);

    /// Returns the highest version that is in both sets and that this code knows. `None` if there is none.
    #[must_use]
    pub const fn best_common(self, other: Self) -> Option<u8> {
        let common = self.0 & other.0 & Self::ALL.0;
        if common & 0b10 != 0 {
            Some(2)
        } else if common & 0b01 != 0 {
            Some(1)
        } else {
            None
        }
    }

    #[must_use]
    pub const fn contains(self, version: u8) -> bool {
        version >= 1 && version <= 32 && self.0 >> (version - 1) & 1 == 1
    }
}

/// Optional features as a set of bits. Unknown ones are ignored.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Capabilities(pub u32);

impl Capabilities {
    /// Bit 0: the client understands the frame Load, and accepts pages of a sync before it has acknowledged the earlier
    /// ones.
    pub const LOAD: Self = Self(1);
    /// Bit 1: the client understands attributes and stubs. A server offers it once its data can store them.
    pub const ATTRIBUTES: Self = Self(2);
    /// Bit 2: the requests, fields and bodies that came with format 3 of the data. A server offers it once its data have
    /// that format.
    pub const FORMAT_3: Self = Self(4);
    /// All capabilities that this code supports.
    pub const ALL: Self = Self(Self::LOAD.0 | Self::ATTRIBUTES.0 | Self::FORMAT_3.0);

    #[must_use]
    pub const fn contains(self, other: Self) -> bool {
        self.0 & other.0 == other.0
    }

    #[must_use]
    pub const fn common(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    #[must_use]
    pub const fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }
}

/// Limits that the server announces to a client in the Ready frame, when it accepts the login.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServerLimits {
    pub body_bytes_max: u32,
    pub batch_items_max: u16,
    pub requests_in_flight_max: u16,
    /// Greatest number of entries that the server pushes before the device acknowledges them. Above this, or above
    /// `window_bytes_max`, the server stops pushing and tells the device to sync.
    pub window_entries_max: u32,
    pub window_bytes_max: u32,
    /// Milliseconds without data from the client after which the server closes the connection.
    pub idle_ms_max: u32,
}

impl Default for ServerLimits {
    fn default() -> Self {
        Self {
            body_bytes_max: BODY_BYTES_MAX as u32,
            batch_items_max: BATCH_ITEMS_MAX as u16,
            requests_in_flight_max: REQUESTS_IN_FLIGHT_MAX as u16,
            window_entries_max: PUSH_WINDOW_ENTRIES_MAX as u32,
            window_bytes_max: PUSH_WINDOW_BYTES_MAX as u32,
            idle_ms_max: IDLE_MS_MAX as u32,
        }
    }
}

/// Time after which a client reconnects to a server that is stopping: `reconnect_after_ms` plus a random part of
/// `jitter_ms`, so that not all clients return at the same time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DrainHint {
    pub reconnect_after_ms: u32,
    pub jitter_ms: u32,
}
