//! Tests of HTTP connections and of WebSockets, in one program.

mod document;
mod http;
mod slack;
mod websocket;
