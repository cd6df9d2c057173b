//! The address that follows from a configuration, and the certificates with which the server serves its former ones.

use std::fs;

use iris_server_files::date;
use iris_types::Timestamp;

use crate::config::{Config, Proxies, Tls};
use crate::tls::certificate::{Validity, has_name};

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
