//! Checks that a released program and a new one each get an event in their own form.
#![allow(clippy::unwrap_used, reason = "the values of the tests are valid")]

use iris_client_core as core;
use iris_types::UserId;

use super::*;
use crate::ContentError;
use crate::event::{self, Failure};
use crate::stream::Report;

fn failed(failure: core::Failure) -> Report {
    let to = UserId::new("bob").unwrap().into();
    let outcome = core::Outcome::Failed(failure);
    let settled = core::SettledMessage { number: MessageNumber(1), to, id: None, reference: None, outcome };
    core::ClientEvent::Settled(settled).into()
}

#[test]
fn only_a_released_program_gets_a_borrowed_code() {
    let report = failed(core::ContentError::TooManyEdits.into());
    let Some(Update::Event(Event::Machine(ClientEvent::Settled(settled)))) = Update::of(report.clone())
    else {
        panic!("no result");
    };
    let refusal = Refusal::new(ErrorCode::TooManyKeys);
    assert_eq!(settled.outcome, Outcome::Failed(refusal));
    assert_eq!(ContentError::of_refusal(refusal), Some(ContentError::TooManyEdits));

    let event = event::Event::of(report).unwrap();
    assert_eq!(event.mark(), Some(HandledUpTo::Send(MessageNumber(1))));
    let event::Event::SendFailed { failure, .. } = event else { panic!("{event:?}") };
    assert_eq!(failure, Failure::Content(ContentError::TooManyEdits));
    assert_eq!(failure.name(), "too_many_edits");
}

#[test]
fn new_program_gets_each_failure_of_a_query_as_the_same_event() {
    let query = QueryNumber(7);
    let refusal = iris_types::ErrorCode::NotMember.into();
    let wrong_code = core::EncryptionEvent::Failed { query, failure: core::EncryptionFailure::WrongCode };
    let result = Err(crate::HookRefusal::TooMany);
    let group = ConversationId([1; 16]);
    for (reported, name) in [
        (core::ClientEvent::QueryFailed { query, refusal }, "not_member"),
        (core::ClientEvent::Encryption(wrong_code), "wrong_code"),
        (core::ClientEvent::Hooks { query, group, result, secret: None }, crate::HookRefusal::TooMany.name()),
    ] {
        let event = event::Event::of(reported.into()).unwrap();
        assert_eq!(event.answers(), Some(query));
        assert!(
            matches!(event, event::Event::QueryFailed { failure, .. } if failure.name() == name),
            "{event:?}"
        );
    }
}

#[test]
fn old_server_is_a_refusal_only_to_a_released_program() {
    let report = Report::Core(core::ClientEvent::Refused(iris_types::ErrorCode::UnknownOpcode.into()));
    assert!(matches!(event::Event::of(report.clone()), Some(event::Event::OldServer)));
    assert!(
        matches!(Update::of(report), Some(Update::Event(Event::Machine(event))) if event.is_old_server())
    );
}

#[test]
fn each_code_reaches_a_released_program_with_its_advice_on_retries() {
    for code in ErrorCode::ALL {
        assert_eq!(iris_types::Refusal::from(Refusal::new(*code)).code as u16, *code as u16);
    }
    for code in iris_types::ErrorCode::ALL {
        let released = Refusal::from(iris_types::Refusal::after(*code, 5));
        assert_eq!(released.code.is_retryable(), code.is_retryable(), "{code}");
        assert_eq!(released.retry_after_ms, 5);
    }
}

#[test]
fn released_request_has_the_name_and_the_properties_of_its_original() {
    let samples = Request::samples();
    assert!(samples.len() >= 37, "release 0.3 has so many kinds");
    for sample in samples {
        let original = iris_types::request::Request::from(sample.clone());
        assert_eq!(sample.name(), original.name());
        assert_eq!(
            format!("{:?}", sample.properties().access),
            format!("{:?}", original.properties().access)
        );
        assert_eq!(format!("{:?}", sample.properties().cost), format!("{:?}", original.properties().cost));
    }
}
