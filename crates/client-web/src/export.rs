//! JavaScript API of an export. The export is a future that JavaScript polls: each poll ends at a request, and the next one brings
//! the answer.

#![allow(unreachable_pub, reason = "what is exported to JavaScript is public")]

use std::cell::RefCell;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

use iris_client_export::{Device, Error, ExportProgress, Plan, export};
use serde_json::{Map, Value, json};
use wasm_bindgen::prelude::wasm_bindgen;

/// A running export.
#[wasm_bindgen]
pub struct Exporter {
    /// Ends with the last request. `None` afterwards.
    task: Option<Pin<Box<dyn Future<Output = Value>>>>,
    exchange: Rc<RefCell<Exchange>>,
}

/// A request or its answer, with its bytes.
#[derive(Default)]
struct Exchange {
    value: Value,
    bytes: Vec<u8>,
}

/// The device that JavaScript plays. It ends an export by freeing it, so no request fails.
struct Script(Rc<RefCell<Exchange>>);

#[wasm_bindgen]
impl Exporter {
    /// Begins the export that `plan` describes in JSON.
    #[wasm_bindgen(constructor)]
    pub fn new(plan: &str) -> Result<Self, String> {
        let plan: Plan = serde_json::from_str(plan).map_err(|error| error.to_string())?;
        let exchange = Rc::default();
        let mut script = Script(Rc::clone(&exchange));
        let task = async move {
            let failed = |code: &str, error: &Error<_>| json!({"failed": {"code": code, "message": error.to_string()}});
            match export(plan, &mut script).await {
                Ok(progress) => json!({"done": progress}),
                Err(ref error @ Error::Refused(ref name)) => failed(name, error),
                Err(error @ Error::Restored) => failed("restored", &error),
                Err(error) => failed("defect", &error),
            }
        };
        Ok(Self { task: Some(Box::pin(task)), exchange })
    }

    /// Takes the answer to the last request, and returns the next request as JSON.
    pub fn step(&mut self, answer: &str, bytes: Vec<u8>) -> Result<String, String> {
        let value = serde_json::from_str(answer).map_err(|error| error.to_string())?;
        self.exchange.replace(Exchange { value, bytes });
        let task = self.task.as_mut().ok_or("the export has ended")?;
        let Poll::Ready(last) = task.as_mut().poll(&mut Context::from_waker(Waker::noop())) else {
            return Ok(self.exchange.borrow_mut().value.take().to_string());
        };
        self.task = None;
        Ok(last.to_string())
    }

    /// Returns the bytes of the request `write`.
    #[wasm_bindgen(js_name = takeBytes)]
    pub fn take_bytes(&mut self) -> Vec<u8> {
        self.exchange.take().bytes
    }
}

impl std::fmt::Debug for Exporter {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Exporter")
    }
}

impl Script {
    /// Ends this poll with a request, and returns the answer in the next one.
    async fn request(&self, value: Value, bytes: Vec<u8>) -> Exchange {
        self.0.replace(Exchange { value, bytes });
        let mut is_asked = false;
        std::future::poll_fn(|_| {
            if std::mem::replace(&mut is_asked, true) { Poll::Ready(()) } else { Poll::Pending }
        })
        .await;
        self.0.take()
    }
}

impl Device for Script {
    type Error = std::convert::Infallible;

    async fn ask(&mut self, command: Value) -> Result<Value, Self::Error> {
        Ok(self.request(json!({"ask": command}), Vec::new()).await.value)
    }

    async fn names(&mut self, users: Vec<String>) -> Result<Map<String, Value>, Self::Error> {
        let answer = self.request(json!({"names": users}), Vec::new()).await.value;
        Ok(if let Value::Object(names) = answer { names } else { Map::new() })
    }

    async fn open_file(&mut self, place: &Value, file: &Value) -> Result<Result<(), String>, Self::Error> {
        let answer = self.request(json!({"open": {"place": place, "file": file}}), Vec::new()).await.value;
        Ok(if let Value::String(reason) = answer { Err(reason) } else { Ok(()) })
    }

    async fn read_file(&mut self) -> Result<Vec<u8>, Self::Error> {
        Ok(self.request(json!({"read": null}), Vec::new()).await.bytes)
    }

    async fn write(&mut self, bytes: Vec<u8>, progress: ExportProgress) -> Result<(), Self::Error> {
        self.request(json!({"write": progress}), bytes).await;
        Ok(())
    }
}
