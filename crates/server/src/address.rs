//! The addresses at which browsers have reached a named server.
//!
//! A browser keeps keys and passkeys by address, so a change of `name` or of the port strands them. The server therefore
//! stores its addresses with its data, names the former ones, and goes on serving them.

use std::fmt;
use std::fs;

use iris_types::Timestamp;
use iris_types::limits::{ADDRESSES_MAX, FORMER_ADDRESS_MS};

use crate::certificate::{Validity, has_name};
use crate::clock::date;
use crate::config::{Config, Proxies, Tls};

/// The server's addresses, the oldest first. Each is a name, with its port unless that is 443.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Addresses(Vec<Period>);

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
    pub(crate) fn with(&self, address: &str, now: Timestamp) -> Self {
        let mut periods = self.0.clone();
        if self.present() != Some(address) {
            // A server of an earlier release may have had its first address for any time.
            let since = if periods.is_empty() { Timestamp(0) } else { now };
            periods.push(Period { address: address.to_owned(), since });
            periods.drain(..periods.len().saturating_sub(ADDRESSES_MAX));
        }
        Self(periods)
    }

    pub(crate) fn present(&self) -> Option<&str> {
        self.0.last().map(|period| period.address.as_str())
    }

    /// Returns the other addresses that the server has had within [`FORMER_ADDRESS_MS`], the latest first.
    pub(crate) fn former(&self, now: Timestamp) -> Vec<&str> {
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
    pub(crate) fn was_other_at(&self, time: Timestamp) -> bool {
        let then = self.0.iter().rfind(|period| period.since <= time);
        then.map(|period| period.address.as_str()) != self.present()
    }
}

impl fmt::Display for Addresses {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|Period { address, since }| writeln!(f, "{address} {}", since.0))
    }
}

/// Returns the address that follows from a configuration, or `None` for a server without a name. Also `None` with regions,
/// which may each have a name of their own but share the stored addresses.
pub(crate) fn configured(config: &Config) -> Option<String> {
    let name = config.name.as_ref().filter(|_| config.regions.is_empty())?;
    let port = config.web_address()?.port();
    // Browsers do not see the port behind a proxy.
    let is_hidden = [0, 443].contains(&port) || config.proxies != Proxies::default();
    Some(if is_hidden { name.clone() } else { format!("{name}:{port}") })
}

/// Splits an address into its name and its port. The port is empty if it is 443.
pub(crate) fn split(address: &str) -> (&str, &str) {
    address.split_once(':').unwrap_or((address, ""))
}

/// Returns the files and the end of the longest lasting certificate for `name`. That is the one in use, or one that the
/// server has got by itself under a former name.
pub(crate) fn certificate_for(config: &Config, name: &str, now: Timestamp) -> Option<(Tls, Timestamp)> {
    let stored = fs::read_dir(config.certificates_directory()).into_iter().flatten().flatten();
    let stored = stored.map(|entry| Tls { certificate_file: entry.path(), key_file: entry.path() });
    let usable = stored.chain(config.tls.clone()).filter_map(|files| {
        let text = fs::read(&files.certificate_file).ok()?;
        let validity = Validity::of_pem(&text)?;
        (has_name(&text, name) && !validity.has_ended(now)).then_some((files, validity.ends_at))
    });
    usable.max_by_key(|(_, ends_at)| *ends_at)
}

/// Returns a sentence for operators that says if browsers still reach the server at a former address.
pub(crate) fn describe(config: &Config, former: &str, now: Timestamp) -> String {
    let (name, port) = split(former);
    let has_port = configured(config).is_some_and(|present| split(&present).1 == port);
    match certificate_for(config, name, now) {
        None => format!("{former} is not served, because no valid certificate has that name"),
        Some(_) if !has_port => format!("{former} is served only if its port is forwarded to this server"),
        Some((_, ends_at)) => format!("{former} is served until {}, if it still leads here", date(ends_at)),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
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

    #[test]
    fn port_counts_unless_a_proxy_hides_it() {
        let address = |more: &str| {
            configured(&Config::of_text(&format!("name = 'a.test'\n{more}"), "iris.toml".as_ref()).unwrap())
        };
        let port = "server.listen = '127.0.0.1:8443'\n";
        assert_eq!(address("").unwrap(), "a.test");
        assert_eq!(address(port).unwrap(), "a.test:8443");
        assert_eq!(address(&format!("{port}proxies.forwarded = ['127.0.0.1']")).unwrap(), "a.test");
    }
}
