//! Tests of the client's rules against a scripted server, in one program.

mod connection;
mod content;
mod delivery;
mod devices;
mod durability;
mod encryption;
mod garbage;
mod groups;
mod overload;
mod restored;
mod sending;
mod standing;
mod text;
mod timeline;
mod world;
