//! Chooses which unfinished TLS handshake the core's listener aborts when too many are under way.

use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv6Addr};

/// Returns the index of the TLS handshake to abort: the oldest one from the source with the most handshakes.
/// `addresses` has the remote address of each handshake, oldest first. `None` if it is empty.
pub fn to_evict(mut addresses: impl Iterator<Item = IpAddr> + Clone) -> Option<usize> {
    let mut counts: BTreeMap<IpAddr, usize> = BTreeMap::new();
    addresses.clone().for_each(|address| *counts.entry(source(address)).or_default() += 1);
    let most = counts.values().max();
    addresses.position(|address| counts.get(&source(address)) == most)
}

/// Returns the source under which handshakes from `address` are counted: an IPv4 address itself, or the /64 network of
/// an IPv6 address, because one machine may use a whole /64.
fn source(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() >> 64 << 64).into(),
        address @ IpAddr::V4(_) => address,
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn source_with_the_most_handshakes_loses_its_oldest() {
        let evicted = |addresses: &str| to_evict(addresses.split(' ').map(|one| one.parse().unwrap()));
        assert_eq!(evicted("10.0.0.1 10.0.0.9 10.0.0.2 10.0.0.9"), Some(1));
        assert_eq!(evicted("10.0.0.9 10.0.0.1 10.0.0.2"), Some(0));
        assert_eq!(evicted("fd00:1::1 fd00:2::1 fd00:2::2"), Some(1));
        assert_eq!(evicted("::ffff:10.0.0.1 ::ffff:10.0.0.9 ::ffff:10.0.0.9"), Some(1));
    }
}
