//! `iris admin audit`.

use std::collections::BTreeSet;

use anyhow::Result;
use clap::Args;
use iris_admin::audit::{Filter, Line};
use iris_admin::client;
use iris_server_files::date;
use iris_types::Timestamp;

use crate::commands::selection::ServerSelection;

#[derive(Debug, Args)]
pub(crate) struct Audit {
    /// Only changes that this user has made in the console
    #[arg(long)]
    pub(crate) actor: Option<String>,
    /// Only changes of this user
    #[arg(long)]
    pub(crate) target: Option<String>,
    /// Only changes of this kind, like `suspend`
    #[arg(long)]
    pub(crate) action: Option<String>,
    /// Greatest number of entries to print
    #[arg(long, default_value_t = 100)]
    pub(crate) last: usize,
    /// Print each entry as a line of JSON
    #[arg(long)]
    pub(crate) json: bool,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

pub(super) fn run(arguments: &Audit) -> Result<()> {
    let Audit { actor, target, action, last, json, server } = arguments;
    let mut filter =
        Filter { actor: actor.clone(), target: target.clone(), action: action.clone(), before: None };
    let (socket, mut left) = (server.socket()?, *last);
    let mut unanswered = BTreeSet::new();
    loop {
        let page = client::audit(&socket, filter.clone())?;
        for cell in page.unanswered {
            if unanswered.insert(cell.clone()) {
                iris_stdio::print_error!(
                    "warning: {cell} does not answer, so the changes that were made there are missing"
                );
            }
        }
        for line in page.entries.iter().take(left) {
            let text = if *json { serde_json::to_string(line)? } else { text_of(line) };
            iris_stdio::print(format_args!("{text}\n"))?;
        }
        (left, filter.before) = (left.saturating_sub(page.entries.len()), page.next);
        if left == 0 || filter.before.is_none() {
            return Ok(());
        }
    }
}

/// Returns a text like `Sat, 28 Nov 2026 20:00:00 GMT  done     role ben owner, by anna from 192.0.2.7`.
fn text_of(Line { at, actor, from, action, target, detail, outcome, .. }: &Line) -> String {
    let words = [action, target.as_deref().unwrap_or_default(), detail];
    let change = words.into_iter().filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
    let actor = actor.as_deref().unwrap_or("a command");
    format!("{}  {outcome:7}  {change}, by {actor} from {from}", date(Timestamp(*at)))
}
