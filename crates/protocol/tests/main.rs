//! Tests of frames and of both connection machines, in one program.

mod attributes;
mod devices;
mod document;
mod every_request;
mod garbage;
mod negatives;
mod notices;
mod others;
mod over_quota;
mod pages_ahead;
mod pair;
mod scripted;
mod vectors;
