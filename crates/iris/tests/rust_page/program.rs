//! The program of `docs/build/rust.md`. All that follows this comment is the text of that page.

use std::error::Error;
use std::path::Path;
use std::time::Duration;

use iris_client::event::Event;
use iris_client::{Client, DeviceId, Options, TokenSource, Trust, UserId};

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Box<dyn Error>> {
    println!("{}", ask_bob("127.0.0.1:7443", Path::new(".")).await?);
    Ok(())
}

pub(crate) async fn ask_bob(server: &str, folder: &Path) -> Result<String, Box<dyn Error>> {
    let options = Options::new(
        server,
        Trust::File(folder.join("iris-dev/ca.pem")),
        TokenSource::File(folder.join("token")),
        UserId::new("robot")?,
        DeviceId::new("laptop")?,
        folder.join("robot-laptop"), // The directory of the local database.
    );
    let (client, mut events) = Client::connect(options).await?;
    client.send_text(&UserId::new("bob")?, "Tea or coffee?").await?;
    let answer = loop {
        match events.recv().await.ok_or("the client has stopped")? {
            Event::Message { message, .. } => break message,
            Event::SendFailed { failure, .. } => eprintln!("not sent: {failure}"),
            Event::Stopped { failure, .. } => return Err(failure.to_string().into()),
            Event::ConnectFailed { error, .. } => eprintln!("{error}; trying again"),
            _ => {}
        }
    };
    client.close(Duration::from_secs(5)).await?;
    while events.recv().await.is_some() {} // Confirms the answer, and waits until the database is closed.
    Ok(format!("{}: {}", answer.from, answer.body.as_text().unwrap_or("(no text)")))
}
