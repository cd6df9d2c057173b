//! The steps that make a machine a server: its files, and its service.

pub mod files;
pub mod service;
