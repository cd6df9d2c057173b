//! The arguments of `iris dev`.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::PathBuf;

use clap::Args;

#[derive(Debug, Args)]
pub(crate) struct Dev {
    /// Directory for all files of the server
    #[arg(long, default_value = "iris-dev")]
    pub(crate) dir: PathBuf,
    /// Address for clients. Port 0 takes a free one
    #[arg(long, default_value_t = Dev::DEFAULT_ADDRESSES[0])]
    pub(crate) listen: SocketAddr,
    /// Address for browsers over HTTPS [default: 127.0.0.1:7444, or a free port if --listen is not the default]
    #[arg(long)]
    pub(crate) web_listen: Option<SocketAddr>,
    /// Port for browsers on this machine over plain HTTP [default: 7445, or a free port if --listen is not the default]
    #[arg(long)]
    pub(crate) http_port: Option<u16>,
    /// Port of the gateway for back-ends on this machine. If it is taken, a free one is used [default: 7446, or a free port if --listen is not the default]
    #[arg(long)]
    pub(crate) gateway_port: Option<u16>,
    /// Run a cluster of this many cores on three PostgreSQL servers, all on this machine
    #[arg(long, value_name = "CORES", value_parser = clap::value_parser!(u8).range(1..=9))]
    pub(crate) cluster: Option<u8>,
    /// Run this many regions on this machine: eu, us, asia, africa, oceania. Commands on standard input cut and heal them
    #[arg(long, conflicts_with = "cluster", value_parser = clap::value_parser!(u8).range(2..=5))]
    pub(crate) regions: Option<u8>,
    /// Run this many edges for the one core. The first is this process, and each further one has a port of its own
    #[arg(long, conflicts_with_all = ["cluster", "regions"], value_parser = clap::value_parser!(u8).range(1..=32))]
    pub(crate) edges: Option<u8>,
    /// Delay in each direction between two regions, like eu-us=90ms
    #[arg(long, requires = "regions")]
    pub(crate) delay: Vec<String>,
    /// TOML file with values that replace defaults of [server], [storage], [limits] and [worker]
    #[arg(long, hide = true)]
    pub(crate) overrides: Option<PathBuf>,
    /// Make no accounts at the first start, and run no gateway, so that a benchmark or test begins with empty data
    #[arg(long, hide = true)]
    pub(crate) no_accounts: bool,
}

/// Returns a loopback address with this port.
const fn here(port: u16) -> SocketAddr {
    SocketAddr::new(IpAddr::V4(Ipv4Addr::LOCALHOST), port)
}

impl Dev {
    /// Default addresses: for clients that are not browsers, for browsers over HTTPS, and for browsers over plain HTTP.
    pub(crate) const DEFAULT_ADDRESSES: [SocketAddr; 3] = [here(7_443), here(7_444), here(7_445)];

    pub(crate) fn web_listen(&self) -> SocketAddr {
        let [_, https, _] = self.default_addresses();
        self.web_listen.unwrap_or(https)
    }

    pub(crate) fn http_port(&self) -> u16 {
        let [.., http] = self.default_addresses();
        self.http_port.unwrap_or(http.port())
    }

    pub(crate) fn gateway_port(&self) -> u16 {
        let [listen, ..] = Self::DEFAULT_ADDRESSES;
        let usual = if self.listen == listen { iris_gateway::Config::DEFAULT_ADDRESS.port() } else { 0 };
        self.gateway_port.unwrap_or(usual)
    }

    /// Returns the default addresses. If `--listen` has another value, free ports are used for browsers, so that two
    /// servers on one machine do not collide.
    fn default_addresses(&self) -> [SocketAddr; 3] {
        let [listen, ..] = Self::DEFAULT_ADDRESSES;
        if self.listen == listen { Self::DEFAULT_ADDRESSES } else { [self.listen, here(0), here(0)] }
    }
}
