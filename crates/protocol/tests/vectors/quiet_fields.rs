//! Quiet hours as the JSON of the vectors.

use iris_types::{QuietChange, QuietSchedule, QuietSpan, Timestamp, ZoneOffset};
use serde_json::{Value, json};

pub(crate) fn schedule_to_json(schedule: &QuietSchedule) -> Value {
    let span = |span: &QuietSpan| json!({"weekday": span.weekday, "from": span.from, "until": span.until});
    let offset = |offset: &ZoneOffset| json!({"since": offset.since.0, "minutes": offset.minutes});
    json!({
        "spans": Vec::from_iter(schedule.spans().iter().map(span)),
        "zone": schedule.zone(),
        "offsets": Vec::from_iter(schedule.offsets().iter().map(offset)),
    })
}

/// Reads the fields `schedule` and `paused_until`.
pub(crate) fn change_from_json(fields: &Value) -> QuietChange {
    let number = |of: &Value, name: &str| of[name].as_i64().unwrap();
    let schedule = &fields["schedule"];
    let spans = schedule["spans"].as_array().unwrap().iter();
    let spans = spans.map(|it| {
        QuietSpan::new(number(it, "weekday") as u8, number(it, "from") as u16, number(it, "until") as u16)
    });
    let offsets = schedule["offsets"].as_array().unwrap().iter();
    let offsets = offsets
        .map(|it| ZoneOffset::new(Timestamp(number(it, "since") as u64), number(it, "minutes") as i16));
    let schedule = QuietSchedule::new(spans.collect(), schedule["zone"].as_str().unwrap(), offsets.collect());
    let mut change = QuietChange::schedule(schedule.unwrap());
    change.paused_until = fields["paused_until"].as_u64().map(Timestamp);
    change
}
