//! A relying party of OpenID Connect Core 1.0: the code flow with PKCE, userinfo, and refresh tokens.
//!
//! It knows no accounts, and cannot reach the secret of Iris's own tokens, so neither kind of token passes for the other.
//! Callers supply the date and all random values.
//!
//! - [`Client`]: the requests to one provider. [`Authorization`]: the part of a sign-in that the browser carries there.
//! - [`Person`]: the claims about a user, after all checks.
//! - [`Metadata`]: the provider's description of itself.

#![forbid(unsafe_code)]

mod authorization;
mod client;
mod error;
mod id_token;
mod keys;
mod metadata;
mod person;
mod transport;

pub use authorization::Authorization;
pub use client::{Client, Registration, Tokens};
pub use error::{Error, TokenFault};
pub use metadata::{Metadata, is_https};
pub use person::Person;
