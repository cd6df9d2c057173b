//! Requests of a connection to the HTTP API or for files, and their responses.

use std::sync::Arc;

use iris_http::ApiResponse;

use super::Connection;
use crate::admission::AddressKey;
use crate::application_protocol::ApplicationProtocol;
use crate::loop_context::LoopContext;
use crate::reply::ApiReply;
use crate::stage::Stage;

impl Connection {
    /// Passes a request to the API or to the store of files, if one is complete.
    pub(super) fn pass_on_api_request(&mut self, context: &LoopContext) {
        if let Stage::Open { protocol: ApplicationProtocol::Http { connection, .. }, .. } = &mut self.stage
            && let Some(files) = &context.files
            && let Some(request) = connection.take_file_request(context.now.monotonic)
        {
            files.serve(
                request,
                ApiReply { inbox: Arc::clone(&context.inbox), connection: self.session(context) },
            );
        }
        if let Stage::Open { protocol: ApplicationProtocol::Http { connection, .. }, .. } = &mut self.stage
            && let Some(request) = connection.take_api_request(context.now.monotonic)
        {
            let peer = self.reservation.as_ref().map_or(AddressKey::UNKNOWN, |reservation| reservation.from);
            let from = request.client.map_or(peer, |client| AddressKey::of((client, 0).into()));
            (context.api)(
                request,
                from,
                ApiReply { inbox: Arc::clone(&context.inbox), connection: self.session(context) },
            );
        }
    }

    /// Queues the API's response for the client, unless the connection is closed.
    pub(crate) fn respond_to_api(&mut self, response: ApiResponse, context: &LoopContext) {
        if let Stage::Open { protocol: ApplicationProtocol::Http { connection, site }, .. } = &mut self.stage
        {
            connection.respond_to_api(response, site, context.now.wall);
        }
    }
}
