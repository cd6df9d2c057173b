//! An operator lists and lifts what a server refuses after defects.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::sync::Arc;

use iris_store::keys::{DataKey, MasterKey};
use iris_store_local::{Config, LocalEngine, RealDisk};
use iris_types::{ConversationId, UserId};
use iris_worker::Isolation;
use serde_json::json;

use crate::support::configured::Configured;
use crate::support::{iris, run};

/// Stores an isolation in the data of a stopped server, as an earlier process would have.
fn isolate(server: &Configured, isolation: Isolation) {
    let master = [0x01, 0x23, 0x45, 0x67, 0x89, 0xab, 0xcd, 0xef].repeat(4).try_into().unwrap();
    let key = DataKey::unwrap(&std::fs::read(server.file("data/keys")).unwrap(), &MasterKey::new(master));
    let disk = Arc::new(RealDisk::open(&server.file("data")).unwrap());
    let local = LocalEngine::open(disk, Config::new([0; 16])).unwrap();
    let randomness = Arc::new(|bytes: &mut [u8]| bytes.fill(7));
    let engine = iris_store::encryption::encrypt(local.engine(), &key.unwrap(), randomness).unwrap();
    Isolation::add(&engine, &[isolation]).unwrap();
}

#[test]
fn isolated_conversation_is_listed_and_refused_until_it_is_lifted() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    let file = server.file("iris.toml");
    let admin = |arguments: &[&str]| run(iris().arg("admin").args(arguments).arg("--config").arg(&file));
    server.start();
    assert_eq!(admin(&["isolated"]).1, "nothing is isolated\n");
    assert_eq!(server.stop(), Some(0));
    let conversation = ConversationId::direct(&UserId::new("alice").unwrap(), &UserId::new("bob").unwrap());
    isolate(&server, Isolation::Conversation(conversation));
    server.start();
    assert_eq!(admin(&["isolated"]).1, format!("conversation {conversation}\n"));
    let mut alice = server.chat("alice", "a");
    let failed = alice.ask("send", json!({"to": "bob", "text": "refused"}), "failed");
    assert!(failed.to_string().contains("data_corrupt"), "{failed}");
    alice.ask("send", json!({"to": "carol", "text": "served"}), "sent");
    for wrong in [&["lift", "--user", "alice"][..], &["lift", "--conversation", "bob"]] {
        let (code, _, error) = admin(wrong);
        assert!(code == Some(1) && error.contains("`iris admin isolated`"), "{error}");
    }
    let (code, said, error) = admin(&["lift", "--conversation", &conversation.to_string()]);
    assert!(code == Some(0) && said.contains("served again"), "{said}{error}");
    alice.ask("send", json!({"to": "bob", "text": "served"}), "sent");
    assert_eq!(admin(&["isolated"]).1, "nothing is isolated\n");
}
