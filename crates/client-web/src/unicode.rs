//! Unicode normalisation by the JavaScript engine, which has the tables anyway. They would make the module much larger.

use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = ["String", "prototype", "normalize"], js_name = call)]
    fn normalize(text: &str, form: &str) -> String;
}

pub(crate) fn nfkd(text: &str) -> String {
    normalize(text, "NFKD")
}
