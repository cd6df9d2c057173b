//! Panels: texts that cover the conversation until the user closes them.

use iris_client::{
    DeviceLabel, DeviceSummary, GroupSummary, Policy, ReceiptPage, Role, RosterItem, Seq, Settings, UserId,
};

use super::slash::commands;
use super::wrap::{one_line, printable};
use crate::words::t;

/// A panel with a title and lines of text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Panel {
    pub(super) title: String,
    pub(super) lines: Vec<String>,
    pub(super) scroll: usize,
}

impl Panel {
    pub(super) fn new(title: impl Into<String>, lines: Vec<String>) -> Self {
        Self { title: title.into(), lines, scroll: 0 }
    }

    pub(super) fn help() -> Self {
        let mut lines: Vec<String> = t!("help-keys").lines().map(str::to_owned).collect();
        lines.push(String::new());
        for (name, takes, what) in commands() {
            let mut call = format!("/{name} {takes}").trim_end().to_owned();
            if call.len() > 24 {
                lines.push(std::mem::take(&mut call));
            }
            lines.push(format!("{call:<24} {what}"));
        }
        Self::new(t!("help"), lines)
    }

    /// Returns the panel with the description and members of a group. `group` is `None` while the description is not
    /// loaded.
    pub(super) fn roster(group: Option<&GroupSummary>, items: &[RosterItem], me: &UserId) -> Self {
        let mut lines = Vec::new();
        let mut title = t!("members-title");
        if let Some(group) = group {
            title = one_line(group.title.as_str());
            if !group.description.as_str().is_empty() {
                lines.extend(printable(group.description.as_str()).lines().map(str::to_owned));
                lines.push(String::new());
            }
            let allowed: Vec<&str> = Policy::NAMES
                .into_iter()
                .filter(|(bit, _)| group.policy.allows(*bit))
                .map(|(_, name)| name)
                .collect();
            if !allowed.is_empty() {
                lines.push(t!("members-policy", names = allowed.join(", ")));
            }
            lines.push(t!("members-count", members = group.members, invited = group.invited));
            lines.push(String::new());
        }
        let rank = |item: &RosterItem| std::cmp::Reverse(item.role.map_or(0, Role::number));
        let mut sorted: Vec<&RosterItem> = items.iter().collect();
        sorted.sort_by_key(|item| (rank(item), item.user.clone()));
        lines.extend(sorted.into_iter().map(|item| {
            let role = match item.role {
                Some(Role::Member) => String::new(),
                Some(role) => t!("role", role = role.name()),
                None => t!("member-invited"),
            };
            let you = if item.user == *me { format!(" ({})", t!("you")) } else { String::new() };
            format!("{}{you}  {role}", item.user).trim_end().to_owned()
        }));
        Self::new(title, lines)
    }

    pub(super) fn devices(
        items: &[DeviceSummary],
        current: &str,
        at: impl Fn(&DeviceSummary) -> String,
    ) -> Self {
        let line = |item: &DeviceSummary| {
            let label = item
                .label
                .as_ref()
                .map_or(String::new(), |label: &DeviceLabel| format!(" “{}”", one_line(label.as_str())));
            let here = if item.device.as_str() == current {
                format!(", {}", t!("device-this"))
            } else {
                String::new()
            };
            let state = if item.online { t!("online") } else { at(item) };
            format!("{}{label}  {state}{here}", item.device)
        };
        Self::new(t!("devices"), items.iter().map(line).collect())
    }

    pub(super) fn settings(settings: Settings) -> Self {
        let switch = |on| if on { "on" } else { "off" };
        let lines = vec![
            format!("/set receipts {:<10} {}", switch(settings.read_receipts), t!("settings-receipts")),
            format!("/set lastseen {:<10} {}", settings.last_seen.name(), t!("settings-last-seen")),
            format!("/set typing {:<12} {}", switch(settings.typing), t!("settings-typing")),
        ];
        Self::new(t!("settings"), lines)
    }

    pub(super) fn receipts(seq: Seq, page: &ReceiptPage) -> Self {
        let mut lines = vec![
            t!("receipts-count", delivered = page.delivered, members = page.members, read = page.read),
            String::new(),
        ];
        lines.extend(page.recipients.iter().map(|(user, marks)| {
            let what = if marks.read >= seq { t!("receipt-read") } else { t!("receipt-delivered") };
            format!("{user}  {what}")
        }));
        Self::new(t!("receipts-title"), lines)
    }
}
