//! `iris admin open-groups`, `default-group`, `add-colleagues` and `colleague`.

use anyhow::{Result, bail};
use clap::Subcommand;
use iris_admin::client;
use iris_admin::messages::organisation::OrganisationRequest;
use iris_admin::messages::{AccountChange, AdminRequest};
use iris_admin::open_groups::{Added, Listed, Page};
use iris_stdio::print_line;
use iris_types::UserId;

use crate::commands::selection::{ServerSelection, run_request};

#[derive(Debug, Subcommand)]
pub(crate) enum OpenGroups {
    /// List the groups that every colleague may join
    #[command(name = "open-groups")]
    List {
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Let each new colleague join an open group by default
    DefaultGroup {
        #[arg(long)]
        group: String,
        /// End that instead. The members stay
        #[arg(long)]
        off: bool,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Let all present colleagues join an open group, except those who have left it
    AddColleagues {
        #[arg(long)]
        group: String,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Let a user join open groups. Invited people may do so from the start
    Colleague {
        #[arg(long)]
        user: UserId,
        /// End that instead, as for a guest. The user stays in the groups that they have joined
        #[arg(long)]
        off: bool,
        #[command(flatten)]
        server: ServerSelection,
    },
}

pub(super) fn run(command: &OpenGroups) -> Result<()> {
    match command {
        OpenGroups::List { server } => list(server),
        OpenGroups::DefaultGroup { group, off, server } => {
            let request = OrganisationRequest::SetDefaultGroup { group: group.clone(), is_default: !off };
            run_request(server, &AdminRequest::Organisation(request))
        }
        OpenGroups::AddColleagues { group, server } => add_colleagues(server, group),
        OpenGroups::Colleague { user, off, server } => {
            let change = AccountChange::SetColleague { is_colleague: !off };
            run_request(server, &AdminRequest::Account { user: user.to_string(), change })
        }
    }
}

fn list(server: &ServerSelection) -> Result<()> {
    let mut after = None;
    let mut count = 0;
    let mut lacks_groups = false;
    loop {
        let Page { groups, next, incomplete } = client::open_groups(&server.socket()?, after)?;
        count += groups.len();
        lacks_groups |= incomplete;
        for Listed { group, title, members, room, default, .. } in groups {
            let mark = if default { ", default" } else { "" };
            // Users choose titles, so they are quoted.
            print_line!("{group}  {members} members, room for {room}{mark}: {title:?}");
        }
        after = next;
        if after.is_none() {
            break;
        }
    }
    if lacks_groups {
        bail!("the list may lack groups, because a region or a group has not answered: see `iris doctor`");
    }
    print_line!("open groups: {count}");
    Ok(())
}

fn add_colleagues(server: &ServerSelection, group: &str) -> Result<()> {
    let mut after = None;
    let mut count = 0;
    let mut without_room = Vec::new();
    loop {
        let Added { colleagues, left_out, next } = client::add_colleagues(&server.socket()?, group, after)?;
        count += colleagues;
        without_room.extend(left_out);
        after = next;
        if after.is_none() {
            break;
        }
    }
    print_line!(
        "colleagues who have been in the group, or are let in as soon as a member is online: {count}"
    );
    if !without_room.is_empty() {
        bail!(
            "the group has no room for {}\n  raise `group_members` with `iris admin settings`, and repeat this",
            without_room.join(", ")
        );
    }
    Ok(())
}
