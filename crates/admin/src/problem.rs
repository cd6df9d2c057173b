//! Something that an operator has to attend to. `/readyz`, `iris doctor`, `iris admin status`, the console and the alert
//! rules all show the one list that the server's checks make.

use std::fmt;

use serde::{Deserialize, Serialize};

/// A problem with its remedy. Both are parts of a sentence, with commands between backticks. Nodes of different versions
/// exchange it as JSON, so a new field needs a default.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Problem {
    pub subject: Subject,
    pub severity: Severity,
    pub text: String,
    pub remedy: String,
    /// Names of the other nodes that report it. Empty if this node has found it.
    #[serde(default)]
    pub nodes: Vec<String>,
    /// `true` if this node can serve nobody because of it, so that a load balancer should take the node out.
    #[serde(skip)]
    pub blocks_node: bool,
}

/// Part of the deployment that a problem concerns.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Subject {
    Backups,
    Certificate,
    Clock,
    /// The owners of vnodes.
    Cluster,
    Core,
    Data,
    Database,
    Disk,
    /// The store of the files that users send.
    Files,
    /// A push service.
    Notifications,
    Overload,
    /// The right to delete in a file store or a backup directory that copies of the server share.
    Ownership,
    /// A provider of single sign-on.
    Provider,
    /// The messages that wait for other regions.
    Queue,
    RecoveryCopy,
    Region,
    /// The files that were read at the last SIGHUP.
    Reload,
    /// A standby of the database.
    Standby,
    /// The readiness of a standby core.
    Takeover,
    /// The collector of traces.
    Traces,
    /// Work that an operator has to finish.
    Unfinished,
    /// A subject of a later version.
    #[serde(other)]
    Other,
}

/// Urgency of a problem. The most urgent one sorts first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Severity {
    /// Some people are not served, or data are in danger.
    Critical,
    /// Everybody is served, but that may end.
    Warning,
    /// A risk that follows from an operator's choice, such as the configuration.
    Notice,
}

impl Subject {
    /// The subjects of this version, with their names in metrics and in JSON.
    pub const NAMES: [(Self, &str); 21] = [
        (Self::Backups, "backups"),
        (Self::Certificate, "certificate"),
        (Self::Clock, "clock"),
        (Self::Cluster, "cluster"),
        (Self::Core, "core"),
        (Self::Data, "data"),
        (Self::Database, "database"),
        (Self::Disk, "disk"),
        (Self::Files, "files"),
        (Self::Notifications, "notifications"),
        (Self::Overload, "overload"),
        (Self::Ownership, "ownership"),
        (Self::Provider, "provider"),
        (Self::Queue, "queue"),
        (Self::RecoveryCopy, "recovery_copy"),
        (Self::Region, "region"),
        (Self::Reload, "reload"),
        (Self::Standby, "standby"),
        (Self::Takeover, "takeover"),
        (Self::Traces, "traces"),
        (Self::Unfinished, "unfinished"),
    ];

    pub fn name(self) -> &'static str {
        Self::NAMES.iter().find(|(subject, _)| *subject == self).map_or("other", |(_, name)| name)
    }
}

impl Severity {
    /// All severities, with their names in metrics and in JSON.
    pub const NAMES: [(Self, &str); 3] =
        [(Self::Critical, "critical"), (Self::Warning, "warning"), (Self::Notice, "notice")];
}

impl Problem {
    /// Returns a problem of this node. Only the first line of `text` is kept.
    pub fn new(severity: Severity, subject: Subject, text: &str, remedy: &str) -> Self {
        let text = text.lines().next().unwrap_or_default().to_owned();
        Self { subject, severity, text, remedy: remedy.to_owned(), nodes: Vec::new(), blocks_node: false }
    }

    pub fn critical(subject: Subject, text: &str, remedy: &str) -> Self {
        Self::new(Severity::Critical, subject, text, remedy)
    }

    pub fn warning(subject: Subject, text: &str, remedy: &str) -> Self {
        Self::new(Severity::Warning, subject, text, remedy)
    }

    /// Returns a problem because of which this node can serve nobody.
    pub fn blocking(subject: Subject, text: &str, remedy: &str) -> Self {
        Self { blocks_node: true, ..Self::critical(subject, text, remedy) }
    }

    /// Returns the text, behind the names of the other nodes that report it.
    pub fn located(&self) -> String {
        if self.nodes.is_empty() {
            self.text.clone()
        } else {
            format!("on {}: {}", self.nodes.join(", "), self.text)
        }
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} -> {}", self.located(), self.remedy)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn every_subject_has_one_name_and_an_alert_rule() {
        let rules = include_str!("../../../deploy/prometheus/alerts.yml");
        for (subject, name) in Subject::NAMES {
            assert_eq!(serde_json::to_value(subject).unwrap(), name);
            assert!(rules.contains(&format!("iris_problems{{subject=\"{name}\"")), "{name}");
        }
        assert_eq!(serde_json::from_str::<Subject>("\"later\"").unwrap(), Subject::Other);
    }
}
