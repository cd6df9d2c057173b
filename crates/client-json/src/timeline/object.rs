//! JSON objects that are built field by field. In WebAssembly that takes less code than a derived `Serialize`.

use serde_json::{Map, Value};

#[derive(Default)]
pub(crate) struct Object(Map<String, Value>);

impl Object {
    pub(crate) fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.0.insert(name.to_owned(), value.into());
        self
    }

    /// Adds a field if it has a value.
    pub(crate) fn maybe(self, name: &str, value: Option<impl Into<Value>>) -> Self {
        match value {
            Some(value) => self.with(name, value),
            None => self,
        }
    }

    /// Adds a field if it is `true`.
    pub(crate) fn flag(self, name: &str, is_set: bool) -> Self {
        self.maybe(name, is_set.then_some(true))
    }

    /// Adds all fields of a struct.
    pub(crate) fn with_all(mut self, fields: &impl serde::Serialize) -> Self {
        if let Ok(Value::Object(fields)) = serde_json::to_value(fields) {
            self.0.extend(fields);
        }
        self
    }
}

impl From<Object> for Value {
    fn from(object: Object) -> Self {
        Self::Object(object.0)
    }
}
