//! The core's side of `iris upgrade`: asks all cores of all regions, and tells them to finish the upgrade.

use std::sync::Arc;

use anyhow::{Context, Result, anyhow, bail};
use futures_util::future::join_all;

use super::gate::Gate;
use super::question::{Answer, Description, Process, Question};
use super::report::{Absent, Findings, Report};
use crate::config::Config;

/// All regions as one core can ask them.
pub(crate) struct Deployment {
    gate: Arc<Gate>,
    regions: Vec<Region>,
}

/// One region, or a whole deployment without regions.
struct Region {
    /// Name of the region. Empty without regions.
    name: String,
    cluster: Option<[u8; 8]>,
    /// Addresses of cores in the configuration. Some may be those of standby cores, which do not listen.
    cores: Vec<String>,
    is_own: bool,
}

/// A core that has replied.
enum Reached {
    Described(Description),
    /// The core takes no questions.
    Old(Process),
}

impl Deployment {
    pub(crate) fn new(config: &Config, gate: Arc<Gate>) -> Self {
        let mut regions = Vec::new();
        for (cells, region) in config.all_cells() {
            regions.push(Region {
                name: region.name.clone(),
                cluster: Some(config.id_of_cell(cells.own()).0),
                cores: region.cores.clone(),
                is_own: cells == config.cells(),
            });
        }
        if regions.is_empty() {
            regions.push(Region {
                name: String::new(),
                cluster: gate.cluster(),
                cores: Vec::new(),
                is_own: true,
            });
        }
        Self { gate, regions }
    }

    /// Finds all nodes, and the format of each region.
    pub(crate) async fn survey(&self) -> Result<Report> {
        let regions = join_all(self.regions.iter().map(|region| self.survey_region(region))).await;
        Ok(Report { regions: regions.into_iter().collect::<Result<_>>()? })
    }

    /// Tells all cores of `report` to finish the upgrade. The report must have no obstacles. Returns a text for the
    /// operator.
    ///
    /// # Errors
    /// No core of some region has confirmed. Other regions may have the new format.
    pub(crate) async fn finish(&self, report: &Report) -> Result<String> {
        let format = report.newest();
        let regions = self.regions.iter().zip(&report.regions);
        let results =
            join_all(regions.map(|(region, found)| self.finish_region(region, found, format))).await;
        let failures: Vec<String> = results.into_iter().filter_map(Result::err).flatten().collect();
        if !failures.is_empty() {
            bail!(
                "the upgrade may be finished only in part: take no node back, and run this command again\n  {}",
                failures.join("\n  ")
            );
        }
        Ok(format!(
            "The upgrade is finished: the data have format {format}, and earlier versions are refused."
        ))
    }

    /// Returns the names of the running cores that share this core's data, and do not confirm that they have the master
    /// key with this fingerprint.
    pub(crate) async fn cores_without_master_key(&self, fingerprint: &[u8]) -> Result<Vec<String>> {
        let own = self.regions.iter().find(|region| region.is_own).context("this core is in no region")?;
        let Findings { described, old, absent, .. } = self.survey_region(own).await?;
        let differing = described.into_iter().filter(|one| one.master_key.as_deref() != Some(fingerprint));
        let answered = differing.map(|one| one.core).chain(old).map(|core| core.name);
        Ok(answered.chain(absent.into_iter().filter(|one| one.is_alive).map(|one| one.name)).collect())
    }

    /// Asks this core and the configured ones, and then the other members that these name.
    async fn survey_region(&self, region: &Region) -> Result<Findings> {
        let question = Question { cluster: region.cluster, finish: None };
        let mut found = Findings { name: region.name.clone(), ..Findings::default() };
        let own = async { if region.is_own { Some(self.ask_own(&question).await) } else { None } };
        let configured = join_all(region.cores.iter().map(|address| self.ask(address, &question)));
        let (own, replies) = tokio::join!(own, configured);
        found.described.extend(own.transpose().context("this core cannot answer")?);
        let mut silent = Vec::new();
        for (address, reply) in region.cores.iter().zip(replies) {
            match reply {
                Ok(reached) => add(&mut found, reached),
                Err(error) => silent.push((address, error)),
            }
        }
        let members = found.members_not_reached();
        let replies = join_all(members.iter().map(|member| self.ask(&member.address, &question))).await;
        for (member, reply) in members.iter().zip(replies) {
            let reason = match reply {
                Ok(reached) => {
                    add(&mut found, reached);
                    "another core has its address".to_owned()
                }
                Err(error) => format!("{error:#}"),
            };
            if !found.has_reached(&member.name) {
                let name = format!("{} at {}", member.name, member.address);
                found.absent.push(Absent { name, is_alive: member.is_alive, reason });
            }
        }
        silent.retain(|(address, _)| members.iter().all(|member| member.address != **address));
        for (address, error) in silent {
            let name = format!("the core at {address}");
            found.absent.push(Absent { name, is_alive: false, reason: format!("{error:#}") });
        }
        Ok(found)
    }

    /// Tells each core of a region to finish. One confirmation is enough, because the others read the format from the
    /// data. Without any, returns the reason of each core.
    async fn finish_region(&self, region: &Region, found: &Findings, format: u16) -> Result<(), Vec<String>> {
        let question = Question { cluster: region.cluster, finish: Some(format) };
        let tell = async |Description { core, .. }: &Description| {
            let result = match core.address.as_str() {
                "" => self.ask_own(&question).await.map(Reached::Described),
                address => self.ask(address, &question).await,
            };
            match result {
                Ok(Reached::Described(_)) => None,
                Ok(Reached::Old(_)) => Some(format!("{}: it was taken back meanwhile", core.name)),
                Err(error) => Some(format!("{}: {error:#}", core.name)),
            }
        };
        let failures: Option<Vec<String>> =
            join_all(found.described.iter().map(tell)).await.into_iter().collect();
        failures.map_or(Ok(()), Err)
    }

    /// Asks this core. Its description has no address.
    async fn ask_own(&self, question: &Question) -> Result<Description> {
        let gate = Arc::clone(&self.gate);
        let question = question.clone();
        #[allow(clippy::disallowed_methods, reason = "the call waits for the database, and ends by itself")]
        let answer = tokio::task::spawn_blocking(move || gate.answer(&question)).await?;
        answer.map_err(|reason| anyhow!(reason))
    }

    async fn ask(&self, address: &str, question: &Question) -> Result<Reached> {
        let node = self.gate.node.as_ref().context("this server is no node of a cluster")?;
        let reply = iris_link_tls::ask(node, address, &serde_json::to_vec(question)?).await?;
        let Some(answer) = reply.answer else {
            return Ok(Reached::Old(Process::unnamed_core(reply.name, address.to_owned())));
        };
        let answer: Answer = serde_json::from_slice(&answer).context("its answer makes no sense")?;
        let mut description = answer.map_err(|reason| anyhow!(reason))?;
        description.core.address = address.to_owned();
        Ok(Reached::Described(description))
    }
}

/// Adds a core to the findings, unless it was reached before under another address.
fn add(found: &mut Findings, reached: Reached) {
    match reached {
        Reached::Described(one) if !found.has_reached(&one.core.name) => found.described.push(one),
        Reached::Old(core) if !found.old.contains(&core) => found.old.push(core),
        Reached::Described(_) | Reached::Old(_) => {}
    }
}
