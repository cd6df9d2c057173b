//! The argument `--database`: a connection URL as PostgreSQL's own programs take it, with the options that Iris needs.

use std::path::PathBuf;
use std::str::FromStr;

use anyhow::{Context, Result, bail, ensure};
use iris_store_postgres::ServerAddress;
use iris_types::pasted;
use zeroize::Zeroizing;

const FORM: &str = "write it like 'postgresql://USER:PASSWORD@HOST1,HOST2/DATABASE?sslrootcert=FILE', with %XX for special signs";

/// A database that exists already. No error quotes any part that could be its password.
#[derive(Default)]
pub struct DatabaseUrl {
    pub(super) servers: Vec<String>,
    pub(super) database: String,
    pub(super) user: String,
    pub(super) password: Option<Zeroizing<String>>,
    pub(super) ca_file: Option<PathBuf>,
    pub(super) single_database: bool,
    pub(super) replicated_storage: bool,
}

impl FromStr for DatabaseUrl {
    type Err = anyhow::Error;

    fn from_str(text: &str) -> Result<Self> {
        Self::parse(text).map_err(|error| anyhow::anyhow!("--database: {error:#}\n  {FORM}"))
    }
}

impl DatabaseUrl {
    /// Takes this password if the URL has none. As in a file, a line break at its end does not count.
    #[must_use]
    pub fn or_password(self, password: Option<String>) -> Self {
        let password = password.map(|text| Zeroizing::new(text.trim_end_matches(['\r', '\n']).to_owned()));
        Self { password: self.password.or(password.filter(|text| !text.is_empty())), ..self }
    }

    fn parse(text: &str) -> Result<Self> {
        let text = pasted::text(text.as_bytes())?;
        let text = text.trim();
        let rest = text.strip_prefix("postgresql://").or_else(|| text.strip_prefix("postgres://"));
        let rest = rest.context("the URL does not begin with postgresql://")?;
        // People leave signs like `/` and `?` in passwords as they are, so the last `@` comes first.
        let (login, rest) = rest.rsplit_once('@').context("the URL names no user")?;
        // Otherwise the end of that password would be taken for a server, and errors would quote it.
        ensure!(
            !login.contains("?password=") && !login.contains("&password="),
            "an @ in an option has to be written %40"
        );
        let (user, password) = login.split_once(':').map_or((login, None), |(user, rest)| (user, Some(rest)));
        let (rest, options) = rest.split_once('?').unwrap_or((rest, ""));
        let (hosts, database) = rest.split_once('/').unwrap_or((rest, ""));
        let mut url = Self {
            database: decode(database)?,
            user: decode(user)?,
            password: password.map(decode).transpose()?.map(Zeroizing::new),
            ..Self::default()
        };
        url.add_servers(&decode(hosts)?)?;
        for option in options.split('&').filter(|option| !option.is_empty()) {
            let (key, value) = option.split_once('=').unwrap_or((option, ""));
            url.set(key, &decode(value)?)?;
        }
        ensure!(!url.user.is_empty(), "the URL names no user");
        ensure!(!url.database.is_empty(), "the URL names no database");
        ensure!(!url.servers.is_empty(), "the URL names no server");
        let is_remote =
            |server: &&String| server.parse().is_ok_and(|server: ServerAddress| !server.is_local());
        if let Some(remote) = url.servers.iter().find(is_remote).filter(|_| url.ca_file.is_none()) {
            bail!(
                "{remote} is another machine, so TLS needs sslrootcert: the file with the authority of its certificate"
            );
        }
        Ok(url)
    }

    fn add_servers(&mut self, list: &str) -> Result<()> {
        for server in list.split(',').map(str::trim).filter(|server| !server.is_empty()) {
            self.servers.push(server.parse::<ServerAddress>()?.to_string());
        }
        Ok(())
    }

    fn set(&mut self, key: &str, value: &str) -> Result<()> {
        let flag = || value.parse().ok().with_context(|| format!("{key} is true or false"));
        match key {
            "host" => self.add_servers(value)?,
            "password" => self.password = Some(Zeroizing::new(value.to_owned())),
            "sslrootcert" => self.ca_file = Some(std::path::absolute(value)?),
            "single_database" => self.single_database = flag()?,
            "replicated_storage" => self.replicated_storage = flag()?,
            "sslmode" => {
                ensure!(value != "disable", "Iris has no way to another machine without TLS: remove sslmode")
            }
            // Iris always looks for the primary.
            "target_session_attrs" => {}
            _ => bail!(
                "the only options are host, password, sslrootcert, single_database and replicated_storage"
            ),
        }
        Ok(())
    }
}

/// Replaces each `%` with two hexadecimal digits by its byte.
fn decode(text: &str) -> Result<String> {
    let mut parts = text.split('%');
    let mut bytes = parts.next().unwrap_or_default().as_bytes().to_vec();
    for part in parts {
        let digits = part.get(..2).filter(|digits| digits.bytes().all(|digit| digit.is_ascii_hexdigit()));
        bytes.push(u8::from_str_radix(digits.context("a % has to be written %25")?, 16)?);
        bytes.extend(&part.as_bytes()[2..]);
    }
    String::from_utf8(bytes).ok().context("the URL is not UTF-8")
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn url_has_several_servers_and_any_password() {
        let text = "\u{feff} postgres://iris:a@b/c?d:%25@db1,[fd00::2]:6432/chat?sslrootcert=/ca.pem&sslmode=require\r\n";
        let url: DatabaseUrl = text.parse().unwrap();
        assert_eq!(url.servers, ["db1:5432", "[fd00::2]:6432"]);
        assert_eq!(
            [&*url.user, url.password.unwrap().as_str(), &url.database],
            ["iris", "a@b/c?d:%", "chat"]
        );
        let local: DatabaseUrl =
            "postgresql://iris@/iris?host=/run/postgresql&single_database=true".parse().unwrap();
        assert!(
            local.servers == ["/run/postgresql:5432"] && local.single_database && local.password.is_none()
        );
    }

    #[test]
    fn password_from_the_environment_may_be_empty_or_end_with_a_line_break() {
        let password = |text: &str| DatabaseUrl::default().or_password(Some(text.to_owned())).password;
        assert_eq!(password("hunter2\r").unwrap().as_str(), "hunter2");
        assert!(password("").is_none());
    }

    #[test]
    fn mistakes_are_named_without_the_password() {
        for (text, told) in [
            ("host=db password=hunter2", "does not begin with"),
            ("postgresql://iris:hunter2/iris", "names no user"),
            ("postgresql://iris:hunter2@localhost", "names no database"),
            ("postgresql://iris:hunter2@/iris", "names no server"),
            ("postgresql://iris:hunter2%@localhost/iris", "%25"),
            ("postgresql://iris:hunter2@db/iris", "needs sslrootcert"),
            ("postgresql://iris:hunter2@localhost/iris?sslmode=disable", "without TLS"),
            ("postgresql://iris@localhost/iris?password=a&hunter2", "the only options"),
            ("postgresql://iris@localhost/iris?password=a@hunter2!", "%40"),
        ] {
            let error = text.parse::<DatabaseUrl>().err().unwrap().to_string();
            assert!(error.contains(told) && !error.contains("hunter2"), "{error}");
        }
    }
}
