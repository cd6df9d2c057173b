//! Tests of `Events::recv`, as a program uses it. The other tests read the released streams.

use iris_client::event::{EncryptionStatus, ErrorCode, Event, Failure};
use iris_client::{
    Client, ContentError, Encryption, EncryptionConfig, Events, GroupDescription, GroupTitle, MessageId,
    NewGroup, Options, Policy, Reference,
};

use crate::TIME_LIMIT;
use crate::served::{Served, user};

/// Reads events until one is wanted, and returns that.
async fn find(events: &mut Events, is_wanted: impl Fn(&Event) -> bool) -> Event {
    let search = async {
        loop {
            let event = events.recv().await.expect("the client goes on");
            if is_wanted(&event) {
                return event;
            }
        }
    };
    tokio::time::timeout(TIME_LIMIT, search).await.expect("it comes")
}

async fn result_of_message(events: &mut Events) -> Event {
    find(events, |event| matches!(event, Event::Sent { .. } | Event::SendFailed { .. })).await
}

/// Starts a device that encrypts, and waits until it has its keys.
async fn encrypting(served: &Served, name: &str) -> (Client, Events) {
    served.has_session(name, "laptop");
    let encryption = Encryption::EndToEnd(EncryptionConfig::default());
    let options = Options { encryption, ..served.options(name, "laptop") };
    let (client, mut events) = Client::connect(options).await.unwrap();
    find(&mut events, |event| matches!(event, Event::EncryptionStatus(EncryptionStatus::Ready { .. }))).await;
    (client, events)
}

#[tokio::test]
async fn program_gets_results_messages_and_true_failures() {
    let served = Served::start().await;
    let (alice, mut alice_events) = encrypting(&served, "alice").await;
    let (bob, mut bob_events) = encrypting(&served, "bob").await;

    let text = alice.send_text(&user("bob"), "Tea?").await.unwrap();
    let result = result_of_message(&mut alice_events).await;
    let Event::Sent { number, seq, sent_at, .. } = result else { panic!("{result:?}") };
    assert_eq!(number, text);
    let received = find(&mut bob_events, |event| matches!(event, Event::Message { .. })).await;
    let Event::Message { message, .. } = received else { panic!("{received:?}") };
    assert_eq!(message.body.as_text(), Some("Tea?"));
    assert_eq!(message.seq, seq);

    let unknown = Reference::Sent { from: user("alice"), id: MessageId::from_parts(sent_at, [7; 10]) };
    let edit = alice.edit(&user("bob"), unknown, "Coffee?").await.unwrap();
    let result = result_of_message(&mut alice_events).await;
    let Event::SendFailed { number, failure, .. } = result else { panic!("{result:?}") };
    assert_eq!(number, edit);
    assert_eq!(failure, Failure::Content(ContentError::UnknownMessage));

    let title = GroupTitle::new("Without Bob").unwrap();
    let description = GroupDescription::new("").unwrap();
    let group = NewGroup { title, description, policy: Policy::default(), members: Vec::new() };
    let asked = alice.create_group(group).await.unwrap();
    let answer = find(&mut alice_events, |event| event.answers() == Some(asked)).await;
    let Event::GroupCreated { group, .. } = answer else { panic!("{answer:?}") };
    let asked = bob.group(group).await.unwrap();
    let answer = find(&mut bob_events, |event| event.answers() == Some(asked)).await;
    let Event::QueryFailed { failure, .. } = answer else { panic!("{answer:?}") };
    assert!(matches!(failure, Failure::Refused { code: ErrorCode::NotMember, .. }), "{failure:?}");
}
