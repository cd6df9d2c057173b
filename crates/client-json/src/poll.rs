//! A poll in JSON, as it is sent and as its message arrives.

use iris_client_core::{ContentError, Poll};
use serde::{Deserialize, Serialize};

/// A question and its options. A vote is a reaction with the emoji 1️⃣ to 8️⃣.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields, rename = "Poll"))]
#[serde(deny_unknown_fields)]
pub struct PollFields {
    /// One line of at most 300 characters.
    pub question: String,
    /// 2 to 8 different lines of at most 100 characters.
    pub options: Vec<String>,
    /// Each user may vote for several options.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub multiple: Option<bool>,
}

impl PollFields {
    pub(crate) fn parse(&self) -> Result<Poll, ContentError> {
        let options = Vec::from_iter(self.options.iter().map(String::as_str));
        Poll::new(&self.question, &options, self.multiple == Some(true))
    }
}

impl From<&Poll> for PollFields {
    fn from(poll: &Poll) -> Self {
        Self {
            question: poll.question().to_owned(),
            options: poll.options().map(|(_, option)| option.to_owned()).collect(),
            multiple: poll.is_multiple().then_some(true),
        }
    }
}
