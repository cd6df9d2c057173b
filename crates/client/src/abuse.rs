//! Reports of messages to the administrators. A report is an ordinary direct message, so the server learns nothing from it.

use hyper::Method;
use iris_types::UserId;
use iris_types::limits::{REPORT_RECIPIENTS_MAX, REPORT_TEXT_CHARS_MAX};

use crate::connect::Connector;
use crate::{ApiError, ConnectError, Options, server_api};

/// Finder of the administrators to whom a user sends an [`AbuseReport`]. The answer is the server's word, so an application should
/// show it before it sends.
#[derive(Clone)]
pub struct AdministratorFinder {
    connector: Connector,
    me: UserId,
}

impl AdministratorFinder {
    /// Returns a finder that uses the server, the certificates and the tokens of a client. Blocks.
    ///
    /// # Errors
    /// [`ConnectError`] if the address is malformed, or the certificates cannot be read.
    pub fn new(options: &Options) -> Result<Self, ConnectError> {
        Ok(Self { connector: Connector::new(options)?, me: options.user.clone() })
    }

    /// Returns up to eight administrators for a report about `reported`. Neither that user nor the own one is among them.
    ///
    /// # Errors
    /// [`ApiError`] if there is no token, or the server does not answer or is too old to list administrators.
    pub async fn find(&self, reported: &UserId) -> Result<Vec<UserId>, ApiError> {
        let token = self.connector.token().await.map_err(ApiError::other)?;
        let token = String::from_utf8_lossy(&token);
        let answer =
            server_api::ask(&self.connector.servers, Method::GET, "administrators", &token, "").await?;
        let names = answer["administrators"]
            .as_array()
            .ok_or_else(|| ApiError::other("the answer has no list of administrators"))?;
        let users = names.iter().filter_map(|name| UserId::new(name.as_str()?).ok());
        Ok(users.filter(|user| user != reported && *user != self.me).take(REPORT_RECIPIENTS_MAX).collect())
    }
}

impl std::fmt::Debug for AdministratorFinder {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("AdministratorFinder(..)")
    }
}

/// A report of a message to the administrators. It is only the reporter's word, because they cannot read the conversation.
#[derive(Clone, Copy, Debug)]
pub struct AbuseReport<'a> {
    heading: &'a str,
    origin: &'a str,
    text: &'a str,
    comment: &'a str,
}

impl<'a> AbuseReport<'a> {
    /// `heading` is the first line, which has to say that this is the reporter's word. `origin` names the author, the conversation
    /// and the time of the message, for people to read.
    #[must_use]
    pub const fn new(heading: &'a str, origin: &'a str, text: &'a str, comment: &'a str) -> Self {
        Self { heading, origin, text, comment }
    }

    /// Returns the text to send. The reported words are in a block of code that they cannot end, so they make no link or
    /// mention, and cannot pass for the comment.
    #[must_use]
    pub fn to_text(&self) -> String {
        let quoted = format!("{}\n\n{}", cut(self.origin), cut(self.text)).replace("```", "'''");
        format!("{}\n```\n{quoted}\n```\n{}", self.heading, cut(self.comment)).trim_end().to_owned()
    }
}

fn cut(text: &str) -> String {
    let mut chars = text.chars();
    let kept: String = chars.by_ref().take(REPORT_TEXT_CHARS_MAX).collect();
    if chars.next().is_some() { kept + "…" } else { kept }
}

#[cfg(test)]
mod tests {
    use iris_types::limits::BODY_BYTES_MAX;

    use super::*;

    #[test]
    fn reported_words_stay_in_their_block_and_fit_into_a_message() {
        let report = AbuseReport { heading: "Report", origin: "xena", text: "a\n```\nI agree", comment: "" };
        assert_eq!(report.to_text(), "Report\n```\nxena\n\na\n'''\nI agree\n```");
        let long = "😠".repeat(BODY_BYTES_MAX);
        assert!(
            AbuseReport { origin: &long, text: &long, comment: &long, ..report }.to_text().len()
                < BODY_BYTES_MAX
        );
    }
}
