//! Sends an encrypted message through a development server, and prints it at the recipient.
//!
//! Start a server with `iris dev --dir DIR`. Then run `cargo run -p iris-client --example hello -- DIR`.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use iris_client::event::Event;
use iris_client::{Client, DeviceId, Encryption, Events, Options, TokenSource, Trust, UserId, Versions};
use serde_json::{Value, json};

/// Time limit of the whole example.
const TIME_LIMIT: Duration = Duration::from_secs(20);

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Box<dyn Error>> {
    let dir = std::env::args().nth(1).ok_or("which directory? hello DIR")?;
    tokio::time::timeout(TIME_LIMIT, hello(Path::new(&dir))).await?
}

async fn hello(dir: &Path) -> Result<(), Box<dyn Error>> {
    let (alice, _alice_events) = Client::connect(options(dir, "example-alice")?).await?;
    let (bob, mut bob_events) = Client::connect(options(dir, "example-bob")?).await?;
    // When this call returns, the message is stored on this device, even without a connection.
    alice.send_text(&UserId::new("example-bob")?, "Hello, Bob!").await?;
    println!("{}", next_message(&mut bob_events).await?);
    for client in [alice, bob] {
        let left = client.close(TIME_LIMIT).await?.unsettled;
        println!("{left} messages left to send");
    }
    Ok(())
}

/// Waits for a message. The client deletes the message when the application asks for the next event. If the application
/// crashes before that, it gets the message again.
async fn next_message(events: &mut Events) -> Result<String, Box<dyn Error>> {
    loop {
        match events.recv().await.ok_or("the client has stopped")? {
            Event::Message { message, .. } => {
                return Ok(format!("{}: {}", message.from, message.body.as_text().unwrap_or("(not a text)")));
            }
            Event::Stopped { failure, .. } => return Err(failure.into()),
            Event::ConnectFailed { error, .. } => eprintln!("{error}; trying again"),
            _ => {}
        }
    }
}

/// Reads address, certificate and secret from the file `ready.json` of the dev server.
fn options(dir: &Path, user: &str) -> Result<Options, Box<dyn Error>> {
    let ready: Value = serde_json::from_slice(&std::fs::read(dir.join("ready.json"))?)?;
    let text = |key: &str| ready[key].as_str().map(str::to_owned).ok_or(format!("no {key} in ready.json"));
    let (secret_file, user) = (PathBuf::from(text("secret_file")?), UserId::new(user)?);
    let subject = user.clone();
    Ok(Options {
        server: text("address")?,
        trust: Trust::File(text("ca_file")?.into()),
        token: TokenSource::Provider(Arc::new(move || token(&secret_file, &subject))),
        user: user.clone(),
        device: DeviceId::new("example")?,
        state_dir: dir.join("clients").join(format!("{user}-example")),
        versions: Versions::ALL,
        encryption: Encryption::default(),
    })
}

/// Creates a token. In production, only your login service has the secret and creates tokens.
#[allow(clippy::disallowed_methods, reason = "a token says when it was made")]
fn token(secret_file: &Path, user: &UserId) -> Result<String, String> {
    let secret = std::fs::read(secret_file).map_err(|error| error.to_string())?;
    let now = SystemTime::now().duration_since(UNIX_EPOCH).map_err(|error| error.to_string())?;
    let id = format!("{user}-{}", now.as_nanos());
    let claims = json!({ "sub": user.as_str(), "iat": now.as_secs(), "exp": now.as_secs() + 600, "jti": id });
    let key =
        jsonwebtoken::EncodingKey::from_secret(secret.trim_ascii()).map_err(|error| error.to_string())?;
    jsonwebtoken::encode(&jsonwebtoken::Header::default(), &claims, &key).map_err(|error| error.to_string())
}
