//! The way from event loops to the store of files, and the signatures of tickets.

use aws_lc_rs::hmac;
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use iris_http::{FileGate, FileRequest};
use iris_link::ToEdge;
use iris_server_limits::FILE_TICKET_MS;
use iris_types::Timestamp;
use iris_types::files::{FileGrant, FileRefusal};
use iris_types::request::Answer;

use crate::reply::ApiReply;
use crate::token::TokenSecret;

/// The part of a server that stores and reads files. Its methods run on an event loop, so they must not block.
pub trait FileService: FileGate {
    /// Returns the ticket for what a core has granted.
    ///
    /// # Errors
    /// This edge cannot serve the grant.
    fn ticket(&self, grant: &FileGrant, now: Timestamp) -> Result<String, FileRefusal>;

    /// Begins to carry out a request.
    fn serve(&self, request: FileRequest, reply: ApiReply);
}

/// Returns a ticket: the grant, the time of its end, and the signature of both.
#[must_use]
pub fn sign_ticket(secret: &TokenSecret, grant: &FileGrant, now: Timestamp) -> String {
    let claims = format!("{grant}.{}", now.plus_millis(FILE_TICKET_MS).0);
    let signature = hmac::sign(secret.ticket_key(), claims.as_bytes());
    format!("{claims}.{}", BASE64_URL_SAFE_NO_PAD.encode(signature))
}

/// Returns the grant of a ticket that [`sign_ticket`] has made with this secret, unless it has expired.
#[must_use]
pub fn verify_ticket(secret: &TokenSecret, ticket: &str, now: Timestamp) -> Option<FileGrant> {
    let (claims, signature) = ticket.rsplit_once('.')?;
    let signature = BASE64_URL_SAFE_NO_PAD.decode(signature).ok()?;
    hmac::verify(secret.ticket_key(), claims.as_bytes(), &signature).ok()?;
    let (grant, end) = claims.rsplit_once('.')?;
    let end = Timestamp(end.parse().ok()?);
    FileGrant::parse(grant).filter(|_| now < end)
}

/// Signs the ticket in a core's answer, if it has one. `files` is `None` if this edge has no file store.
pub(crate) fn sign_ticket_in(message: &mut ToEdge, files: Option<&dyn FileService>, now: Timestamp) {
    if let ToEdge::Answer { answer: Answer::FileTicket(result), .. } = message
        && let Ok(granted) = result
    {
        let signed = match (files, FileGrant::parse(&granted.ticket)) {
            (Some(files), Some(grant)) => files.ticket(&grant, now),
            _ => Err(FileRefusal::Off),
        };
        match signed {
            Ok(ticket) => granted.ticket = ticket,
            Err(refusal) => *result = Err(refusal),
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    const NOW: Timestamp = Timestamp(1_800_000_000_000);

    fn secret(first: u8) -> TokenSecret {
        TokenSecret::new(&(first..first + 32).collect::<Vec<u8>>()).unwrap()
    }

    fn grant() -> FileGrant {
        FileGrant::parse(&format!("get.0.{0}-{0}-5.100.7", "ab".repeat(16))).unwrap()
    }

    #[test]
    fn ticket_is_valid_for_ten_minutes_with_its_secret() {
        let ticket = sign_ticket(&secret(0), &grant(), NOW);
        assert_eq!(verify_ticket(&secret(0), &ticket, NOW.plus_millis(FILE_TICKET_MS - 1)), Some(grant()));
        assert_eq!(verify_ticket(&secret(0), &ticket, NOW.plus_millis(FILE_TICKET_MS)), None);
        assert_eq!(verify_ticket(&secret(1), &ticket, NOW), None);
    }

    #[test]
    fn ticket_that_is_changed_or_cut_anywhere_is_refused() {
        let secret = secret(0);
        let ticket = sign_ticket(&secret, &grant(), NOW);
        for at in 0..ticket.len() {
            let mut changed = ticket.clone();
            changed.replace_range(at..=at, if &ticket[at..=at] == "1" { "2" } else { "1" });
            assert_eq!(verify_ticket(&secret, &changed, NOW), None, "{changed}");
            assert_eq!(verify_ticket(&secret, &ticket[..at], NOW), None, "{at}");
        }
    }
}
