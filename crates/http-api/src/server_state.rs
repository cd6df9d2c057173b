//! The answer to `admin/overview`. Times are milliseconds since 1970, and an absent value is written as `null`.

use iris_admin::problem::Problem;
use serde::Serialize;

/// The state of the server for the first page of the console.
#[derive(Serialize)]
pub struct ServerState {
    pub version: &'static str,
    pub now: u64,
    pub phase: Option<&'static str>,
    /// `None` outside a cluster.
    pub cluster: Option<ClusterState>,
    /// `None` in a cluster, where an edge knows only its own devices.
    pub users_online: Option<u64>,
    pub devices_online: u64,
    pub messages_last_minute: u64,
    /// `None` if this node stores no files, or cannot read its free space.
    pub disk: Option<DiskState>,
    pub certificate: Option<CertificateState>,
    /// `true` if this node stores the data in files.
    pub has_files: bool,
    /// `None` if this node makes no backups by a schedule.
    pub backups: Option<BackupsState>,
    pub problems: Vec<Problem>,
}

/// The edge of a cluster that has answered.
#[derive(Serialize)]
pub struct ClusterState {
    pub node: Option<String>,
    /// Number of its open links to cores.
    pub links: usize,
}

/// The space on the disk of the data.
#[derive(Serialize)]
pub struct DiskState {
    pub free_bytes: u64,
    pub reserve_bytes: u64,
}

/// The certificate that clients see.
#[derive(Serialize)]
pub struct CertificateState {
    pub ends_at: u64,
    /// `true` if the server renews it by itself.
    pub renews: bool,
}

/// The backups that the server makes by a schedule.
#[derive(Serialize)]
pub struct BackupsState {
    pub every_s: u64,
    pub newest_at: Option<u64>,
    pub check: Option<BackupCheck>,
    /// `true` while a backup that the console has asked for has not ended.
    pub requested: bool,
}

/// The last check of a backup.
#[derive(Serialize)]
pub struct BackupCheck {
    pub at: u64,
    pub good: bool,
}
