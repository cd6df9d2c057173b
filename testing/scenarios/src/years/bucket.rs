//! A small S3 service on loopback. Each bucket is a folder, so that accidents treat both kinds of file store alike.
//! It checks no signature.

use std::collections::BTreeSet;
use std::fs;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU16, AtomicU64, Ordering};

use anyhow::Result;
use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, Method, StatusCode, Uri, header};
use axum::response::IntoResponse;
use tokio::sync::oneshot;

/// The running service. It stops when this value is dropped.
pub(super) struct Buckets {
    pub(super) address: SocketAddr,
    shared: Arc<Shared>,
    _stop: oneshot::Sender<()>,
}

struct Shared {
    root: PathBuf,
    /// Status with which all requests fail, or 0.
    failure: AtomicU16,
    requests: AtomicU64,
}

type Answer = (StatusCode, Vec<u8>);

impl Buckets {
    /// Serves the folders in `root`.
    pub(super) fn start(root: PathBuf) -> Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        listener.set_nonblocking(true)?;
        let address = listener.local_addr()?;
        let shared = Arc::new(Shared { root, failure: AtomicU16::new(0), requests: AtomicU64::new(0) });
        let router = Router::new().fallback(handle).with_state(Arc::clone(&shared));
        let (stop, stopped) = oneshot::channel();
        // With one thread, each request is atomic.
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let serve = async move {
            let listener = tokio::net::TcpListener::from_std(listener)?;
            axum::serve(listener, router)
                .with_graceful_shutdown(async { stopped.await.unwrap_or_default() })
                .await
        };
        #[allow(clippy::disallowed_methods, reason = "the service has a thread of its own")]
        std::thread::spawn(move || runtime.block_on(serve));
        Ok(Self { address, shared, _stop: stop })
    }

    /// Returns the folder of a bucket.
    pub(super) fn folder(&self, name: &str) -> PathBuf {
        self.shared.root.join(name)
    }

    pub(super) fn fail_with(&self, status: Option<u16>) {
        self.shared.failure.store(status.unwrap_or(0), Ordering::Relaxed);
    }

    /// Returns the number of requests so far.
    pub(super) fn requests(&self) -> u64 {
        self.shared.requests.load(Ordering::Relaxed)
    }
}

/// Returns the paths of all files below `folder`, relative to it. A folder that does not exist has none.
pub(super) fn objects_in(folder: &Path) -> BTreeSet<String> {
    let mut objects = BTreeSet::new();
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            objects.extend(objects_in(&entry.path()).iter().map(|rest| format!("{name}/{rest}")));
        } else {
            objects.insert(name);
        }
    }
    objects
}

async fn handle(
    State(shared): State<Arc<Shared>>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    body: Bytes,
) -> impl IntoResponse {
    shared.requests.fetch_add(1, Ordering::Relaxed);
    let (status, body) = match StatusCode::from_u16(shared.failure.load(Ordering::Relaxed)) {
        Ok(status) => error(status, "Refused"),
        Err(_) => answer(&shared.root, &method, &uri, &headers, &body)
            .unwrap_or_else(|_| error(StatusCode::INTERNAL_SERVER_ERROR, "InternalError")),
    };
    (status, [(header::ETAG, "\"0\""), (header::LAST_MODIFIED, "Thu, 01 Jan 1970 00:00:00 GMT")], body)
}

fn answer(root: &Path, method: &Method, uri: &Uri, headers: &HeaderMap, body: &[u8]) -> Result<Answer> {
    let path = uri.path().trim_matches('/');
    let (bucket, key) = path.split_once('/').unwrap_or((path, ""));
    let folder = root.join(bucket);
    let object = root.join(path);
    Ok(match *method {
        _ if path.contains("..") || !folder.is_dir() => error(StatusCode::NOT_FOUND, "NoSuchBucket"),
        Method::GET if key.is_empty() => {
            (StatusCode::OK, listing(&folder, uri.query().unwrap_or_default())?.into())
        }
        Method::GET | Method::HEAD if object.is_file() => (StatusCode::OK, fs::read(object)?),
        Method::GET | Method::HEAD => error(StatusCode::NOT_FOUND, "NoSuchKey"),
        Method::PUT if headers.contains_key(header::IF_NONE_MATCH) && object.exists() => {
            error(StatusCode::PRECONDITION_FAILED, "PreconditionFailed")
        }
        Method::PUT => {
            fs::create_dir_all(object.parent().unwrap_or(&folder))?;
            fs::write(object, body)?;
            (StatusCode::OK, Vec::new())
        }
        Method::DELETE => {
            if object.exists() {
                fs::remove_file(object)?;
            }
            (StatusCode::NO_CONTENT, Vec::new())
        }
        _ => error(StatusCode::NOT_IMPLEMENTED, "NotImplemented"),
    })
}

fn listing(folder: &Path, query: &str) -> Result<String> {
    let prefix =
        form_urlencoded::parse(query.as_bytes()).find(|(name, _)| name == "prefix").unwrap_or_default().1;
    let mut xml = "<ListBucketResult>".to_owned();
    for key in objects_in(folder).iter().filter(|key| key.starts_with(&*prefix)) {
        let size = fs::metadata(folder.join(key))?.len();
        xml += &format!(
            "<Contents><Key>{key}</Key><LastModified>1970-01-01T00:00:00Z</LastModified><Size>{size}</Size></Contents>"
        );
    }
    Ok(xml + "</ListBucketResult>")
}

fn error(status: StatusCode, code: &str) -> Answer {
    (status, format!("<Error><Code>{code}</Code></Error>").into())
}
