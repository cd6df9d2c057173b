//! Asks the server which users are bots.

use hyper::Method;
use iris_types::UserId;
use iris_types::limits::PROFILES_MAX;

use crate::connect::Connector;
use crate::{ApiError, ConnectError, Options, server_api};

/// Finder of the bots among users. An application should mark them, because whoever runs a bot reads its conversations. The
/// answer is the server's word, like a display name.
#[derive(Clone)]
pub struct BotFinder(Connector);

impl BotFinder {
    /// Returns a finder that uses the server, the certificates and the tokens of a client. Blocks.
    ///
    /// # Errors
    /// [`ConnectError`] if the address is malformed, or the certificates cannot be read.
    pub fn new(options: &Options) -> Result<Self, ConnectError> {
        Connector::new(options).map(Self)
    }

    /// Returns those of `users` who are bots. A user who exists never becomes a bot, and a bot stays one.
    ///
    /// # Errors
    /// [`ApiError`] if there is no token, or the server does not answer or is too old to have bots.
    pub async fn find(&self, users: &[UserId]) -> Result<Vec<UserId>, ApiError> {
        let token = self.0.token().await.map_err(ApiError::other)?;
        let token = String::from_utf8_lossy(&token);
        let mut bots = Vec::new();
        for part in users.chunks(PROFILES_MAX) {
            let names: Vec<&str> = part.iter().map(UserId::as_str).collect();
            let path = format!("bots?among={}", names.join(",").replace('+', "%2B"));
            let answer = server_api::ask(&self.0.servers, Method::GET, &path, &token, "").await?;
            let found =
                answer["bots"].as_array().ok_or_else(|| ApiError::other("the answer has no list of bots"))?;
            bots.extend(part.iter().filter(|user| found.iter().any(|name| name == user.as_str())).cloned());
        }
        Ok(bots)
    }
}

impl std::fmt::Debug for BotFinder {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("BotFinder(..)")
    }
}
