//! JavaScript API of [`crate::Machine`]. Numbers have the type `f64`. They must be whole, not negative, and below 2^53;
//! others are changed to the nearest valid number.

#![allow(unreachable_pub, reason = "what is exported to JavaScript is public")]

use iris_client_json::ErrorEvent;
use serde_json::json;
use wasm_bindgen::prelude::wasm_bindgen;
use zeroize::Zeroizing;

use crate::Encryption;

/// Returns the names of all commands that [`Machine::command`] accepts.
#[wasm_bindgen]
#[must_use]
pub fn commands() -> Vec<String> {
    crate::commands().map(str::to_owned).collect()
}

/// Returns the fields of the `error` with which a command would be refused for its form, and nothing if it is valid.
#[wasm_bindgen]
#[must_use]
pub fn check(command: &str) -> Option<String> {
    let refused = iris_client_json::Line::parse(command).command.err()?;
    Some(json!(ErrorEvent::from(refused)).to_string())
}

/// Makes an invitation key from 32 new random bytes. Returns JSON with the secret `key` for the link, and the bytes of the
/// public `invitation` for the server.
#[wasm_bindgen(js_name = createInvitation)]
pub fn create_invitation(entropy: Vec<u8>) -> Result<String, String> {
    let secret = iris_client_core::InvitationSecret::from_bytes(entropy_of(&Zeroizing::new(entropy))?);
    Ok(json!({ "key": secret.reveal().as_str(), "invitation": secret.invitation(false).encode() })
        .to_string())
}

/// State machine of a client: one device of a user.
#[derive(Debug)]
#[wasm_bindgen]
pub struct Machine(crate::Machine);

#[wasm_bindgen]
impl Machine {
    /// Creates the client. `restored` is the content of its local database as JSON, and `seed` is a new random number.
    /// `encryption` has the options of encryption as JSON; without it the client sends plain text. `entropy` is 32 new
    /// random bytes for keys. Throws a string if an argument is invalid, or if the database is damaged.
    #[wasm_bindgen(constructor)]
    pub fn new(
        user: &str,
        device: &str,
        restored: &str,
        seed: u64,
        encryption: Option<String>,
        entropy: Vec<u8>,
    ) -> Result<Self, String> {
        let (options, entropy) = (encryption.map(Zeroizing::new), Zeroizing::new(entropy));
        let keys_seed = entropy_of(&entropy)?;
        let encryption = options.as_ref().map(|options| Encryption { options, keys_seed });
        crate::Machine::new(user, device, restored, seed, encryption)
            .map(Self)
            .map_err(|error| error.to_string())
    }

    #[wasm_bindgen(js_name = addEntropy)]
    pub fn add_entropy(&mut self, entropy: Vec<u8>) -> Result<(), String> {
        self.0.add_entropy(entropy_of(&Zeroizing::new(entropy))?);
        Ok(())
    }

    pub fn connected(&mut self, token: &str, wall: f64, monotonic: f64) {
        self.0.connected(token, wall as u64, monotonic as u64);
    }

    pub fn received(&mut self, bytes: &[u8], wall: f64, monotonic: f64) {
        self.0.received(bytes, wall as u64, monotonic as u64);
    }

    pub fn probe(&mut self, wall: f64, monotonic: f64) {
        self.0.probe(wall as u64, monotonic as u64);
    }

    pub fn disconnected(&mut self, wall: f64, monotonic: f64) {
        self.0.disconnected(wall as u64, monotonic as u64);
    }

    pub fn stored(
        &mut self,
        token: f64,
        repeated: &[f64],
        kept: &str,
        scans: Vec<u8>,
        messages: &str,
    ) -> Result<(), String> {
        let repeated: Vec<u64> = repeated.iter().map(|offset| *offset as u64).collect();
        self.0.stored(token as u64, &repeated, kept, scans, messages).map_err(|error| error.to_string())
    }

    #[wasm_bindgen(js_name = fetchHistory)]
    pub fn fetch_history(&mut self) {
        self.0.fetch_history();
    }

    /// Carries out a command. Returns `{"number": N}` with the number of the message or query, or an `error` event.
    pub fn command(&mut self, command: &str, wall: f64, monotonic: f64) -> String {
        match self.0.command(command, wall as u64, monotonic as u64) {
            Ok(number) => json!({ "number": number }),
            Err(error) => json!({ "error": ErrorEvent::from(error) }),
        }
        .to_string()
    }

    #[wasm_bindgen(js_name = handled)]
    pub fn handled(&mut self, mark: &str) -> Result<(), String> {
        self.0.handled(mark).map_err(|error| error.to_string())
    }

    pub fn turn(&mut self, wall: f64, monotonic: f64) -> String {
        self.0.turn(wall as u64, monotonic as u64)
    }

    pub fn transmit(&mut self) -> Vec<u8> {
        self.0.transmit()
    }

    pub fn deadline(&self) -> Option<f64> {
        self.0.deadline().map(|at| at as f64)
    }

    pub fn losses(&self) -> String {
        self.0.losses()
    }

    pub fn unsettled(&self) -> usize {
        self.0.unsettled()
    }

    #[wasm_bindgen(js_name = isIdle)]
    pub fn is_idle(&self) -> bool {
        self.0.is_idle()
    }

    #[wasm_bindgen(js_name = isReady)]
    pub fn is_ready(&self) -> bool {
        self.0.is_ready()
    }

    #[wasm_bindgen(js_name = isStopped)]
    pub fn is_stopped(&self) -> bool {
        self.0.is_stopped()
    }
}

fn entropy_of(bytes: &[u8]) -> Result<&[u8; 32], String> {
    bytes.try_into().map_err(|_| "entropy has 32 bytes".to_owned())
}
