//! The organisation's machines, database server and buckets.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Result;
use iris_server_files::write_private;
use iris_testkit::postgres::PostgresServer;
use rcgen::{BasicConstraints, CertificateParams, DnType, IsCa, Issuer, KeyPair};

use super::bucket::Buckets;
use super::clock::Clock;
use super::plan::{Engine, Setup, Store};
use super::server::{MASTER_KEY, Server, TOKEN_SECRET};

/// Sections that all servers have. Few vnodes make a start quick, and the limits allow for devices that come and go.
const SECTIONS: &str = "
[tls]
certificate_file = '../server.pem'
key_file = '../server.key'
[notifications]
enabled = false
[worker]
vnodes = 4
[limits]
connections_per_minute = 1000
logins_per_minute = 1000
messages_burst = 1000
";

/// The maker of servers. Each gets a folder, and if it needs one, a database.
pub(super) struct Site {
    directory: PathBuf,
    /// The binary that new servers get.
    pub(super) program: PathBuf,
    /// The clock of all servers.
    pub(super) clock: Clock,
    pub(super) buckets: Buckets,
    /// Number of the bucket that new servers get.
    bucket: usize,
    database: Option<PostgresServer>,
    servers: usize,
}

impl Site {
    pub(super) fn new(directory: &Path, program: &Path) -> Result<Self> {
        write_certificates(directory)?;
        write_private(&directory.join("s3.secret"), b"the bucket checks no signature")?;
        Ok(Self {
            directory: directory.to_owned(),
            program: program.to_owned(),
            clock: Clock::new(directory, "servers")?,
            buckets: Buckets::start(directory.join("buckets"))?,
            bucket: 0,
            database: None,
            servers: 0,
        })
    }

    /// Returns a server with new secrets.
    pub(super) fn first_server(&mut self, setup: Setup) -> Result<Server> {
        let server = self.server(setup)?;
        server.renew_secret(MASTER_KEY)?;
        server.renew_secret(TOKEN_SECRET)?;
        Ok(server)
    }

    /// Returns a server without data, on a new machine, with the secrets of `model`. It shares the present bucket.
    pub(super) fn server_like(&mut self, model: &Server, setup: Setup) -> Result<Server> {
        let server = self.server(setup)?;
        for name in [MASTER_KEY, TOKEN_SECRET] {
            fs::copy(model.file(name), server.file(name))?;
        }
        Ok(server)
    }

    /// Gives later servers an empty bucket.
    pub(super) fn change_bucket(&mut self) {
        self.bucket += 1;
    }

    fn server(&mut self, setup: Setup) -> Result<Server> {
        self.servers += 1;
        let directory = self.directory.join(format!("server-{}", self.servers));
        fs::create_dir_all(directory.join("state"))?;
        let mut sections = SECTIONS.to_owned();
        if setup.engine == Engine::Postgres {
            sections += &self.new_database();
        }
        let (section, store) = self.file_store(&directory, setup)?;
        Server::new(directory, setup, store, &(sections + &section), self.program.clone(), self.clock.clone())
    }

    /// Prepares the file store of the server in `directory`. Returns its section of the configuration, and its folder.
    pub(super) fn file_store(&self, directory: &Path, setup: Setup) -> Result<(String, PathBuf)> {
        let (section, folder) = match (setup.store, setup.engine) {
            (Store::Directory, Engine::Files) => {
                return Ok((String::new(), directory.join("state/data/files")));
            }
            (Store::Directory, Engine::Postgres) => {
                ("[files]\ndirectory = 'files'\n".to_owned(), directory.join("files"))
            }
            (Store::Bucket, _) => {
                let bucket = format!("bucket-{}", self.bucket);
                let section = format!(
                    "[files.s3]\nendpoint = 'http://{}'\nbucket = '{bucket}'\naccess_key_id = 'iris'\nsecret_key_file = '../s3.secret'\n",
                    self.buckets.address
                );
                (section, self.buckets.folder(&bucket))
            }
        };
        fs::create_dir_all(&folder)?;
        Ok((section, folder))
    }

    /// Creates an empty database, and returns its section of the configuration.
    fn new_database(&mut self) -> String {
        // A server refuses a database with another time. Each step of the clock would start a vacuum of all databases.
        let start = || PostgresServer::with_environment("autovacuum = off", self.clock.environment());
        let database = self.database.get_or_insert_with(start);
        let name = format!("iris_{}", self.servers);
        database.query(&format!("CREATE DATABASE {name}"));
        format!(
            "[storage.postgres]\nservers = ['{}']\ndatabase = '{name}'\nuser = 'postgres'\nsingle_database = true\n",
            database.socket().display()
        )
    }
}

/// Writes an authority, and a certificate that is valid by every clock of a run.
fn write_certificates(directory: &Path) -> Result<()> {
    let mut authority = CertificateParams::default();
    authority.distinguished_name.push(DnType::CommonName, "authority of the test");
    authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    let authority_key = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256)?;
    let root = authority.self_signed(&authority_key)?.pem();
    let key = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256)?;
    let issuer = Issuer::new(authority, authority_key);
    let certificate = CertificateParams::new(["localhost".to_owned()])?.signed_by(&key, &issuer)?;
    fs::write(directory.join("server.pem"), certificate.pem() + &root)?;
    fs::write(directory.join("ca.pem"), root)?;
    write_private(&directory.join("server.key"), key.serialize_pem().as_bytes())
}
