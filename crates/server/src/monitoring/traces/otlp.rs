//! Spans as an `ExportTraceServiceRequest` of OTLP, in its JSON encoding: ids are hexadecimal, enumerations are numbers,
//! and integers of 64 bits are strings.

use iris_server_files::hexadecimal;
use iris_types::Timestamp;
use iris_types::traces::{Span, Stage};
use serde_json::{Value, json};

const KIND_INTERNAL: u8 = 1;
const KIND_SERVER: u8 = 2;
const STATUS_ERROR: u8 = 2;

/// Encoder of the spans of one process.
pub(super) struct Encoder {
    resource: Value,
    last_span_id: u64,
}

impl Encoder {
    /// Creates the encoder of a process. `node` and `region` are its names in a cluster. Its spans are numbered from
    /// `random` on, so that they differ from those of other processes.
    pub(super) fn new(node: Option<&str>, region: Option<&str>, random: u64) -> Self {
        let known = [
            ("service.name", Some("iris")),
            ("service.version", Some(env!("CARGO_PKG_VERSION"))),
            ("service.instance.id", node),
            ("cloud.region", region),
        ];
        let attributes: Vec<Value> = known
            .into_iter()
            .filter_map(|(key, value)| {
                value.map(|value| json!({"key": key, "value": {"stringValue": value}}))
            })
            .collect();
        // The shift leaves room to count on without reaching 0, which is no valid id.
        Self { resource: json!({"attributes": attributes}), last_span_id: random >> 1 }
    }

    pub(super) fn encode(&mut self, spans: &[Span]) -> Value {
        let spans: Vec<Value> = spans.iter().map(|span| self.encode_span(span)).collect();
        let scope = json!({"scope": {"name": "iris"}, "spans": spans});
        json!({"resourceSpans": [{"resource": self.resource, "scopeSpans": [scope]}]})
    }

    fn encode_span(&mut self, span: &Span) -> Value {
        let root = hexadecimal(&span.trace.root).as_str().to_owned();
        let (id, parent, kind) = if span.stage == Stage::Edge {
            (root, String::new(), KIND_SERVER)
        } else {
            self.last_span_id += 1;
            (format!("{:016x}", self.last_span_id), root, KIND_INTERNAL)
        };
        let status = match span.error {
            Some(reason) => json!({"code": STATUS_ERROR, "message": reason}),
            None => json!({}),
        };
        // The start may be by the clock of another machine.
        let end = span.end.max(span.start);
        json!({
            "traceId": hexadecimal(&span.trace.id).as_str(),
            "spanId": id,
            "parentSpanId": parent,
            "name": span.stage.name(),
            "kind": kind,
            "startTimeUnixNano": nanoseconds(span.start),
            "endTimeUnixNano": nanoseconds(end),
            "status": status,
        })
    }
}

fn nanoseconds(at: Timestamp) -> String {
    at.0.saturating_mul(1_000_000).to_string()
}

#[cfg(test)]
mod tests {
    use iris_types::traces::Trace;

    use super::*;

    #[test]
    fn refused_send_is_a_failed_root_and_no_span_ends_before_its_start() {
        let trace = Trace { id: [0xab; 16], root: [1; 8] };
        let edge =
            Span { trace, stage: Stage::Edge, start: Timestamp(2), end: Timestamp(5), error: Some("busy") };
        let push = Span { stage: Stage::Push, end: Timestamp(1), error: None, ..edge };
        let request = Encoder::new(None, None, 0).encode(&[edge, push]);
        let trace_id = "ab".repeat(16);
        let expected = json!([
            {
                "traceId": trace_id, "spanId": "0101010101010101", "parentSpanId": "", "name": "edge", "kind": 2,
                "startTimeUnixNano": "2000000", "endTimeUnixNano": "5000000", "status": {"code": 2, "message": "busy"},
            },
            {
                "traceId": trace_id, "spanId": "0000000000000001", "parentSpanId": "0101010101010101", "name": "push",
                "kind": 1, "startTimeUnixNano": "2000000", "endTimeUnixNano": "2000000", "status": {},
            },
        ]);
        assert_eq!(request["resourceSpans"][0]["scopeSpans"][0]["spans"], expected);
    }
}
