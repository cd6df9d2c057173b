//! End-to-end encryption: device lists, prekeys, MLS groups, messages and the key backup.
//!
//! Clients use it. The server only reads the admissions of key events with it. `docs/reference/e2ee.md` has the layouts, the claims and their tests.
//!
//! Pure: bytes, time and randomness are arguments. The crate stores nothing and sends nothing. It also knows no roles:
//! it reports who has added or removed whom, and the caller decides if that was allowed.
//!
//! - [`DeviceKey`], [`DeviceList`]: a device's signature key, and the signed list of a user's devices.
//! - [`PrekeySecrets`], [`Prekey`]: keys with which a device is added to an MLS group while it is offline.
//! - [`MlsGroup`]: the devices of a conversation. Each key event makes a [`NewEpoch`] of it.
//! - [`Admissions`], [`EpochHeader`]: the users who may be in an MLS group, and the signature under them.
//! - [`Floors`]: the rights over earlier messages that a new identity lacks.
//! - [`KeysRequested`], [`KeysShared`]: a device asks for old root keys, and gets them.
//! - [`KeyEpoch`]: encrypts and decrypts messages. [`RootKey`] and [`DerivedKeys`] decrypt the history.
//! - [`KeyBackup`], [`RecoveryKey`]: root keys for a user's later devices.
//! - [`UserKey`], [`Invitation`]: keys to which a key event encrypts its root key, in a box for each member.
//! - [`PartSealer`], [`PartOpener`]: encrypt and decrypt files.
//! - [`SafetyNumber`], [`ApprovalCode`]: digits and letters that people compare.
//!
//! A call that fails changes nothing. All that is composed from primitives is in `crypto.rs`.

#![forbid(unsafe_code)]
#![cfg_attr(not(test), deny(clippy::indexing_slicing, clippy::panic, clippy::unreachable))]

mod admissions;
mod approval_code;
mod base32;
mod cipher_suite;
mod codec;
mod collect_tree;
mod crypto;
mod derived_keys;
mod device_key;
mod device_list;
mod device_list_entry;
mod device_list_fork;
mod endorsement;
mod epoch_header;
mod file;
mod floors;
mod follow;
mod invitation;
mod key_backup;
mod key_epoch;
mod key_event;
mod key_sharing;
mod message;
mod mls;
mod mls_group;
mod prekey;
mod prekey_secrets;
mod re_key;
mod recovery_key;
mod root_key_box;
mod safety_number;
mod secret;
mod sender_key;
mod take_back;
mod transcript;
mod update_path;
mod user_key;

pub use admissions::{Admission, Admissions, ListMark};
pub use approval_code::{ApprovalCode, ApprovalProofs};
pub use codec::{Malformed, Reader, Stored, Writer};
pub use collect_tree::CollectTree;
pub use crypto::{PublicKey, Random};
pub use derived_keys::DerivedKeys;
pub use device_key::{Credential, DeviceKey, Member};
pub use device_list::{AppendError, DeviceList, DeviceLists, IdentityHash, Signer};
pub use device_list_entry::{ListChange, Withdrawal};
pub use endorsement::Endorsement;
pub use epoch_header::{EpochHeader, Slot};
pub use file::{FileError, FileKey, FileLayout, PartOpener, PartSealer};
pub use floors::{Floors, Succession, Term};
pub use follow::{Changes, Joined, Processed};
pub use invitation::{Invitation, InvitationSecret};
pub use key_backup::{KeyBackup, KeyBackupError};
pub use key_epoch::{EncryptError, KeyEpoch, Outgoing};
pub use key_event::{KeyEventHash, KeyEventIndex};
pub use key_sharing::{KeysRequested, KeysShared};
pub use message::{Content, ContentKind, DecryptError, Decrypted, Header, Incoming, InvalidContent};
pub use mls::MlsFailure;
pub use mls_group::{Differences, KeyEventError, KnownDevices, MlsGroup, NewEpoch, Place};
pub use prekey::{Prekey, PrekeyError};
pub use prekey_secrets::PrekeySecrets;
pub use re_key::{Pending, Prepared, ReKeyError};
pub use recovery_key::{InvalidRecoveryKey, RecoveryKey};
pub use root_key_box::{Addressee, BOX_BYTES, BoxContent};
pub use safety_number::SafetyNumber;
pub use secret::SecretBytes;
pub use sender_key::RootKey;
pub use transcript::{Transcript, TranscriptMark};
pub use user_key::{BoxTag, PublishedKey, UserKey, UserKeyError, UserKeyPair};

#[cfg(test)]
extern crate self as iris_e2ee;
#[cfg(test)]
mod insider_tests;
#[cfg(test)]
mod secrecy_tests;
#[cfg(test)]
#[path = "../tests/e2ee/world.rs"]
mod world;
