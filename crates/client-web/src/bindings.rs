//! JavaScript API of [`crate::Machine`]. Numbers have the type `f64`. They must be whole, not negative, and below 2^53;
//! others are changed to the nearest valid number.

#![allow(unreachable_pub, reason = "what is exported to JavaScript is public")]

use iris_client_json::ErrorEvent;
use serde_json::json;
use wasm_bindgen::prelude::wasm_bindgen;

/// Returns the names of all commands that [`Machine::command`] accepts.
#[wasm_bindgen]
#[must_use]
pub fn commands() -> Vec<String> {
    crate::commands().map(str::to_owned).collect()
}

/// State machine of a client: one device of a user.
#[derive(Debug)]
#[wasm_bindgen]
pub struct Machine(crate::Machine);

#[wasm_bindgen]
impl Machine {
    /// Creates the client. `restored` is the content of its local database as JSON, and `seed` is a new random number.
    /// Throws a string if the user or device name is invalid, or if the database is damaged.
    #[wasm_bindgen(constructor)]
    pub fn new(user: &str, device: &str, restored: &str, seed: u64) -> Result<Self, String> {
        crate::Machine::new(user, device, restored, seed).map(Self).map_err(|error| error.to_string())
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

    pub fn stored(&mut self, token: f64, repeated: &[f64]) {
        let repeated: Vec<u64> = repeated.iter().map(|offset| *offset as u64).collect();
        self.0.stored(token as u64, &repeated);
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
