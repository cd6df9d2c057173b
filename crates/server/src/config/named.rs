//! The key `name`: defaults for a server on port 443, and the sections that say where its certificate comes from.

use std::net::{Ipv6Addr, UdpSocket};
use std::path::{Path, PathBuf};

use aws_lc_rs::digest::{SHA256, digest};
use iris_server_files::hexadecimal;
use serde::Deserialize;
use toml::de::{DeTable, DeValue, Deserializer, Error};

use super::{Config, Role, Tls, release_0_1};

/// Directory of everything that a named server writes, unless `state_directory` is given.
const STATE_DIRECTORY: &str = "/var/lib/iris";
/// Rule for the name of a server, for error messages.
pub const NAME_RULE: &str = "a name in the DNS with small letters, like chat.example.org";

/// The section `[acme]`: the authority from which the server orders its certificates.
#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields, default)]
pub struct Acme {
    /// URL of the authority's directory.
    pub directory: String,
    /// PEM file with the certificates that verify that URL. `None` selects those of the system.
    pub(crate) ca_file: Option<PathBuf>,
}

/// The section `[own_authority]`: the authority with which the server signs its certificates itself.
#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields, default)]
pub struct OwnAuthority {
    pub certificate_file: PathBuf,
    pub(crate) key_file: PathBuf,
}

impl Default for Acme {
    fn default() -> Self {
        Self { directory: instant_acme::LetsEncrypt::Production.url().to_owned(), ca_file: None }
    }
}

impl Default for OwnAuthority {
    fn default() -> Self {
        Self { certificate_file: "authority.pem".into(), key_file: "authority.key".into() }
    }
}

/// Reads a configuration. If it has the key `name`, missing keys get the defaults of a named server first.
pub(super) fn deserialize(text: &str) -> Result<Config, Error> {
    let given: toml::Table = toml::from_str(text)?;
    let defaults = if given.contains_key("name") { defaults(&given) } else { String::new() };
    // These tables keep the position of each value, so an error still names its line.
    let mut table = DeTable::parse(text)?;
    for (section, keys) in DeTable::parse(&defaults)?.into_inner() {
        let section = table.get_mut().entry(section).or_insert_with(|| keys.clone());
        if let (DeValue::Table(section), DeValue::Table(keys)) = (section.get_mut(), keys.into_inner()) {
            for (key, value) in keys {
                section.entry(key).or_insert(value);
            }
        }
    }
    let mut config = Config::deserialize(Deserializer::from(table))?;
    config.has_only_keys_of_0_1 = release_0_1::has_only_its_keys(&given);
    if release_0_1::limits_logins_as_it_did(&given) {
        config.limits = release_0_1::with_default_logins(config.limits, &given);
    }
    Ok(config)
}

/// Returns the defaults of a named server as TOML, without those that would contradict the keys in `given`.
fn defaults(given: &toml::Table) -> String {
    let state = given.get("state_directory").and_then(toml::Value::as_str).unwrap_or(STATE_DIRECTORY);
    let in_state = |name: &str| toml::Value::from(Path::new(state).join(name).display().to_string());
    let has = |key: &str| given.get("storage").is_some_and(|storage| storage.get(key).is_some());
    let has_ipv6 = UdpSocket::bind((Ipv6Addr::UNSPECIFIED, 0)).is_ok();
    let mut lines = vec![
        format!("server.listen = '{}:443'", if has_ipv6 { "[::]" } else { "0.0.0.0" }),
        "tokens.secret_file = 'tokens.secret'".to_owned(),
        "users.refuse_unknown = true".to_owned(),
        "encryption.required = true".to_owned(),
        "admin.listen = '127.0.0.1:7480'".to_owned(),
        format!("admin.socket = {}", in_state("admin.sock")),
    ];
    // In a cluster, a node without a certificate for clients is a core alone, and one without storage an edge.
    let has_part = |section: &str| !given.contains_key("cluster") || given.contains_key(section);
    let role = given.get("cluster").and_then(|cluster| cluster.get("role")?.as_str());
    if ["tls", "acme", "own_authority"].into_iter().any(has_part) && role != Some("core") {
        lines.push("web = {}".to_owned());
    }
    if has_part("storage") && !has("postgres") {
        lines.push(format!("storage.directory = {}", in_state("data")));
    }
    if has_part("storage") && !has("master_key_environment") {
        lines.push("storage.master_key_file = 'master.key'".to_owned());
    }
    lines.join("\n")
}

/// Returns `true` if a certificate can be made for this name. It is also safe as a part of a file's name.
pub fn is_server_name(name: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || b".-".contains(&byte);
    name.bytes().all(is_allowed) && !name.ends_with('.') && rustls_pki_types::DnsName::try_from(name).is_ok()
}

impl Config {
    /// Returns `true` if the server gets and renews its certificate by itself.
    pub const fn renews_certificate(&self) -> bool {
        self.acme.is_some() || self.own_authority.is_some()
    }

    /// Returns the directory of the certificates that a named server has got by itself.
    pub(crate) fn certificates_directory(&self) -> PathBuf {
        self.state_directory.as_deref().unwrap_or(Path::new(STATE_DIRECTORY)).join("certificates")
    }

    /// Returns the name of the server with a short form of its authority, or `None` if an operator renews its certificate.
    pub(crate) fn certificate_id(&self) -> Option<String> {
        let of_url =
            |acme: &Acme| hexadecimal(&digest(&SHA256, acme.directory.as_bytes()).as_ref()[..4]).to_string();
        let issuer =
            self.acme.as_ref().map(of_url).or(self.own_authority.as_ref().map(|_| "own".to_owned()))?;
        Some(format!("{}-{issuer}", self.name.as_ref()?))
    }

    /// Returns the file of the certificate that the server gets by itself. It also has the key, so that both are replaced at
    /// once. Another name or authority has another file.
    pub(crate) fn renewed_certificate_file(&self) -> Option<PathBuf> {
        Some(self.certificates_directory().join(format!("{}.pem", self.certificate_id()?)))
    }

    /// Checks `name` and the keys that belong to it. If no files of a certificate are given, sets `tls` to the file in
    /// which the server keeps its own. An error is the name of the offending key and an explanation.
    pub(super) fn apply_name(&mut self) -> Result<(), (&'static str, String)> {
        let Some(name) = &self.name else {
            let given = [
                ("[acme]", self.acme.is_some()),
                ("[own_authority]", self.own_authority.is_some()),
                ("state_directory", self.state_directory.is_some()),
            ];
            let key = given.into_iter().find(|(_, is_given)| *is_given);
            return key.map_or(Ok(()), |(key, _)| Err((key, "needs `name` in the first line".to_owned())));
        };
        if !is_server_name(name) {
            return Err(("name", NAME_RULE.to_owned()));
        }
        // A node of a cluster has to ask for an authority, because a core alone has no [tls] either.
        if self.cluster.is_some() && !self.renews_certificate() {
            return Ok(());
        }
        if !self.regions.is_empty() && self.renews_certificate() {
            // The challenge of an order could reach an edge of another region.
            let section = if self.acme.is_some() { "[acme]" } else { "[own_authority]" };
            return Err((
                section,
                "is not for regions: give their edges their certificate in [tls]".to_owned(),
            ));
        }
        match (&self.tls, &self.acme, &self.own_authority) {
            (Some(_), None, None) => return Ok(()),
            (None, None, Some(_)) => {}
            (None, _, None) => {
                let url = &self.acme.get_or_insert_default().directory;
                if !url.parse::<hyper::Uri>().is_ok_and(|url| url.scheme_str() == Some("https")) {
                    return Err(("[acme]", format!("`{url}` is not https://HOST/PATH")));
                }
            }
            _ => return Err(("name", "give only one of [tls], [acme] and [own_authority]".to_owned())),
        }
        let serves_clients = self.cluster.as_ref().is_none_or(|cluster| cluster.role != Role::Core);
        let file = self.renewed_certificate_file().filter(|_| serves_clients);
        self.tls = file.map(|file| Tls { certificate_file: file.clone(), key_file: file });
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn parse(more: &str) -> Result<Config, String> {
        Config::parse(&format!("name = 'chat.example.org'\n{more}"), Path::new("iris.toml"))
            .map_err(|error| error.to_string())
    }

    #[test]
    fn name_alone_is_a_server_on_port_443_with_a_certificate_from_lets_encrypt() {
        let config = parse("").unwrap();
        assert!(
            config.has_one_port()
                && config.server.listen.port() == 443
                && config.tokens.accept_unbound.is_none()
        );
        assert!(
            config.encryption.required && !parse("encryption.required = false").unwrap().encryption.required
        );
        assert_eq!(config.storage.directory().unwrap(), Path::new("/var/lib/iris/data"));
        assert_eq!(config.acme.unwrap().directory, "https://acme-v02.api.letsencrypt.org/directory");
        assert!(config.tls.unwrap().key_file.starts_with("/var/lib/iris/certificates"));
    }

    #[test]
    fn given_keys_replace_only_their_own_defaults() {
        let config = parse(
            "state_directory = 'a \"b'\n[server]\nevent_loops = 3\n[storage]\nmaster_key_environment = 'K'",
        )
        .unwrap();
        assert_eq!((config.server.event_loops, config.server.listen.port()), (3, 443));
        assert_eq!(
            (config.storage.directory.unwrap(), config.storage.master_key_file),
            ("a \"b/data".into(), None)
        );
        let apart = parse("[server]\nlisten = '0.0.0.0:7443'\n[web]\nlisten = '0.0.0.0:443'").unwrap();
        assert!(!apart.has_one_port());
        assert!(!parse("[tls]\ncertificate_file = 'a'\nkey_file = 'b'").unwrap().renews_certificate());
    }

    #[test]
    fn node_of_a_cluster_gets_the_defaults_of_its_parts_and_a_certificate_only_if_it_asks() {
        let cluster = "[cluster]\nnode = 'a'\nca_file = 'a'\ncertificate_file = 'a'\nkey_file = 'a'\n";
        let edge = parse(&format!("{cluster}[tls]\ncertificate_file = 'a'\nkey_file = 'b'")).unwrap();
        assert!(edge.has_one_port() && edge.storage.is_absent());
        let core = parse(&format!("{cluster}[storage]")).unwrap();
        assert!(core.encryption.required && core.users.refuse_unknown && core.storage.directory.is_some());
        assert!(core.web.is_none() && core.tls.is_none() && !core.renews_certificate());
        for section in ["[acme]", "[own_authority]"] {
            let edge = parse(&format!("{cluster}{section}")).unwrap();
            assert!(edge.has_one_port() && edge.tls.is_some() && edge.renews_certificate());
            let core = parse(&format!("{cluster}role = 'core'\n{section}")).unwrap();
            assert!(core.web.is_none() && core.tls.is_none() && core.renews_certificate());
            let region = parse(&format!("{cluster}{section}\n[[regions]]\nname = 'eu'\ncores = ['a:1']"));
            assert!(region.unwrap_err().contains("their certificate in [tls]"));
        }
    }

    #[test]
    fn other_authority_does_not_use_the_certificate_of_the_former() {
        let files = ["", "[own_authority]", "[acme]\ndirectory = 'https://ca.test/'"]
            .map(|more| parse(more).unwrap().tls.unwrap().key_file);
        assert_eq!(std::collections::BTreeSet::from(files).len(), 3);
    }

    #[test]
    fn mistakes_are_named_with_their_lines() {
        for (more, told) in [
            ("[server]\n\nlisen = ''", "iris.toml:4: unknown key `lisen`; did you mean `listen`?"),
            ("server = 5", "iris.toml:2: invalid type"),
            ("[acme]\n[own_authority]", "iris.toml:1: name: give only one of"),
            ("[acme]\ndirectory = 'http://ca.test/'", "iris.toml:2: [acme]: `http://ca.test/` is not https"),
        ] {
            assert!(parse(more).unwrap_err().starts_with(told), "{:?}", parse(more));
        }
        for wrong in
            ["", "Chat.example.org", "../a", "a..b", "a.", "*.example.org", "192.0.2.1", "a:443", "-a"]
        {
            assert!(!is_server_name(wrong), "{wrong}");
        }
    }
}
