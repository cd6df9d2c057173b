//! Networks: ranges of addresses with a common prefix.

use core::net::{IpAddr, Ipv4Addr};
use std::fmt;
use std::str::FromStr;

/// Number of bits before the IPv4 address in its IPv6 form (`::ffff:192.0.2.1`).
const IPV4_BEGINS: u32 = 96;

/// A network such as `10.0.0.0/8` or `fd00::/8`. A single address is a network with the longest prefix.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Network {
    /// First address of the network as IPv6. IPv4 addresses have the form `::ffff:192.0.2.1`.
    address: u128,
    /// Length in bits of the prefix that all addresses of the network share, counted in their IPv6 form. For an IPv4
    /// network it is 96 more than the number after the slash.
    prefix: u32,
}

/// Error for a text that cannot be parsed as an IP address or a network. It contains the text.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("`{0}` is no address like 192.0.2.1 and no network like 10.0.0.0/8")]
pub struct NetworkError(String);

impl Network {
    #[must_use]
    pub fn contains(self, address: IpAddr) -> bool {
        let difference = self.address ^ bits(address);
        difference.checked_shr(u128::BITS - self.prefix).unwrap_or(0) == 0
    }
}

impl FromStr for Network {
    type Err = NetworkError;

    fn from_str(text: &str) -> Result<Self, NetworkError> {
        let parse = || {
            let (address, prefix) = text.split_once('/').map_or((text, None), |(a, b)| (a, Some(b)));
            let address: IpAddr = address.parse().ok()?;
            let (begins, most) =
                if address.is_ipv4() { (IPV4_BEGINS, Ipv4Addr::BITS) } else { (0, u128::BITS) };
            let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
            let prefix = match prefix {
                None => most,
                Some(text) if is_number(text) => text.parse().ok().filter(|prefix| *prefix <= most)?,
                Some(_) => return None,
            };
            Some(Self { address: bits(address), prefix: begins + prefix })
        };
        parse().ok_or_else(|| NetworkError(text.to_owned()))
    }
}

fn bits(address: IpAddr) -> u128 {
    match address {
        IpAddr::V4(address) => address.to_ipv6_mapped().to_bits(),
        IpAddr::V6(address) => address.to_bits(),
    }
}

impl fmt::Debug for Network {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let address = IpAddr::V6(self.address.into()).to_canonical();
        let begins = if address.is_ipv4() { IPV4_BEGINS } else { 0 };
        write!(f, "{address}/{}", self.prefix.saturating_sub(begins))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn network_contains_the_addresses_that_begin_like_it() {
        for (network, inside, outside) in [
            ("10.0.0.5", "10.0.0.5", "10.0.0.4"),
            ("10.0.0.5", "::ffff:10.0.0.5", "::a00:5"),
            ("10.1.0.0/16", "10.1.255.255", "10.2.0.0"),
            ("10.1.2.3/8", "10.9.9.9", "11.0.0.0"),
            ("0.0.0.0/0", "255.0.0.1", "::1"),
            ("::1", "::1", "::2"),
            ("2001:db8::/32", "2001:db8:ffff::1", "2001:db9::"),
            ("::ffff:192.0.2.0/120", "192.0.2.9", "192.0.3.9"),
        ] {
            let parsed: Network = network.parse().unwrap();
            assert!(parsed.contains(inside.parse().unwrap()), "{network} {inside}");
            assert!(!parsed.contains(outside.parse().unwrap()), "{network} {outside}");
        }
    }

    #[test]
    fn text_that_is_no_network_is_refused() {
        for text in
            ["", "localhost", "10.0.0", "10.0.0.0/", "10.0.0.0/33", "::/129", "10.0.0.0/+8", "[::1]", "::1/a"]
        {
            assert_eq!(text.parse::<Network>(), Err(NetworkError(text.to_owned())));
        }
        assert_eq!(format!("{:?}", "10.0.0.0/8".parse::<Network>().unwrap()), "10.0.0.0/8");
    }
}
