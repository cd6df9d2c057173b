//! A real S3 service on this machine. `cargo xtask test` installs it.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::time::{Duration, Instant};

use iris_testkit::port::ReservedPort;
use rcgen::{CertificateParams, KeyPair};
use serde_json::json;

use crate::support::{PATIENCE, run, write_private};

const SERVICES: [&str; 4] = ["master", "volume", "filer", "s3"];
const CERTIFICATE: &str = "s3.pem";
const LOG: &str = "log";
const KEY_ID: &str = "iris";
pub(super) const SECRET: &str = "secret-of-the-test";

/// A process that runs SeaweedFS. It is killed when this value is dropped.
pub(super) struct SeaweedFs {
    directory: PathBuf,
    /// For each of [`SERVICES`], its ports for HTTP and gRPC.
    ports: [[ReservedPort; 2]; 4],
    child: Option<Child>,
}

impl SeaweedFs {
    /// Starts the service, without a bucket, in a new folder below `folder`.
    pub(super) fn start(folder: &Path) -> Self {
        let directory = folder.join("seaweedfs");
        std::fs::create_dir(&directory).unwrap();
        let identity = json!({
            "name": KEY_ID,
            "credentials": [{"accessKey": KEY_ID, "secretKey": SECRET}],
            "actions": ["Admin", "Read", "Write", "List"],
        });
        std::fs::write(directory.join("s3.json"), json!({"identities": [identity]}).to_string()).unwrap();
        let key = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap();
        let params = CertificateParams::new(vec!["127.0.0.1".to_owned()]).unwrap();
        std::fs::write(directory.join(CERTIFICATE), params.self_signed(&key).unwrap().pem()).unwrap();
        write_private(&directory.join("s3.key"), key.serialize_pem().as_bytes());
        let ports = SERVICES.map(|_| [ReservedPort::any(), ReservedPort::any()]);
        let mut service = Self { directory, ports, child: None };
        write_private(&service.secret_file(), format!("{SECRET}\n").as_bytes());
        service.spawn();
        service
    }

    /// Starts the service again, and waits until it can write to `bucket`.
    pub(super) fn restart(&mut self, bucket: &str) {
        self.spawn();
        self.wait_until_writable(bucket);
    }

    fn spawn(&mut self) {
        let mut command = Command::new("weed");
        command.current_dir(&self.directory).args([
            "server",
            "-dir=.",
            "-ip=127.0.0.1",
            "-ip.bind=127.0.0.1",
        ]);
        command.args(["-master.telemetry=false", "-master.peers=none", "-master.volumeSizeLimitMB=256"]);
        command.args(["-volume.max=64", "-volume.minFreeSpace=0", "-filer", "-filer.localSocket=filer.sock"]);
        command.args(["-s3", "-s3.config=s3.json", "-s3.localSocket=s3.sock", "-s3.port.iceberg=0"]);
        command.args([&format!("-s3.cert.file={CERTIFICATE}"), "-s3.key.file=s3.key"]);
        for (service, ports) in SERVICES.iter().zip(&self.ports) {
            let [http, grpc] = ports.each_ref().map(|port| port.address.port());
            command.args([format!("-{service}.port={http}"), format!("-{service}.port.grpc={grpc}")]);
        }
        command.stderr(File::create(self.directory.join(LOG)).unwrap());
        self.child = Some(command.spawn().expect("`weed` is on the PATH: see CONTRIBUTING.md"));
        self.repeat_until_done("GET", "", &[]);
    }

    /// Writes and deletes an object. The service answers requests for lists before it has a volume to write to.
    fn wait_until_writable(&self, bucket: &str) {
        let probe = format!("{bucket}/probe");
        self.repeat_until_done("PUT", &probe, &["--upload-file", CERTIFICATE]);
        self.request("DELETE", &probe, &[]).unwrap();
    }

    fn repeat_until_done(&self, method: &str, path: &str, options: &[&str]) {
        let deadline = Instant::now() + 2 * PATIENCE;
        while self.request(method, path, options).is_none() {
            assert!(
                Instant::now() < deadline,
                "{}",
                std::fs::read_to_string(self.directory.join(LOG)).unwrap()
            );
            std::thread::sleep(Duration::from_millis(250)); // poll: it does not tell when it is ready
        }
    }

    pub(super) fn kill(&mut self) {
        if let Some(mut child) = self.child.take() {
            let _ = child.kill();
            let _ = child.wait();
        }
        // No option moves these sockets to another place.
        for (service, [_, grpc]) in SERVICES.iter().zip(&self.ports) {
            let grpc = grpc.address.port();
            let _ = std::fs::remove_file(format!("/tmp/seaweedfs-{service}-grpc-{grpc}.sock"));
        }
    }

    pub(super) fn secret_file(&self) -> PathBuf {
        self.directory.join("s3.secret")
    }

    /// Creates a bucket, and returns the configuration for it.
    pub(super) fn new_bucket(&self, bucket: &str) -> String {
        self.request("PUT", bucket, &[]).unwrap();
        self.wait_until_writable(bucket);
        self.section(bucket)
    }

    pub(super) fn section(&self, bucket: &str) -> String {
        let endpoint = self.endpoint();
        let secret = self.secret_file().display().to_string();
        let certificate = self.directory.join(CERTIFICATE).display().to_string();
        format!(
            "[files.s3]\nendpoint = '{endpoint}'\nbucket = '{bucket}'\naccess_key_id = '{KEY_ID}'\n\
             secret_key_file = '{secret}'\nca_file = '{certificate}'\n"
        )
    }

    /// Returns the listing of a bucket, which is XML.
    pub(super) fn objects(&self, bucket: &str) -> String {
        self.request("GET", bucket, &[]).unwrap()
    }

    /// Gives the object `BUCKET/KEY` other bytes.
    pub(super) fn damage(&self, object: &str) {
        self.request("PUT", object, &["--upload-file", CERTIFICATE]).unwrap();
    }

    fn endpoint(&self) -> String {
        format!("https://127.0.0.1:{}", self.ports[3][0].address.port())
    }

    /// Returns the body of the response, `None` if the request has failed. `options` are for curl.
    fn request(&self, method: &str, path: &str, options: &[&str]) -> Option<String> {
        let mut curl = Command::new("curl");
        curl.args(["--silent", "--fail", "--max-time", "30", "--noproxy", "*", "--request", method]);
        curl.args(["--aws-sigv4", "aws:amz:us-east-1:s3", "--user", &format!("{KEY_ID}:{SECRET}")]);
        curl.current_dir(&self.directory).args(options);
        curl.arg("--cacert").arg(self.directory.join(CERTIFICATE));
        let (code, body, _) = run(curl.arg(format!("{}/{path}", self.endpoint())));
        (code == Some(0)).then_some(body)
    }
}

impl Drop for SeaweedFs {
    fn drop(&mut self) {
        self.kill();
    }
}
