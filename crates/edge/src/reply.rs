//! The way from the HTTP API and the store of files back to an event loop.

use std::sync::Arc;

use iris_http::ApiResponse;
use iris_types::request::ConnectionId;

use crate::inbox::EdgeInbox;

/// The way back to the connection that waits for a response. If it is dropped, the connection ends at its deadline.
pub struct ApiReply {
    pub(crate) inbox: Arc<EdgeInbox>,
    pub(crate) connection: ConnectionId,
}

impl ApiReply {
    /// Passes the response to the connection's event loop, which drops it if the connection has ended.
    pub fn send(self, response: ApiResponse) {
        self.inbox.add_response(self.connection, response);
    }
}
