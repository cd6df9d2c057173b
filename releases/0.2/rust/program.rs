//! A program for the Rust SDK of release 0.2. It compiles with that release, and never changes.
//!
//! Its literals and patterns are complete, so a further field or variant stops it from compiling.

use std::error::Error;
use std::time::Duration;

use iris_client::{
    Body, BodyKind, Client, ClientEvent, Closed, Durability, Encryption, EncryptionConfig, Event, Events,
    NewMessage, Options, Outcome, Query, Request, Seq, SettledMessage, Target, Versions,
};

type Failure = Box<dyn Error + Send + Sync>;

/// Lets two new users chat with encryption. Fails or panics if they see anything unexpected.
pub(crate) async fn run(alice: Options, bob: Options) -> Result<(), Failure> {
    let to = Target::User(bob.user.clone());
    let (alice, mut alice_events) = start(alice).await?;
    let (bob, mut bob_events) = start(bob).await?;

    let body = Body::new(BodyKind::TEXT, "hello".into())?;
    let message =
        NewMessage { to, body, id: None, reference: Some("1".into()), durability: Durability::Quorum };
    let sent = alice.send(message).await?;
    let event = find(&mut alice_events, |event| matches!(event, ClientEvent::Settled(_))).await?;
    let ClientEvent::Settled(SettledMessage { number, to: _, id: _, reference, outcome }) = event else {
        unreachable!()
    };
    assert_eq!(number, sent);
    assert_eq!(reference, Some("1".into()));
    match outcome {
        Outcome::Sent { conversation: _, seq, sent_at: _, durability: _ } => assert_eq!(seq, Seq(1)),
        Outcome::Accepted => return Err("the message is not durable".into()),
        Outcome::Failed(refusal) => return Err(refusal.into()),
    }

    let event = find(&mut bob_events, |event| matches!(event, ClientEvent::Message { .. })).await?;
    let ClientEvent::Message { offset: _, message } = event else { unreachable!() };
    assert_eq!(message.body.kind(), BodyKind::DECRYPTED_TEXT);
    assert_eq!(message.body.as_text(), Some("hello"));

    bob.ask(Query::Request(Request::ListDevices)).await?;
    let event = find(&mut bob_events, |event| matches!(event, ClientEvent::Devices { .. })).await?;
    assert!(matches!(event, ClientEvent::Devices { query: _, items } if items.len() == 1));

    for client in [alice, bob] {
        assert_eq!(
            client.close(Duration::from_secs(10)).await?,
            Closed { unsettled: 0, wait_reasons: Vec::new() }
        );
    }
    Ok(())
}

async fn start(given: Options) -> Result<(Client, Events), Failure> {
    let options = Options {
        server: given.server,
        trust: given.trust,
        token: given.token,
        user: given.user,
        device: given.device,
        state_dir: given.state_dir,
        versions: Versions::ALL,
        encryption: Encryption::EndToEnd(EncryptionConfig::default()),
    };
    let (client, mut events) = Client::connect(options).await?;
    find(&mut events, |event| *event == ClientEvent::Synced).await?;
    Ok((client, events))
}

/// Skips events until one is wanted.
async fn find(events: &mut Events, is_wanted: impl Fn(&ClientEvent) -> bool) -> Result<ClientEvent, Failure> {
    loop {
        match events.next().await.ok_or("the client has stopped")? {
            Event::Machine(event) if is_wanted(&event) => return Ok(event),
            Event::Machine(_) | Event::ConnectFailed(_) => {}
            Event::DatabaseFailed(error) => return Err(error.into()),
            Event::Panicked => return Err("the client has panicked".into()),
        }
    }
}
