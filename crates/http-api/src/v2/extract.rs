//! Arguments of handlers: the body, the query and the parameters of the path.
//!
//! They replace axum's own, whose refusals quote the values of a request.

use axum::extract::FromRequestParts;
use axum::extract::path::ErrorKind;
use axum::extract::rejection::PathRejection;
use axum::http::request::Parts;
use serde::de::DeserializeOwned;

use crate::body;
use crate::problem::Problem;
use crate::request::Request;

/// A JSON object in the body, whatever the content type, because `curl -d` labels JSON as a form.
pub(crate) struct JsonBody<T>(pub(crate) T);

/// The parameters of the query that `T` names.
pub(crate) struct Query<T>(pub(crate) T);

/// The parameters of the path, percent-decoded: a `String`, a tuple or a struct.
pub(crate) struct Path<T>(pub(crate) T);

impl<S: Sync, T: DeserializeOwned> FromRequestParts<S> for JsonBody<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        object(Request::of(parts)?.bytes()).map(Self)
    }
}

impl<S: Sync, T: DeserializeOwned> FromRequestParts<S> for Query<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        query(parts.uri.query().unwrap_or_default()).map(Self)
    }
}

impl<S: Send + Sync, T: DeserializeOwned + Send> FromRequestParts<S> for Path<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        match axum::extract::Path::from_request_parts(parts, state).await {
            Ok(axum::extract::Path(value)) => Ok(Self(value)),
            Err(PathRejection::FailedToDeserializePathParams(failure)) => Err(match failure.kind() {
                ErrorKind::ParseErrorAtKey { key, .. }
                | ErrorKind::DeserializeError { key, .. }
                | ErrorKind::InvalidUtf8InPathParam { key } => wrong_parameter(key),
                _ => Problem::BadRequest("A parameter of the path has a wrong value."),
            }),
            Err(_) => Err(Problem::internal("a route lacks the parameters of its handler")),
        }
    }
}

fn object<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Problem> {
    let json = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes);
    // serde would also read a struct from an array of its fields.
    if !json.trim_ascii_start().starts_with(b"{") {
        return Err(Problem::BadRequest("The body has to be a JSON object."));
    }
    body::parse(json)
}

fn query<T: DeserializeOwned>(text: &str) -> Result<T, Problem> {
    let parser = serde_urlencoded::Deserializer::new(form_urlencoded::parse(text.as_bytes()));
    serde_path_to_error::deserialize(parser).map_err(|error| {
        let message = error.inner().to_string();
        let named = |start: &str| Some(message.strip_prefix(start)?.split_once('`')?.0);
        if let Some(name) = named("missing field `") {
            Problem::field(name, format!("The parameter `{name}` is missing."))
        } else if let Some(name) = named("duplicate field `") {
            Problem::field(name, format!("The parameter `{name}` is given twice."))
        } else if named("unknown field `").is_some() {
            Problem::BadRequest("The query has a parameter that this request does not know.")
        } else {
            wrong_parameter(&body::spell(error.path()))
        }
    })
}

fn wrong_parameter(name: &str) -> Problem {
    Problem::field(name, format!("The parameter `{name}` has a wrong value."))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use serde::Deserialize;

    use super::*;

    #[derive(Debug, Deserialize, PartialEq)]
    struct Page {
        after: String,
        limit: Option<u32>,
    }

    #[test]
    fn query_is_decoded_and_its_refusal_names_only_the_parameter() {
        assert_eq!(query("after=a%40b&limit=7&x"), Ok(Page { after: "a@b".to_owned(), limit: Some(7) }));
        for (text, detail) in [
            ("", "The parameter `after` is missing."),
            ("after=a&after=b", "The parameter `after` is given twice."),
            ("after=a&limit=secret", "The parameter `limit` has a wrong value."),
        ] {
            assert_eq!(query::<Page>(text).unwrap_err().to_string(), detail);
        }
    }

    #[test]
    fn body_is_an_object_as_editors_save_it() {
        let saved = "\u{feff}{\r\n\"after\": \"a\"}\r\n\r\n";
        assert_eq!(object(saved.as_bytes()), Ok(Page { after: "a".to_owned(), limit: None }));
        for body in ["", r#"["a", 7]"#] {
            let problem = object::<Page>(body.as_bytes()).unwrap_err();
            assert_eq!(problem.to_string(), "The body has to be a JSON object.");
        }
    }
}
