//! A provider of OpenID Connect on loopback that gives any answer which a test wants. Each refresh token works once.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use aws_lc_rs::digest::{SHA256, digest};
use base64::Engine as _;
use base64::prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD};
use iris_types::Timestamp;
use rustls::{ServerConfig, ServerConnection, StreamOwned};
use rustls_pki_types::pem::PemObject as _;
use rustls_pki_types::{CertificateDer, PrivateKeyDer};
use serde_json::{Value, json};

use super::signer::Signer;
use crate::support::configured::Configured;

pub(super) const CLIENT_SECRET: &str = "secret-of-the-test-client";

type Fields = BTreeMap<String, String>;

#[derive(Clone)]
pub(super) struct Provider {
    pub(super) issuer: String,
    pub(super) signer: Arc<Signer>,
    state: Arc<Mutex<State>>,
}

/// The provider's records, and the switches of its behaviour.
#[derive(Default)]
pub(super) struct State {
    /// The published keys.
    pub(super) keys: Vec<Value>,
    pub(super) key_requests: usize,
    /// Number of the refresh tokens that were sent, also of wrong ones.
    pub(super) refreshes: usize,
    pub(super) ahead_s: u64,
    pub(super) is_down: bool,
    pub(super) gives_no_refresh_token: bool,
    pub(super) deleted: BTreeSet<String>,
    /// The error code for a refused grant, instead of `invalid_grant`.
    pub(super) refusal: Option<&'static str>,
    /// The present claims of each subject. Only userinfo has them.
    pub(super) people: BTreeMap<String, Value>,
    /// For each unused code: the parameters of its request, the subject and the ID token.
    codes: BTreeMap<String, (Fields, String, String)>,
    /// The subject of each unused refresh token.
    refresh_tokens: BTreeMap<String, String>,
    issued: usize,
}

impl Provider {
    /// Starts a provider that borrows the certificate of `secrets`. It ends with the test's process.
    pub(super) fn start(secrets: &Configured) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let signer = Arc::new(Signer::ecdsa("first"));
        let provider = Self {
            issuer: format!("https://{}", listener.local_addr().unwrap()),
            state: Arc::new(Mutex::new(State { keys: vec![signer.public()], ..State::default() })),
            signer,
        };
        let certificate = CertificateDer::from_pem_file(secrets.file("server.pem")).unwrap();
        let key = PrivateKeyDer::from_pem_file(secrets.file("server.key")).unwrap();
        let builder = crate::support::tls::server().with_no_client_auth();
        let tls = Arc::new(builder.with_single_cert(vec![certificate], key).unwrap());
        let serving = provider.clone();
        std::thread::spawn(move || {
            for socket in listener.incoming() {
                // A server that is killed leaves its request unfinished.
                drop(serving.serve(&tls, socket.unwrap()));
            }
        });
        provider
    }

    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }

    /// Lets `person` authenticate at `url`, and returns the query for the callback. `sign` makes the ID token from its claims.
    pub(super) fn authorize(&self, url: &str, person: &Value, sign: impl FnOnce(Value) -> String) -> Fields {
        let asked = fields(url.strip_prefix(&format!("{}/authorize?tenant=one&", self.issuer)).unwrap());
        assert_eq!([&asked["response_type"], &asked["code_challenge_method"]], ["code", "S256"]);
        let subject = person["sub"].as_str().unwrap().to_owned();
        let mut state = self.state();
        let mut claims = self.claims(&state, &subject);
        claims["nonce"] = asked["nonce"].as_str().into();
        claims["auth_time"] = claims["iat"].clone();
        state.issued += 1;
        let code = format!("code/{}+", state.issued);
        let answer = [("code", &code), ("state", &asked["state"]), ("iss", &self.issuer)];
        let mut answer = Fields::from(answer.map(|(name, value)| (name.to_owned(), value.clone())));
        answer.extend(fields(asked["redirect_uri"].split_once('?').map_or("", |(_, query)| query)));
        state.people.insert(subject.clone(), person.clone());
        state.codes.insert(code, (asked, subject, sign(claims)));
        answer
    }

    fn claims(&self, state: &State, subject: &str) -> Value {
        let now = state.now().as_secs();
        json!({"iss": self.issuer, "aud": "iris", "sub": subject, "iat": now, "exp": now + 600})
    }

    fn serve(&self, tls: &Arc<ServerConfig>, socket: TcpStream) -> io::Result<()> {
        socket.set_nodelay(true)?;
        let mut stream = StreamOwned::new(ServerConnection::new(Arc::clone(tls)).unwrap(), socket);
        let mut reader = BufReader::new(&mut stream);
        let lines = (&mut reader).lines().take_while(|line| !line.as_ref().is_ok_and(String::is_empty));
        let head = lines.collect::<io::Result<Vec<String>>>()?;
        let header = |name: &str| head.iter().find_map(|line| line.strip_prefix(name)).unwrap_or_default();
        let mut body = String::new();
        reader.take(header("content-length: ").parse().unwrap_or(0)).read_to_string(&mut body)?;
        let path = head.first().and_then(|line| line.split(' ').nth(1)).unwrap_or_default();
        let mut state = self.state();
        let (status, answer) = self.answer(&mut state, path, header("authorization: "), &fields(&body));
        let date = iris_server_files::date(Timestamp(state.now().as_secs() * 1_000));
        drop(state);
        let answer = answer.to_string();
        let length = answer.len();
        stream.write_all(
            format!("HTTP/1.1 {status} -\r\nDate: {date}\r\nContent-Length: {length}\r\n\r\n{answer}")
                .as_bytes(),
        )?;
        stream.flush()
    }

    fn answer(&self, state: &mut State, path: &str, authorization: &str, form: &Fields) -> (u16, Value) {
        let client = format!("Basic {}", BASE64_STANDARD.encode(format!("iris:{CLIENT_SECRET}")));
        match path {
            _ if state.is_down => (503, json!({"error": "invalid_grant"})),
            "/.well-known/openid-configuration" => (200, self.metadata(state)),
            "/keys" => {
                state.key_requests += 1;
                (200, json!({"keys": state.keys}))
            }
            "/userinfo" => (200, state.people[authorization.strip_prefix("Bearer ").unwrap()].clone()),
            "/token" if authorization != client => (401, json!({"error": "invalid_client"})),
            "/token" => match self.redeem(state, form) {
                Some(tokens) => (200, tokens),
                None => (400, json!({"error": state.refusal.unwrap_or("invalid_grant")})),
            },
            _ => (404, Value::Null),
        }
    }

    fn metadata(&self, state: &State) -> Value {
        let issuer = &self.issuer;
        let offline = if state.gives_no_refresh_token { "email" } else { "offline_access" };
        json!({
            "issuer": issuer,
            "authorization_endpoint": format!("{issuer}/authorize?tenant=one"),
            "token_endpoint": format!("{issuer}/token"),
            "userinfo_endpoint": format!("{issuer}/userinfo"),
            "jwks_uri": format!("{issuer}/keys"),
            "scopes_supported": ["openid", "profile", offline],
            "authorization_response_iss_parameter_supported": true,
        })
    }

    fn redeem(&self, state: &mut State, form: &Fields) -> Option<Value> {
        let (subject, id_token) = if form["grant_type"] == "refresh_token" {
            state.refreshes += 1;
            let subject = state.refresh_tokens.remove(&form["refresh_token"])?;
            let id_token = self.signer.sign("ES256", &self.claims(state, &subject));
            (subject, id_token)
        } else {
            let (asked, subject, id_token) = state.codes.remove(&form["code"])?;
            let challenge = BASE64_URL_SAFE_NO_PAD.encode(digest(&SHA256, form["code_verifier"].as_bytes()));
            let fits = challenge == asked["code_challenge"] && form["redirect_uri"] == asked["redirect_uri"];
            fits.then_some((subject, id_token))?
        };
        if state.deleted.contains(&subject) {
            return None;
        }
        let mut tokens = json!({"token_type": "Bearer", "access_token": subject, "id_token": id_token});
        if !state.gives_no_refresh_token {
            state.issued += 1;
            let token = format!("refresh-token-{}", state.issued);
            tokens["refresh_token"] = token.as_str().into();
            state.refresh_tokens.insert(token, subject);
        }
        Some(tokens)
    }
}

impl State {
    fn now(&self) -> Duration {
        SystemTime::now().duration_since(UNIX_EPOCH).unwrap() + Duration::from_secs(self.ahead_s)
    }
}

pub(super) fn fields(query: &str) -> BTreeMap<String, String> {
    form_urlencoded::parse(query.as_bytes()).into_owned().collect()
}
