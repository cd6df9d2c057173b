//! A push service's own explanation of a refusal, made fit for the log.

use bytes::Bytes;
use hyper::{Response, Uri};
use iris_server_limits::WEB_PUSH_REASON_CHARACTERS_MAX;

/// Headers in which Microsoft's service explains a refusal. The others use the body.
const HEADERS: [&str; 2] = ["x-wns-error-description", "x-wns-status"];
/// Length from which a word may be a key or a signature.
const SECRET_LENGTH: usize = 30;
/// Length from which a word of an endpoint's path may identify the subscription.
const PATH_WORD_LENGTH: usize = 5;

/// Returns the status of an answer with the beginning of its text, as one line of ASCII. Users choose their push services, so
/// the text is not trusted. Words that may be secrets are left out, because a service may quote the request to `endpoint`.
pub(super) fn of_refusal(answer: &Response<Bytes>, endpoint: &Uri) -> String {
    let headers = HEADERS.iter().filter_map(|name| answer.headers().get(*name)).map(|value| value.as_bytes());
    let bytes = headers.chain([&answer.body()[..]]).collect::<Vec<_>>().join(&b' ');
    let printable: String =
        bytes.iter().map(|byte| if byte.is_ascii_graphic() { char::from(*byte) } else { ' ' }).collect();
    let path = endpoint.path_and_query().map_or("", |path| path.as_str());
    let line = printable.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut text = String::new();
    for piece in line.split_inclusive(is_separator) {
        // Each word is compared with the whole path, which would take long for all of a large body.
        if text.len() >= WEB_PUSH_REASON_CHARACTERS_MAX {
            break;
        }
        let word = piece.trim_end_matches(is_separator);
        let is_secret = word.len() >= SECRET_LENGTH
            || word.len() >= PATH_WORD_LENGTH && path.split(is_separator).any(|part| part == word);
        text += if is_secret { "..." } else { word };
        text += &piece[word.len()..];
    }
    text.truncate(WEB_PUSH_REASON_CHARACTERS_MAX);
    let colon = if text.is_empty() { "" } else { ": " };
    format!("status {}{colon}{text}", answer.status())
}

/// Returns `true` for a character that is not of base64url.
fn is_separator(character: char) -> bool {
    !character.is_ascii_alphanumeric() && !matches!(character, '-' | '_')
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    fn explained(body: impl Into<Bytes>) -> String {
        let answer = Response::builder().status(403).body(body.into()).unwrap();
        let text = of_refusal(&answer, &"https://push.example.org/v2/abc-12?token=q0q0q".parse().unwrap());
        text.strip_prefix("status 403 Forbidden").unwrap().to_owned()
    }

    #[test]
    fn reason_is_kept_without_endpoint_and_signature() {
        assert_eq!(explained(""), "");
        assert_eq!(explained("{\"reason\":\r\n\t\"BadJwtToken\"}\n"), r#": {"reason": "BadJwtToken"}"#);
        let quoted = format!("no /v2/abc-12 or q0q0q for t={}.", "eyJ0".repeat(9));
        assert_eq!(explained(quoted), ": no /v2/... or ... for t=....");
        let answer = Response::builder().status(406).header("X-WNS-Status", "channelthrottled");
        let text = of_refusal(&answer.body(Bytes::new()).unwrap(), &Uri::default());
        assert_eq!(text, "status 406 Not Acceptable: channelthrottled");
    }

    #[test]
    fn any_bytes_become_one_short_line() {
        for seed in 0..200 {
            let mut random = fastrand::Rng::with_seed(seed);
            let text = explained((0..random.usize(..1_000)).map(|_| random.u8(..)).collect::<Vec<_>>());
            assert!(text.len() <= WEB_PUSH_REASON_CHARACTERS_MAX + 2, "seed {seed}");
            assert!(text.bytes().all(|byte| byte == b' ' || byte.is_ascii_graphic()), "seed {seed}");
        }
    }
}
