//! The OpenAPI description of version 2, and the route that serves it.

use std::sync::Arc;

use axum::Extension;
use axum::http::header::CONTENT_TYPE;
use axum::response::IntoResponse;
use bytes::Bytes;
use serde_json::{Value, json};
use utoipa::PartialSchema as _;
use utoipa::openapi::OpenApi;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::problem::Details;
use crate::service::Service;

/// Refusals that any request can get, so that no route has to list them.
const COMMON_REFUSALS: [(&str, &str); 6] = [
    ("400", "The request is malformed. If one field or parameter is wrong, `field` names it."),
    ("403", "The request is not allowed. No request may have the header `Origin`."),
    ("404", "The path leads to nothing."),
    ("413", "The body is longer than 64 KiB."),
    ("429", "There were too many requests."),
    ("503", "The server cannot answer at the moment."),
];

/// The description as JSON.
#[derive(Clone)]
pub(super) struct Description(Bytes);

pub(super) fn routes() -> OpenApiRouter<Arc<Service>> {
    OpenApiRouter::default().routes(routes!(read_description))
}

/// Returns the layer that gives [`read_description`] the description of all routes.
pub(super) fn layer(paths: &OpenApi) -> Extension<Description> {
    Extension(Description(format!("{:#}\n", complete(paths)).into()))
}

/// Read this description
#[utoipa::path(
    get,
    path = "/api/v2/openapi.json",
    tag = "description",
    responses((status = 200, description = "The description in OpenAPI 3.1.", body = Object)),
)]
async fn read_description(Extension(description): Extension<Description>) -> impl IntoResponse {
    ([(CONTENT_TYPE, "application/json")], description.0)
}

/// Adds all that the routes have in common. A route that needs an API key names the security scheme `api_key`.
fn complete(paths: &OpenApi) -> Value {
    let mut document = json!(paths);
    document["info"] = json!({
        "title": "Iris server API",
        "version": "2",
        "description": "Requests of programs to an Iris server. No request reads a conversation.",
        "license": {"name": "Apache-2.0 OR MIT", "identifier": "Apache-2.0 OR MIT"},
    });
    document["components"]["schemas"]["Problem"] = json!(Details::schema());
    document["components"]["securitySchemes"]["api_key"] = json!({"type": "http", "scheme": "bearer"});
    document["components"]["securitySchemes"]["token"] =
        json!({"type": "http", "scheme": "bearer", "bearerFormat": "JWT"});
    for operation in members(&mut document["paths"]).flat_map(members) {
        if let Some(responses) = operation.get_mut("responses").and_then(Value::as_object_mut) {
            for (status, description) in COMMON_REFUSALS {
                responses.entry(status).or_insert_with(|| json!({"description": description}));
            }
            for (status, response) in responses.iter_mut() {
                describe_problem(status, response);
            }
        }
    }
    document
}

fn members(object: &mut Value) -> impl Iterator<Item = &mut Value> {
    object.as_object_mut().into_iter().flat_map(|members| members.values_mut())
}

/// Gives a refusal the body and the headers of a problem, unless its route has described another body.
fn describe_problem(status: &str, response: &mut Value) {
    if !status.starts_with(['4', '5']) || response.get("content").is_some() {
        return;
    }
    response["content"] =
        json!({"application/problem+json": {"schema": {"$ref": "#/components/schemas/Problem"}}});
    let (name, kind, description) = match status {
        "401" => ("WWW-Authenticate", "string", "`Bearer`"),
        "429" | "503" => ("Retry-After", "integer", "Seconds to wait before the next attempt."),
        _ => return,
    };
    response["headers"][name] =
        json!({"description": description, "required": true, "schema": {"type": kind}});
}
