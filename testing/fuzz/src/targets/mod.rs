//! The fuzz targets, with one file for each decoder. [`ALL`] lists them.

mod client_session;
mod content;
mod data_directory;
mod e2ee;
mod events;
mod frames;
mod http;
mod keys;
mod links;
mod manifest;
mod packets;
mod proxy;
mod rows;
mod runs;
mod server_session;
mod slack;
mod token;
mod upgrade;
mod vectors;
mod websocket;

use crate::Target;

/// All fuzz targets.
pub const ALL: &[Target] = &[
    Target { name: "client_frames", run: frames::run_client, seeds: frames::client_seeds },
    Target { name: "server_frames", run: frames::run_server, seeds: frames::server_seeds },
    Target { name: "server_session", run: server_session::run, seeds: server_session::seeds },
    Target { name: "client_session", run: client_session::run, seeds: client_session::seeds },
    Target { name: "links", run: links::run, seeds: links::seeds },
    Target { name: "packets", run: packets::run, seeds: packets::seeds },
    Target { name: "http", run: http::run, seeds: http::seeds },
    Target { name: "slack", run: slack::run, seeds: slack::seeds },
    Target { name: "upgrade", run: upgrade::run, seeds: upgrade::seeds },
    Target { name: "proxy", run: proxy::run, seeds: proxy::seeds },
    Target { name: "websocket", run: websocket::run, seeds: websocket::seeds },
    Target { name: "events", run: events::run, seeds: events::seeds },
    Target { name: "rows", run: rows::run, seeds: rows::seeds },
    Target { name: "manifest", run: manifest::run, seeds: manifest::seeds },
    Target { name: "runs", run: runs::run, seeds: runs::seeds },
    Target { name: "data_directory", run: data_directory::run, seeds: data_directory::seeds },
    Target { name: "keys", run: keys::run, seeds: keys::seeds },
    Target { name: "token", run: token::run, seeds: token::seeds },
    Target { name: "content", run: content::run_content, seeds: content::content_seeds },
    Target { name: "formatting", run: content::run_formatting, seeds: content::formatting_seeds },
    Target { name: "e2ee_device_list", run: e2ee::run_device_list, seeds: e2ee::device_list_seeds },
    Target { name: "e2ee_prekey", run: e2ee::run_prekey, seeds: e2ee::prekey_seeds },
    Target { name: "e2ee_key_event", run: e2ee::run_key_event, seeds: e2ee::key_event_seeds },
    Target { name: "e2ee_signed", run: e2ee::signed::run, seeds: e2ee::signed::seeds },
    Target { name: "e2ee_user_key", run: e2ee::user_key::run, seeds: e2ee::user_key::seeds },
    Target { name: "e2ee_commit", run: e2ee::run_commit, seeds: e2ee::commit_seeds },
    Target { name: "e2ee_welcome", run: e2ee::welcome::run, seeds: e2ee::welcome::seeds },
    Target { name: "e2ee_message", run: e2ee::run_message, seeds: e2ee::message_seeds },
    Target { name: "e2ee_stored", run: e2ee::run_stored, seeds: e2ee::stored_seeds },
];

/// Reads an input as a sequence of steps and arguments. After the end of the input, all further bytes are zero.
pub(crate) struct Script<'a> {
    rest: &'a [u8],
}

impl<'a> Script<'a> {
    pub(crate) const fn new(input: &'a [u8]) -> Self {
        Self { rest: input }
    }

    pub(crate) const fn is_over(&self) -> bool {
        self.rest.is_empty()
    }

    pub(crate) fn byte(&mut self) -> u8 {
        self.bytes(1).first().copied().unwrap_or(0)
    }

    pub(crate) fn number(&mut self) -> u64 {
        u64::from(self.byte()) << 8 | u64::from(self.byte())
    }

    /// Returns the next `count` bytes, or fewer at the end of the input.
    pub(crate) fn bytes(&mut self, count: usize) -> &'a [u8] {
        let (piece, rest) = self.rest.split_at(count.min(self.rest.len()));
        self.rest = rest;
        piece
    }
}
