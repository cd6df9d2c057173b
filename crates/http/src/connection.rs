//! An HTTP connection of a web listener. It answers requests in order, until it closes or becomes a WebSocket.

mod files;
mod large_body;

use core::net::IpAddr;
use std::collections::VecDeque;
use std::fmt;

use bytes::{Buf as _, Bytes};
use iris_server_limits::{HTTP_CONNECTION_MS_MAX, HTTP_RESPONSES_MAX};
use iris_types::limits::{API_CALL_MS_MAX, HTTP_HEAD_MS_MAX};
use iris_types::{Monotonic, Timestamp};

use self::files::Files;
use crate::api::ApiVersion;
use crate::assets::Response;
use crate::body::{BodyReader, Framing};
use crate::proxy::Forwarded;
use crate::websocket::{Upgrade, UpgradeError};
use crate::{
    ApiRequest, ApiResponse, BodyError, DroppedBody, FileRequest, HeadReader, RequestHead, Site,
    WEBSOCKET_PATH,
};

/// The interim response that asks a client for the body of its request.
const CONTINUE: &[u8] = b"HTTP/1.1 100 Continue\r\n\r\n";

/// State machine of the server's side of an HTTP connection. Its memory is bounded: it buffers one request, one
/// response of the API or part of a file, and the headers of at most [`HTTP_RESPONSES_MAX`] responses. Files are shared by all connections.
pub struct HttpConnection {
    head: HeadReader,
    /// Heads and bodies of responses that are not sent yet, in their order.
    waiting: VecDeque<Bytes>,
    /// `true` if no further requests are read. The connection closes after the last response.
    is_last: bool,
    /// Time at which the connection closes, even if requests or responses are still incomplete.
    ends_at: Monotonic,
    /// Address of the proxy that forwards requests on this connection. `None` if the client itself is connected.
    proxy: Option<IpAddr>,
    /// Reason why a request was refused during the current call of [`Self::receive`], which returns and clears it.
    /// `None` if no request was refused.
    refused: Option<UpgradeError>,
    /// The request to the API or for a file that has no response yet. No further request is read meanwhile.
    api: Option<Box<ApiExchange>>,
    files: Files,
}

/// A request that the caller answers.
enum Pending {
    Api(ApiRequest),
    File(FileRequest),
}

/// A request to the API or for a file, from its head to its response.
struct ApiExchange {
    /// The request while its body is being read. `None` once the caller has taken it.
    request: Option<Pending>,
    body: BodyReader,
    /// Origin of the page that has sent the request, `None` if the client is not a browser.
    origin: Option<String>,
    /// Name of the server in the client's URL.
    host: String,
    /// `true` if the connection closes after the response.
    is_last: bool,
    style: Style,
    /// Time by which a large body has to be complete. `None` for any other, which has the time of a head.
    body_until: Option<Monotonic>,
}

/// The properties of a request that decide on the form of its response.
#[derive(Clone, Copy)]
struct Style {
    /// `true` if the response must not have a body.
    is_head: bool,
    /// Version of the API whose problem details a refusal has. Outside the API it is plain text.
    api: Option<ApiVersion>,
}

/// Result of [`HttpConnection::receive`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HttpProgress {
    /// Number of input bytes that were processed as HTTP. If the connection has become a WebSocket, the caller has to
    /// pass the remaining bytes to the WebSocket.
    pub consumed: usize,
    /// `true` if the connection has become a WebSocket. The caller still has to send the response that opens it, which
    /// [`HttpConnection::transmit`] returns.
    pub is_upgraded: bool,
    /// IP address of the client, as a trusted proxy has reported it in the request that opened the WebSocket. `None` if
    /// no WebSocket was opened, or if no proxy forwarded the request.
    pub client: Option<IpAddr>,
    /// Reason why a request was refused, `None` if none was. After a refusal, the connection closes once the response
    /// is sent.
    pub refused: Option<UpgradeError>,
}

impl HttpConnection {
    /// Creates the state machine. The client has to send a request within a limited time from now on.
    #[must_use]
    pub fn new(now: Monotonic) -> Self {
        Self {
            head: HeadReader::new(now),
            waiting: VecDeque::new(),
            is_last: false,
            ends_at: now.plus_millis(HTTP_CONNECTION_MS_MAX),
            proxy: None,
            refused: None,
            api: None,
            files: Files::default(),
        }
    }

    /// Creates the state machine for a connection from `proxy`, one of the trusted [`Site::proxies`]. The requests on
    /// it may come from different clients, and each has to name its client in a header.
    #[must_use]
    pub fn behind(proxy: IpAddr, now: Monotonic) -> Self {
        Self { proxy: Some(proxy), ..Self::new(now) }
    }

    /// Returns the address of the proxy that forwards requests on this connection, `None` if there is none.
    #[must_use]
    pub fn proxy(&self) -> Option<IpAddr> {
        self.proxy
    }

    /// Processes received bytes, and prepares the response to each complete request. After a request that is refused,
    /// the connection closes.
    pub fn receive(&mut self, bytes: &[u8], site: &Site, wall: Timestamp) -> HttpProgress {
        let mut rest = bytes;
        while !self.is_last && !rest.is_empty() {
            if let Some(exchange) = &mut self.api {
                match exchange.receive(rest) {
                    Ok(behind) => rest = behind,
                    Err(error) => self.refuse(error.into(), self.style()),
                }
                continue; // The bytes were for the body, or are dropped.
            }
            match self.head.receive(rest) {
                Ok(progress) => {
                    rest = rest.get(progress.consumed..).unwrap_or_default();
                    let Some(head) = progress.head else { continue }; // The head needs more bytes.
                    let style = Style::of(&head);
                    match self.respond(head, site, wall) {
                        Ok(Answer::WebSocket { client }) => {
                            let consumed = bytes.len() - rest.len();
                            return HttpProgress { consumed, is_upgraded: true, client, refused: None };
                        }
                        Ok(Answer::Response) => {}
                        Err(error) => self.refuse(error, style),
                    }
                }
                Err(error) => self.refuse(error.into(), self.style()),
            }
        }
        let refused = self.refused.take();
        HttpProgress { consumed: bytes.len(), is_upgraded: false, client: None, refused }
    }

    /// Returns the request to the API once it is complete. The caller has to pass its response to
    /// [`Self::respond_to_api`].
    pub fn take_api_request(&mut self, now: Monotonic) -> Option<ApiRequest> {
        let exchange = self.api.as_mut()?;
        let is_ready =
            |request: &mut Pending| matches!(request, Pending::Api(_)) && exchange.body.is_complete();
        let Some(Pending::Api(mut request)) = exchange.request.take_if(is_ready) else { return None };
        request.body = exchange.body.take();
        // A request that comes shortly before the end of the connection still gets its response.
        let answered_by = now.plus_millis(API_CALL_MS_MAX + HTTP_HEAD_MS_MAX);
        exchange.is_last |= self.ends_at < answered_by;
        self.ends_at = self.ends_at.max(answered_by);
        Some(request)
    }

    /// Queues the response to the request that [`Self::take_api_request`] or [`Self::take_file_request`] has returned.
    pub fn respond_to_api(&mut self, response: ApiResponse, site: &Site, wall: Timestamp) {
        // The deadline has passed.
        let Some(exchange) = self.api.take_if(|exchange| exchange.request.is_none()) else { return };
        self.is_last |= exchange.is_last;
        let origin = exchange.origin.as_deref();
        let mut response =
            Response::of_api(response, origin, (&site.allowed_origins, &exchange.host), wall, self.is_last);
        if exchange.style.is_head {
            response.body.clear();
        }
        self.queue(response);
    }

    /// Moves at most `room` bytes of responses to `out`. Returns `true` if there were any. When all responses are sent,
    /// the time limit for the client's next request starts again.
    pub fn transmit(&mut self, room: usize, now: Monotonic, out: &mut Vec<u8>) -> bool {
        let (before, end) = (out.len(), out.len().saturating_add(room));
        while out.len() < end
            && let Some(part) = self.waiting.front_mut()
        {
            let length = part.len().min(end - out.len());
            out.extend_from_slice(part.get(..length).unwrap_or_default());
            part.advance(length);
            if part.is_empty() {
                self.waiting.pop_front();
            }
        }
        if out.len() > before && self.waiting.is_empty() {
            self.waiting = VecDeque::new();
            self.head.restart(now);
        }
        self.note_transmission(out.len() - before, now);
        out.len() > before
    }

    /// Returns the number of bytes that wait for [`Self::transmit`].
    #[must_use]
    pub fn pending_output_bytes(&self) -> usize {
        self.waiting.iter().map(Bytes::len).sum()
    }

    /// Returns `true` if no further requests are read. The caller has to close the transport after it has sent the last
    /// bytes of [`Self::transmit`].
    #[must_use]
    pub fn is_closing(&self) -> bool {
        self.is_last && self.api.is_none()
    }

    /// Reads no further requests, and closes the connection after the last response.
    pub fn close(&mut self) {
        self.is_last = true;
        self.api.take_if(|exchange| exchange.request.is_some());
    }

    /// Returns the time at which [`Self::handle_deadline`] has to be called, `None` if the connection can be closed
    /// now.
    #[must_use]
    pub fn deadline(&self) -> Option<Monotonic> {
        let awaits_api = self.api.as_ref().is_some_and(|exchange| exchange.request.is_none());
        match (self.waiting.is_empty() && !awaits_api, self.is_last) {
            (true, true) => None,
            (true, false) if self.files.is_transferring() => Some(self.ends_at),
            (true, false) if let Some(until) = self.api.as_ref().and_then(|api| api.body_until) => {
                Some(until)
            }
            (true, false) => Some(self.head.deadline().min(self.ends_at)),
            (false, _) => Some(self.ends_at),
        }
    }

    /// Closes the connection if the client took too long to send a request or to receive the responses. Responses that
    /// are not sent are dropped. A request that has begun is refused.
    pub fn handle_deadline(&mut self, now: Monotonic) {
        if self.deadline().is_some_and(|deadline| now >= deadline) {
            let has_begun =
                self.head.has_begun() || self.api.as_ref().is_some_and(|api| api.request.is_some());
            let is_request_late = has_begun && !self.is_last && self.waiting.is_empty();
            let style = self.style();
            self.is_last = true;
            self.waiting = VecDeque::new();
            self.api = None;
            if is_request_late {
                self.waiting.push_back(style.refusal(UpgradeError::Late));
            }
        }
    }

    /// Returns the number of heap bytes that this connection uses, without the response bodies that all connections
    /// share.
    #[must_use]
    pub fn heap_bytes(&self) -> usize {
        self.api.as_ref().map_or(0, |exchange| exchange.body.heap_bytes())
            + self.head.heap_bytes()
            + self.waiting.capacity() * size_of::<Bytes>()
    }

    fn respond(&mut self, head: RequestHead, site: &Site, wall: Timestamp) -> Result<Answer, UpgradeError> {
        let forwarded = self.proxy.map(|proxy| Forwarded::of(&head, &site.proxies, proxy)).transpose()?;
        let host = forwarded.as_ref().and_then(|forwarded| forwarded.host.as_deref()).unwrap_or(head.host());
        if !site.allowed_origins.allows_host(host) {
            return Err(UpgradeError::Forbidden);
        }
        if head.path() == WEBSOCKET_PATH && !self.files.is_only_service {
            self.upgrade(&head, host, site)?;
            return Ok(Answer::WebSocket { client: forwarded.map(|forwarded| forwarded.client) });
        }
        // Each response is up to two items of the queue: head and body.
        let is_full = self.waiting.len() + 2 >= 2 * HTTP_RESPONSES_MAX;
        let is_last = is_full || head.is_old() || head.lists("connection", "close");
        if head.is_for_files() {
            self.begin_file_request(&head, host, site, wall, is_last)?;
        } else if head.is_for_api() {
            if self.files.is_only_service && !head.is_for_api_v2() && !head.is_for_all_devices() {
                return Err(UpgradeError::OtherListener);
            }
            let origin =
                head.single("origin")?.map(str::from_utf8).transpose().map_err(|_| UpgradeError::Origin)?;
            if origin.is_some() && head.is_for_api_v2() {
                return Err(UpgradeError::FromPage);
            }
            if !site.allowed_origins.allows_api(host, origin) {
                return Err(UpgradeError::Forbidden);
            }
            let body = BodyReader::new(head.framing(), head.body_bytes_max());
            if let Some(origin) = origin.filter(|_| head.method() == "OPTIONS" && body.is_complete()) {
                self.is_last = is_last;
                self.queue(Response::of_preflight(
                    origin,
                    "POST",
                    &site.allowed_origins,
                    host,
                    wall,
                    is_last,
                ));
                return Ok(Answer::Response);
            }
            let is_too_long =
                matches!(head.framing(), Framing::Length(bytes) if bytes > head.body_bytes_max());
            if head.expects_continue() && !is_too_long {
                self.waiting.push_back(Bytes::from_static(CONTINUE));
            }
            let style = Style::of(&head);
            let host = host.to_owned();
            let origin = origin.map(str::to_owned);
            let client = forwarded.map(|forwarded| forwarded.client);
            let request =
                ApiRequest { head, body: Vec::new(), dropped_body: None, origin: origin.clone(), client };
            let request = Some(Pending::Api(request));
            let mut exchange = ApiExchange { request, body, origin, host, is_last, style, body_until: None };
            if is_too_long {
                exchange.drop_body(DroppedBody::TooLong);
            }
            self.api = Some(Box::new(exchange));
        } else {
            // A body would be taken for the next request.
            self.is_last = is_last || self.files.is_only_service;
            self.queue(site.assets.respond(&head, (&site.allowed_origins, host), wall, self.is_last));
        }
        Ok(Answer::Response)
    }

    fn queue(&mut self, response: Response) {
        self.waiting.push_back(response.head.into());
        self.waiting.extend((!response.body.is_empty()).then_some(response.body));
    }

    fn upgrade(&mut self, head: &RequestHead, host: &str, site: &Site) -> Result<(), UpgradeError> {
        let upgrade = Upgrade::of(head)?;
        if !site.allowed_origins.allows_websocket(host, upgrade.origin) {
            return Err(UpgradeError::Forbidden);
        }
        if !self.waiting.is_empty() {
            return Err(UpgradeError::Pipelined);
        }
        let mut response = Vec::new();
        upgrade.accept(&mut response);
        self.waiting.push_back(response.into());
        Ok(())
    }

    /// Returns the style of the request that is being read.
    fn style(&self) -> Style {
        let of_head = Style { is_head: false, api: self.head.api() };
        self.api.as_ref().map_or(of_head, |exchange| exchange.style)
    }

    fn refuse(&mut self, error: UpgradeError, style: Style) {
        self.waiting.push_back(style.refusal(error));
        self.api = None;
        self.is_last = true;
        self.refused = Some(error);
    }
}

impl Style {
    fn of(head: &RequestHead) -> Self {
        Self { is_head: head.method() == "HEAD", api: ApiVersion::of_path(head.path().as_bytes()) }
    }

    fn refusal(self, error: UpgradeError) -> Bytes {
        match self.api {
            Some(version) => error.problem(version, self.is_head).into(),
            None => error.response(self.is_head).into(),
        }
    }
}

impl ApiExchange {
    /// Appends the beginning of `bytes` to the body, and returns the rest. Bytes behind a complete request belong to one
    /// that the client has sent without waiting. They are dropped, and the connection closes after the response.
    fn receive<'a>(&mut self, bytes: &'a [u8]) -> Result<&'a [u8], BodyError> {
        if self.body.is_complete() {
            self.is_last = true;
            return Ok(&[]);
        }
        match self.body.receive(bytes) {
            Err(BodyError::TooLong(_)) if self.post_to_hook().is_some() => {
                self.drop_body(DroppedBody::TooLong);
                Ok(&[])
            }
            received => received,
        }
    }
}

/// Outcome of an accepted HTTP request: an ordinary response, or an upgrade to a WebSocket.
enum Answer {
    Response,
    /// The connection becomes a WebSocket. `client` is the address of its client if a proxy forwarded the request.
    WebSocket {
        client: Option<IpAddr>,
    },
}

/// Shows only the number of bytes, because cookies and links contain secrets.
impl fmt::Debug for HttpConnection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("HttpConnection")
            .field("head", &self.head)
            .field("pending_output_bytes", &self.pending_output_bytes())
            .field("is_last", &self.is_last)
            .finish_non_exhaustive()
    }
}
