//! The worker: a state machine that holds vnodes and the one commit log that they share. It has no clock, randomness,
//! threads, input or output of its own.
//!
//! A driver (the threads of `iris-core-runtime`, or the simulator) passes [`Input`]s and the time to it, carries out its
//! [`Worker::outputs`], and answers each [`Output::Call`] with an [`Input::Done`]. The rules of the domain and the
//! layout of rows are in `iris-vnode`. This crate knows no sockets, frames or files.
//!
//! The worker decides, commits, then acts. While one chunk is being appended, new events are collected for the next
//! one. An answer, push, forward or confirm leaves when all state on which its decision is based is committed.
//!
//! - [`Worker`]: the state machine. [`WorkerConfig`], [`WorkerLimits`]: its configuration.
//! - [`Input`], [`Output`]: everything that goes in and comes out.
//! - [`Call`], [`CallResult`], [`execute()`]: work for the engine, opaque to the driver.
//! - [`Statistics`]: counters and gauges.

#![forbid(unsafe_code)]

pub mod admin;
mod admission;
mod answers;
pub mod calls;
mod clocks;
mod cluster;
mod commands;
pub mod config;
mod context;
mod defects;
mod delivery;
mod dispatch;
mod effects;
pub mod ephemeral;
mod files;
mod ids;
pub mod input;
mod key_log;
mod lifecycle;
mod loading;
mod log;
mod memory;
pub mod output;
mod owners;
mod pacing;
pub mod peer_messages;
mod pending_calls;
mod presence;
mod receipts;
mod references;
mod regions;
pub mod rejoin;
mod relays;
mod removal;
pub mod repair;
mod requests;
pub mod restart;
mod routing;
mod spans;
mod stall;
pub mod statistics;
mod storage;
mod takeover;
mod task_runner;
mod tasks;
pub mod worker;

pub use admin::{AdminAnswer, AdminCommand, AdminId, GroupCommand, HomeStatus, MoveOrder};
pub use calls::blocks::SharedCache;
pub use calls::call::{Call, CallId, CallQueue, CallResult};
pub use calls::cell::{Cell, CellError, ClusterId, Generation};
pub use calls::clock::{OldRows, StoredClock};
pub use calls::copy::{CopiedVnode, read_run, vnodes_without_logs};
pub use calls::directory::{named_runs, runs, unowned_entry};
pub use calls::execute::execute;
pub use calls::isolation::{Isolation, Lift, RequestIdentity};
pub use calls::member_names::{member_has_left, member_index};
pub use calls::members::{MemberRecord, MemberState, Plan, ServedVnodes, change_plan};
pub use calls::messages::{FoundMessage, MessagesSince};
pub use calls::restored::{read_restored, store_restored};
pub use calls::rotation::{Rotation, RotationProgress};
pub use cluster::membership::status::{ClusterStatus, MemberStatus};
pub use config::{MemberConfig, Placement, WorkerConfig, WorkerIndex, WorkerLimits};
pub use ephemeral::{Ephemeral, ReplyTo};
pub use input::Input;
pub use iris_vnode::account;
pub use iris_vnode::files::{FileQuota, SEALS};
pub use iris_vnode::home::Home;
pub use iris_vnode::restored::{DeletedMessage, Horizon, KeyWrite, RestoredRemovals};
pub use iris_vnode::revocation::{Revocation, Revoked};
pub use iris_vnode::rows::{FileRow, Seal};
pub use iris_vnode::settled::{ClockDoubt, SettledClock, SettledTime};
pub use iris_vnode::token_bucket::{Rate, TokenBucket};
pub use iris_vnode::user_keys::Holding;
pub use output::{Arrival, Output, StopReason};
pub use pacing::Pacing;
pub use peer_messages::{
    Addressee, CellMessage, Confirm, MessageAnswer, MessagePart, MessageQuery, StreamFrame, WorkerMessage,
};
pub use repair::{GiveUp, Loss};
pub use restart::Restarted;
pub use statistics::{Histogram, Statistics};
pub use storage::rekey::Rekey;
pub use worker::Worker;
