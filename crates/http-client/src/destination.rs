//! The addresses to which a request may go whose host somebody else has chosen or controls: a push service, or a webhook.
//!
//! Without these rules they could make a process send requests into its own network.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};

/// Networks of IPv4 that are not reachable on the Internet (RFC 6890), each as first address and length of the prefix.
const SPECIAL_V4: [([u8; 4], u32); 14] = [
    ([0, 0, 0, 0], 8),
    ([10, 0, 0, 0], 8),
    ([100, 64, 0, 0], 10),
    ([127, 0, 0, 0], 8),
    ([169, 254, 0, 0], 16),
    ([172, 16, 0, 0], 12),
    ([192, 0, 0, 0], 24),
    ([192, 0, 2, 0], 24),
    ([192, 88, 99, 0], 24),
    ([192, 168, 0, 0], 16),
    ([198, 18, 0, 0], 15),
    ([198, 51, 100, 0], 24),
    ([203, 0, 113, 0], 24),
    ([224, 0, 0, 0], 3),
];

/// Last labels of names that are reserved for local networks and examples, or are customary there.
const LOCAL_DOMAINS: [&str; 13] = [
    "arpa",
    "corp",
    "example",
    "home",
    "internal",
    "intranet",
    "invalid",
    "lan",
    "local",
    "localdomain",
    "localhost",
    "private",
    "test",
];

/// Returns `true` if `host` can be a name on the Internet: it is no address, no single label, and in no local domain.
pub fn is_public_name(host: &str) -> bool {
    host.trim_end_matches('.').rsplit_once('.').is_some_and(|(_, last)| {
        last.starts_with(|first: char| first.is_ascii_alphabetic())
            && !LOCAL_DOMAINS.iter().any(|local| last.eq_ignore_ascii_case(local))
    })
}

/// Returns `true` if a proxy may be asked for `host`, for which this machine has found `addresses`. The proxy looks the name up
/// again and may take any address, so all have to be public. Behind a proxy, names of the Internet often have none.
pub fn may_tunnel(host: &str, addresses: &[SocketAddr]) -> bool {
    (host.parse().is_ok_and(is_public) || is_public_name(host))
        && addresses.iter().all(|address| is_public(address.ip()))
}

/// Returns `true` if `address` belongs to the Internet, and not to a machine or a local network.
pub fn is_public(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(address) => SPECIAL_V4.iter().all(|(first, prefix)| {
            (address.to_bits() ^ u32::from_be_bytes(*first)).leading_zeros() < *prefix
        }),
        IpAddr::V6(address) => match address.segments() {
            // NAT64 passes these on to the IPv4 address in the last 32 bits.
            [0x64, 0xff9b, 0, 0, 0, 0, ..] => is_public(Ipv4Addr::from_bits(address.to_bits() as u32).into()),
            // Teredo and 6to4 contain IPv4 addresses, too. The others are for examples.
            [0x2001, 0..0x200 | 0xdb8, ..] | [0x2002 | 0x3fff, ..] => false,
            [first, ..] => (0x2000..0x4000).contains(&first),
        },
    }
}

/// Returns `true` if `address` is valid only on one link, where clouds offer their credentials.
pub fn is_link_local(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(address) => address.is_link_local(),
        IpAddr::V6(address) => match address.segments() {
            [0x64, 0xff9b, 0, 0, 0, 0, ..] => Ipv4Addr::from_bits(address.to_bits() as u32).is_link_local(),
            _ => address.is_unicast_link_local(),
        },
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn addresses_of_machines_and_local_networks_are_not_public() {
        let private = "0.0.0.0 10.255.0.1 100.127.0.1 127.0.0.2 169.254.169.254 172.31.255.255 192.168.0.1 224.0.0.1 \
                       255.255.255.255 :: ::1 ::127.0.0.1 ::ffff:10.0.0.1 64:ff9b::10.0.0.1 64:ff9b:1::8.8.8.8 \
                       2001::a00:1 2002:a00:1:: fd00::1 fe80::1 fec0::1 ff02::1";
        let public = "8.8.8.8 11.0.0.0 100.128.0.1 172.32.0.1 223.1.1.1 ::ffff:8.8.8.8 64:ff9b::8.8.8.8 \
                      2001:4860::1 2a00:1450::1";
        for (addresses, expected) in [(private, false), (public, true)] {
            for address in addresses.split(' ') {
                assert_eq!(is_public(address.parse().unwrap()), expected, "{address}");
            }
        }
    }

    #[test]
    fn proxy_is_asked_only_for_public_hosts() {
        let [public, private]: [SocketAddr; 2] =
            ["8.8.8.8:443", "10.0.0.1:443"].map(|text| text.parse().unwrap());
        assert!(may_tunnel("push.example.org", &[]) && may_tunnel("push.example.org", &[public]));
        assert!(may_tunnel("8.8.8.8", &[public]) && !may_tunnel("push.example.org", &[public, private]));
        for host in
            ["localhost", "wiki", "wiki.corp.", "10.0.0.1", "::ffff:10.0.0.1", "0x7f.0x1", "2130706433"]
        {
            assert!(!may_tunnel(host, &[]), "{host}");
        }
    }
}
