//! The addresses at which browsers have reached a named server.
//!
//! A browser keeps keys and passkeys by address, so a change of `name` or of the port strands them. The server therefore
//! stores its addresses with its data, names the former ones, and goes on serving them.

use std::fmt;

use iris_server_limits::{ADDRESSES_MAX, FORMER_ADDRESS_MS};
use iris_types::Timestamp;

/// The server's addresses, the oldest first. Each is a name, with its port unless that is 443.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Addresses(Vec<Period>);

#[derive(Clone, Debug, PartialEq, Eq)]
struct Period {
    address: String,
    since: Timestamp,
}

impl Addresses {
    /// Reads the stored form, which has a line `ADDRESS MILLISECONDS` for each. Skips other lines.
    pub(crate) fn parse(text: &str) -> Self {
        let period = |line: &str| {
            let (address, since) = line.split_once(' ')?;
            Some(Period { address: address.to_owned(), since: Timestamp(since.parse().ok()?) })
        };
        Self(text.lines().filter_map(period).collect())
    }

    /// Returns these addresses with `address` as the present one.
    pub fn with(&self, address: &str, now: Timestamp) -> Self {
        let mut periods = self.0.clone();
        if self.present() != Some(address) {
            // A server of an earlier release may have had its first address for any time.
            let since = if periods.is_empty() { Timestamp(0) } else { now };
            periods.push(Period { address: address.to_owned(), since });
            periods.drain(..periods.len().saturating_sub(ADDRESSES_MAX));
        }
        Self(periods)
    }

    pub fn present(&self) -> Option<&str> {
        self.0.last().map(|period| period.address.as_str())
    }

    /// Returns the other addresses that the server has had within [`FORMER_ADDRESS_MS`], the latest first.
    pub fn former(&self, now: Timestamp) -> Vec<&str> {
        let mut former = Vec::new();
        for (period, next) in self.0.iter().zip(self.0.iter().skip(1)).rev() {
            let address = period.address.as_str();
            let is_recent = now.millis_since(next.since) < FORMER_ADDRESS_MS;
            if is_recent && Some(address) != self.present() && !former.contains(&address) {
                former.push(address);
            }
        }
        former
    }

    /// Returns `true` if the server had another address than the present one at that time.
    pub fn was_other_at(&self, time: Timestamp) -> bool {
        let then = self.0.iter().rfind(|period| period.since <= time);
        then.map(|period| period.address.as_str()) != self.present()
    }
}

impl fmt::Display for Addresses {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|Period { address, since }| writeln!(f, "{address} {}", since.0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(changes: &[(&str, u64)]) -> Addresses {
        let change = |all: Addresses, (address, at): &(&str, u64)| all.with(address, Timestamp(*at));
        changes.iter().fold(Addresses::default(), change)
    }

    #[test]
    fn corrected_mistake_does_not_hide_the_address_before_it() {
        let addresses = after(&[("a", 5), ("a", 6), ("typo", 10), ("b:8443", 20)]);
        assert_eq!(addresses.former(Timestamp(20)), ["typo", "a"]);
        assert_eq!(addresses.former(Timestamp(10 + FORMER_ADDRESS_MS)), ["typo"]);
        assert!(addresses.former(Timestamp(20 + FORMER_ADDRESS_MS)).is_empty());
        assert_eq!(Addresses::parse(&format!("{addresses}junk\n")), addresses);
    }

    #[test]
    fn return_to_an_address_strands_only_the_browsers_in_between() {
        let addresses = after(&[("a", 5), ("b", 10), ("a", 20)]);
        assert_eq!(addresses.former(Timestamp(20)), ["b"]);
        assert_eq!([1, 10, 20].map(|time| addresses.was_other_at(Timestamp(time))), [false, true, false]);
    }
}
