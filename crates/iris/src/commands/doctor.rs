//! `iris doctor`: checks the machine, the configuration and the data, and prints advice.

use anyhow::{Result, bail};
use clap::Args;
use iris_server::config::Config;
use iris_server::doctor::finding::Verdict;
use iris_server::doctor::{Examination, examine, examine_providers};
use iris_server_files::{DevFiles, Ready};

use super::dev::arguments::Dev;
use super::dev::configuration::default_configuration;
use super::selection::ServerSelection;
use super::waiting::print_waiting;

#[derive(Debug, Args)]
pub(crate) struct Doctor {
    /// Read and check all data. The server must be stopped
    #[arg(long)]
    pub(crate) verify: bool,
    /// Check only the providers of single sign-on, by requests to them
    #[arg(long, conflicts_with = "verify")]
    pub(crate) provider: bool,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

pub(crate) fn run(arguments: &Doctor) -> Result<()> {
    let examination = examination(arguments)?;
    let findings = if arguments.provider {
        examine_providers(&examination.config)?
    } else {
        examine(&examination, print_waiting)?
    };
    for finding in &findings {
        iris_stdio::print(format_args!("{finding}\n"))?;
    }
    let bad = findings.iter().filter(|finding| finding.verdict == Verdict::Bad).count();
    if bad > 0 {
        bail!("{bad} of {} findings need attention", findings.len());
    }
    Ok(())
}

fn examination(Doctor { verify, server, .. }: &Doctor) -> Result<Examination> {
    let (config, development) = match &server.config {
        Some(file) => (Config::read(file)?, None),
        None => {
            let files = DevFiles::new(&server.dir)?;
            let [listen, https, http] = Ready::read(&files.ready()).map_or(Dev::DEFAULT_ADDRESSES, |ready| {
                [ready.address, ready.web_https_address, ready.web_address]
            });
            (default_configuration(&files, listen, https), Some(http))
        }
    };
    Ok(Examination { config, development, arguments: server.as_arguments(), verify: *verify })
}
