//! `iris setup --cluster` and `--join`: the steps on the machines of a cluster, and what they print.

use std::io::{BufRead as _, IsTerminal as _, Read as _};
use std::net::IpAddr;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use iris_server::config::Config;
use iris_server::enrolment::token::JoinToken;
use iris_server::setup::cluster::NewCluster;
use iris_server::setup::database_url::DatabaseUrl;
use iris_server::setup::first_joins::{Goal, Step};
use iris_server::setup::join::{self, Joined};
use iris_server::setup::{moving, patroni, service};
use iris_stdio::print_line;
use iris_types::limits::KEY_FILE_BYTES_MAX;
use iris_types::pasted;

use super::move_step::MoveStep;
use super::{Setup, is_service};

/// Writes the files of the first machine, lets the others join, and returns its configuration. If it is a service, the
/// database works by then.
pub(super) fn begin(arguments: &Setup, name: &str, file: &Path) -> Result<Config> {
    let database = arguments.database.as_deref().map(str::parse::<DatabaseUrl>).transpose()?;
    if database.is_none() && is_service(file) {
        service::check_database_installed()?;
    }
    let cluster = NewCluster {
        name,
        source: arguments.certificate_source(),
        machines: &arguments.cluster,
        database: database.map(|url| url.or_password(std::env::var("PGPASSWORD").ok())),
        certificate_lifetime: arguments.node_certificate_lifetime,
    };
    if moving::is_single_server(file) {
        return super::moving::run(arguments, &cluster, file);
    }
    ensure!(
        arguments.files.is_none() || file.exists(),
        "--files is for the move of a single server, and this machine has none\n  add the section [files] after the setup"
    );
    let (config, joins) = cluster.write(file)?;
    super::print_files(file);
    super::print_name(name);
    start_database(file)?;
    match joins {
        Some(joins) => {
            joins.answer(if is_service(file) { Goal::Running } else { Goal::Joined }, print_step)?
        }
        None => {
            print_line!("ok       joins        the core runs; further machines need `iris admin node token`")
        }
    }
    wait_for_database(&config, file)?;
    Ok(config)
}

/// Makes this machine a node of the cluster that has made `token`.
pub(super) fn join(token: &str, address: Option<IpAddr>, file: &Path) -> Result<()> {
    let token: JoinToken = if token == "-" { read_token()? } else { token.parse()? };
    if (token.has_database || patroni::is_configured(file)) && is_service(file) {
        service::check_database_installed()?;
    }
    let (config, joined) = join::write(&token, address, file)?;
    let node = config.cluster.as_ref().map_or("", |cluster| &cluster.node);
    let note = if joined == Joined::Before { " already, so the token was not needed" } else { "" };
    print_line!("ok       joined       this machine is {node}{note}");
    super::print_files(file);
    if token.is_for_move {
        super::moving::check_places(MoveStep::Confirm, &config, file)?;
    }
    start_database(file)?;
    if !is_service(file) {
        print_line!("to do    start        iris serve --config {}", file.display());
    } else if token.has_database || token.is_for_move {
        // A new database starts, and moved data come, only when all machines have joined. This may be the second.
        service::start_in_background()?;
        print_line!(
            "ok       services     started now and after every boot; the first machine says when the cluster runs"
        );
    } else {
        wait_for_database(&config, file)?;
        service::start_node()?;
        print_line!("ok       running      now and after every boot");
    }
    Ok(())
}

/// Reads a token from standard input: one line of a terminal, or all of a file or pipe.
fn read_token() -> Result<JoinToken> {
    const CANNOT: &str = "cannot read the token from standard input";
    let is_terminal = std::io::stdin().is_terminal();
    let mut input = std::io::stdin().lock().take(KEY_FILE_BYTES_MAX as u64 + 1);
    let mut bytes = Vec::new();
    if is_terminal {
        print_line!("Paste the token, and press Enter:");
        input.read_until(b'\n', &mut bytes).context(CANNOT)?;
    } else {
        input.read_to_end(&mut bytes).context(CANNOT)?;
    }
    let word = pasted::word(&bytes).context(CANNOT)?;
    word.parse()
}

pub(super) fn start_database(file: &Path) -> Result<()> {
    if patroni::is_configured(file) && is_service(file) {
        service::start_database()?;
    } else if patroni::is_configured(file) {
        let directory = patroni::directory(file);
        let directory = directory.display();
        print_line!(
            "to do    start        etcd --config-file {directory}/etcd.yml; patroni {directory}/patroni.yml"
        );
    }
    Ok(())
}

pub(super) fn wait_for_database(config: &Config, file: &Path) -> Result<()> {
    if config.storage.postgres.is_some() && is_service(file) {
        service::wait_for_database(config, patroni::is_configured(file))?;
        print_line!("ok       database     it takes commits");
    }
    Ok(())
}

pub(super) fn print_step(step: Step<'_>) {
    match step {
        Step::Waiting { token, machines } => {
            let machines: Vec<String> = machines.iter().map(IpAddr::to_string).collect();
            print_line!(
                "\nLeave this command running. Within an hour, run this as root on {}:\n\n    iris setup --join {token}\n",
                machines.join(" and on ")
            );
        }
        Step::Joined { node } => print_line!("ok       joined       {node} has its files"),
        Step::Prepared { node } => print_line!("ok       joined       {node} reaches the backups and files"),
        Step::Running { node } => print_line!("ok       joined       {node} runs"),
    }
}
