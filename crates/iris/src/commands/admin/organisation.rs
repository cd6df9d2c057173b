//! `iris admin settings`, `ownerless` and `set-owner`.

use anyhow::{Context, Result};
use clap::Subcommand;
use iris_admin::client::{self, ask};
use iris_admin::messages::AdminRequest;
use iris_admin::messages::organisation::OrganisationRequest;
use iris_admin::organisation::{
    Change, LimitReport, NAME, OFF, ON, PASSWORD_RECOVERY, RETENTION_DAYS, RETENTION_RANGE, Report,
};
use iris_admin::ownerless::{Group, Groups, Member, Members};
use iris_stdio::{print_error, print_line};
use iris_types::UserId;

use crate::commands::selection::{ServerSelection, run_request};

#[derive(Debug, Subcommand)]
pub(crate) enum Organisation {
    /// Show or change the organisation's name and limits. They take precedence over the configuration file, and apply
    /// everywhere within two seconds
    Settings {
        /// Set a limit or the name, like group_members=800 or "name=Example Org". Can be repeated
        #[arg(long, value_name = "KEY=VALUE")]
        set: Vec<String>,
        /// Remove a setting, so that the configuration file applies again. Can be repeated
        #[arg(long, value_name = "KEY")]
        reset: Vec<String>,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// List the groups whose owner is suspended or erased
    Ownerless {
        /// List the members of this group instead
        #[arg(long)]
        group: Option<String>,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Make a member the owner of a group that `iris admin ownerless` lists. All members are told
    SetOwner {
        #[arg(long)]
        group: String,
        #[arg(long)]
        user: UserId,
        #[command(flatten)]
        server: ServerSelection,
    },
}

pub(super) fn run(command: &Organisation) -> Result<()> {
    match command {
        Organisation::Settings { set, reset, server } => settings(server, change(set, reset)?),
        Organisation::Ownerless { group: None, server } => ownerless(server),
        Organisation::Ownerless { group: Some(group), server } => members(server, group),
        Organisation::SetOwner { group, user, server } => {
            let request = OrganisationRequest::SetOwner { group: group.clone(), user: user.to_string() };
            run_request(server, &AdminRequest::Organisation(request))
        }
    }
}

fn change(set: &[String], reset: &[String]) -> Result<Change> {
    let mut change = Change::default();
    let set = set.iter().map(|pair| {
        pair.split_once('=').map(|(key, value)| (key, Some(value))).context("--set takes KEY=VALUE")
    });
    for pair in set.chain(reset.iter().map(|key| Ok((key.as_str(), None)))) {
        match pair? {
            (NAME, name) => change.name = Some(name.map(str::to_owned)),
            (PASSWORD_RECOVERY, None | Some(ON)) => change.password_recovery = Some(true),
            (PASSWORD_RECOVERY, Some(OFF)) => change.password_recovery = Some(false),
            (PASSWORD_RECOVERY, Some(_)) => anyhow::bail!("{PASSWORD_RECOVERY} is {ON} or {OFF}"),
            (key, value) => {
                let value =
                    value.map(str::parse).transpose().with_context(|| format!("{key} needs a number"))?;
                if key == RETENTION_DAYS {
                    change.retention_days = Some(value);
                } else {
                    change.limits.insert(key.to_owned(), value);
                }
            }
        }
    }
    Ok(change)
}

fn settings(server: &ServerSelection, change: Change) -> Result<()> {
    if change != Change::default() {
        let request = AdminRequest::Organisation(OrganisationRequest::ChangeSettings(change));
        for warning in ask(&server.socket()?, &request)?.lines().skip(1) {
            print_error!("{warning}");
        }
    }
    let Report { name, limits, password_recovery, retention_days } = client::settings(&server.socket()?)?;
    print_line!("{NAME} = {}", name.as_deref().unwrap_or("(not set)"));
    for LimitReport { key, reason, value, default, min, max, is_set, .. } in limits {
        let origin = if is_set { format!("set; the default is {default}") } else { "default".to_owned() };
        print_line!("{key} = {value} ({origin}; {min} to {max})\n    {reason}");
    }
    if let Some(is_on) = password_recovery {
        let reason = "A password brings its user's messages back on a new device.";
        print_line!("{PASSWORD_RECOVERY} = {} ({ON} or {OFF})\n    {reason}", if is_on { ON } else { OFF });
    }
    let days = retention_days.map_or_else(|| "(not set)".to_owned(), |days| days.to_string());
    let (min, max) = RETENTION_RANGE.into_inner();
    let reason = "The server removes older messages and their files. After an hour, that cannot be undone.";
    print_line!("{RETENTION_DAYS} = {days} ({min} to {max})\n    {reason}");
    if retention_days.is_some()
        && let Some(countdown) = client::retention_countdown(&server.socket()?)?
    {
        print_line!(
            "    Warning: {countdown}.\n    Until then they are only hidden, and a longer retention or none keeps them."
        );
    }
    Ok(())
}

fn ownerless(server: &ServerSelection) -> Result<()> {
    let (mut after, mut count) = (None, 0);
    loop {
        let Groups { groups, next } = client::ownerless(&server.socket()?, after)?;
        count += groups.len();
        for Group { group, title, members, owner } in groups {
            // Users choose titles, so they are quoted.
            print_line!("{group}  {members} members, owner {owner}: {title:?}");
        }
        after = next;
        if after.is_none() {
            print_line!("groups without an owner: {count}");
            return Ok(());
        }
    }
}

fn members(server: &ServerSelection, group: &str) -> Result<()> {
    let mut after = None;
    loop {
        let Members { members, next } = client::members(&server.socket()?, group, after)?;
        for Member { user, role } in members {
            print_line!("{user}  {role}");
        }
        after = next;
        if after.is_none() {
            return Ok(());
        }
    }
}
