//! A bucket in memory, for the faults and the differences that SeaweedFS does not show. It checks no signature.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard};

use crate::support::service::{Request, serve};
use crate::support::write_private;

/// Returns the status and the code of a refusal, like `503 SlowDown`, or `None` to let a request pass.
type Fault = Box<dyn FnMut(&Request) -> Option<&'static str> + Send>;

pub(super) struct Bucket {
    address: SocketAddr,
    pub(super) credentials_file: PathBuf,
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
pub(super) struct State {
    pub(super) requests: Vec<Request>,
    pub(super) objects: BTreeMap<String, Vec<u8>>,
    /// XML of settings like `versioning`. The key may not read others.
    pub(super) settings: BTreeMap<&'static str, &'static str>,
    pub(super) ignores_conditions: bool,
    pub(super) names_versions: bool,
    fault: Option<Fault>,
}

impl Bucket {
    pub(super) fn start(folder: &Path) -> Self {
        let state = Arc::new(Mutex::new(State::default()));
        let shared = Arc::clone(&state);
        let address = serve(move |request| {
            let mut state = shared.lock().unwrap();
            let version = if state.names_versions { "3" } else { "null" };
            let answer = match state.answer(&request) {
                Ok(body) => (format!("200 OK\r\nETag: \"1\"\r\nx-amz-version-id: {version}"), body),
                Err(refusal) => {
                    // S3 quotes the request, too.
                    let xml = format!("<Error><Code>{}</Code>{:?}</Error>", &refusal[4..], request.headers);
                    (refusal.to_owned(), xml.into())
                }
            };
            state.requests.push(request);
            answer
        });
        let bucket = Self { address, credentials_file: folder.join("s3.credentials"), state };
        bucket.write_credentials("first");
        bucket
    }

    pub(super) fn write_credentials(&self, name: &str) {
        let text = format!(
            "[default]\naws_access_key_id={name}\naws_secret_access_key=s\naws_session_token={name}-token"
        );
        write_private(&self.credentials_file, text.as_bytes());
    }

    pub(super) fn section(&self) -> String {
        self.section_with(&format!("credentials_file = {:?}", self.credentials_file))
    }

    pub(super) fn section_with(&self, login: &str) -> String {
        format!("[files.s3]\nendpoint = 'http://{}'\nbucket = 'iris'\n{login}\n", self.address)
    }

    pub(super) fn fail(&self, fault: impl FnMut(&Request) -> Option<&'static str> + Send + 'static) {
        self.state().fault = Some(Box::new(fault));
    }

    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }
}

impl State {
    fn answer(&mut self, request: &Request) -> Result<Vec<u8>, &'static str> {
        if let Some(refusal) = self.fault.as_mut().and_then(|fault| fault(request)) {
            return Err(refusal);
        }
        if let Some((_, query)) = request.target.split_once('?') {
            return match form_urlencoded::parse(query.as_bytes()).find(|(name, _)| name == "prefix") {
                Some((_, prefix)) => Ok(self.list(&prefix).into()),
                None => self.settings.get(query).map(|xml| xml.as_bytes().to_vec()).ok_or("403 AccessDenied"),
            };
        }
        let key = request.target.strip_prefix("/iris/").unwrap();
        let is_conditional = request.headers.contains_key("if-none-match") && !self.ignores_conditions;
        match request.method.as_str() {
            "PUT" if is_conditional && self.objects.contains_key(key) => {
                return Err("412 PreconditionFailed");
            }
            "PUT" => self.objects.insert(key.to_owned(), request.body.clone()),
            "DELETE" => self.objects.remove(key),
            _ => return self.objects.get(key).cloned().ok_or("404 NoSuchKey"),
        };
        Ok(Vec::new())
    }

    fn list(&self, prefix: &str) -> String {
        let mut xml = "<ListBucketResult>".to_owned();
        for (key, bytes) in self.objects.iter().filter(|(key, _)| key.starts_with(prefix)) {
            xml += &format!("<Contents><Key>{key}</Key><Size>{}</Size>", bytes.len());
            xml += "<LastModified>2020-02-02T00:00:00Z</LastModified></Contents>";
        }
        xml + "</ListBucketResult>"
    }
}
