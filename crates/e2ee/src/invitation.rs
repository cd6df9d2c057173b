//! The invitation key, which serves as user key until its user has a device list.
//!
//! ```text
//! invitation: version 1 · is held by the server 1 · X-Wing key 1,216
//! ```
//!
//! Nobody signs an invitation. The user's first device makes its secret the oldest of the key backup, and names the key in
//! the device list. A writer then sees if the server has given it another key.

use iris_types::UserId;
use zeroize::Zeroizing;

use crate::base32;
use crate::codec::{Malformed, Reader, Stored, VERSION, Writer};
use crate::crypto::{Label, Random, XWingKey, hash};
use crate::device_list_entry::ListChange;
use crate::secret::{Secret, SecretBytes};
use crate::user_key::{UserKey, x_wing_secret};

const CHARACTERS: usize = 52;

/// The 32 random bytes in an invitation link. They open all boxes for the invitation key.
#[derive(Clone, Debug)]
pub struct InvitationSecret(Secret);

impl InvitationSecret {
    #[must_use]
    pub fn generate(random: &mut Random) -> Self {
        Self(random.secret())
    }

    /// Returns the secret that consists of these random bytes.
    #[must_use]
    pub fn from_bytes(bytes: &[u8; 32]) -> Self {
        Self(Secret::new(bytes))
    }

    #[must_use]
    pub fn bytes(&self) -> &[u8; 32] {
        self.0.bytes()
    }

    /// Reads the text of [`Self::reveal`].
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let mut decoded = None;
        let secret = Secret::with(|bytes| decoded = base32::decode(text, CHARACTERS, bytes));
        decoded.map(|()| Self(secret))
    }

    /// Returns the 52 letters and digits for the link.
    #[must_use]
    pub fn reveal(&self) -> Zeroizing<String> {
        let mut text = base32::encode(self.0.bytes(), CHARACTERS);
        text.retain(|character| character != '-');
        text
    }

    /// Returns the public half, for the server.
    #[must_use]
    pub fn invitation(&self, is_held_by_server: bool) -> Invitation {
        Invitation { is_held_by_server, x_wing: XWingKey::of(&x_wing_secret(&self.0)) }
    }

    #[must_use]
    pub fn to_stored(&self) -> SecretBytes {
        Writer::stored(Stored::INVITATION_SECRET, |writer| {
            writer.bytes(self.0.bytes());
        })
    }

    pub fn from_stored(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::stored(bytes, Stored::INVITATION_SECRET)?;
        let secret = Self(reader.secret()?);
        reader.end().map(|()| secret)
    }

    pub(crate) const fn secret(&self) -> &Secret {
        &self.0
    }
}

/// An invitation key, as the server gives it to writers.
#[derive(Clone, Debug)]
pub struct Invitation {
    /// `true` if the server says that it has the secret. Nothing proves the opposite.
    pub is_held_by_server: bool,
    x_wing: XWingKey,
}

impl Invitation {
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        Writer::default()
            .u8(VERSION)
            .u8(self.is_held_by_server.into())
            .bytes(&self.x_wing.to_bytes())
            .finish()
    }

    pub fn decode(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "invitation");
        reader.version()?;
        let is_held_by_server = reader.flag()?;
        let x_wing = XWingKey::from_bytes(reader.rest()).ok_or(reader.malformed())?;
        Ok(Self { is_held_by_server, x_wing })
    }

    /// Returns the hash by which a device list names the key: see [`crate::DeviceList::first_key_backup`].
    #[must_use]
    pub fn id(&self) -> [u8; 32] {
        hash(Label::INVITATION_KEY, &[&self.x_wing.to_bytes()])
    }

    /// Returns the change that names the key. It has to be the first of its kind in the device list.
    #[must_use]
    pub fn list_change(&self) -> ListChange {
        ListChange::KeyBackup { id: self.id() }
    }

    /// Returns the key for the boxes of the invited user.
    #[must_use]
    pub fn user_key(&self, user: UserId) -> UserKey {
        UserKey::new(user, self.x_wing.clone())
    }
}
