//! Calls and answers as bytes.
//!
//! A call or an answer is a byte for its kind, and then its fields in the order of their declaration. A profile ends with tagged
//! 1: bot 1. A summary ends with tagged 1: optional API keys; 2: optional manager; 3: unlisted 1; 4: opened by a bot 1;
//! 17: optional issuer; 18: makers of API keys. A list of credentials ends with tagged 1: optional label of each.

use bytes::{BufMut, Bytes};

use super::{Field, labels_of, put_unless_default, read_or_default, set_labels};
use crate::account::{AccountAnswer, AccountCall, AccountRefusal};
use crate::codec::{Malformed, Reader};

/// First byte of [`AccountCall::OnBehalf`].
const ON_BEHALF: u8 = 17; // layout

// A call inside a call has no further one inside, which bounds the recursion.
value!(Box<AccountCall>, |value, into| AccountCall::put(value, into), |reader| {
    if reader.clone().u8()? == ON_BEHALF {
        Err(reader.malformed())
    } else {
        AccountCall::read(reader).map(Box::new)
    }
});

variants!(AccountCall:
    1 Invite { name, link },
    2 Recover { link, maker },
    3 Suspend,
    4 Resume,
    5 ReadLink { link },
    6 UseLink { link, credential, session },
    7 ReadCredentials,
    8 SignIn { credentials_at, challenge, session },
    9 Renew { secret, device },
    10 SignOut { secret },
    11 CheckSession { secret },
    12 OfferCode { secret, code },
    13 UseCode { code, session, is_own_name },
    14 ReadProfile,
    64 Notifications(call),
    15 List { entry },
    16 ReadDirectory { after },
    17 OnBehalf { role, confirmed_after, call },
    18 ReadRights { secret },
    60 ReadSessions { secret },
    19 ConfirmOwner { secret },
    20 Reauthenticate { secret, credentials_at, challenge },
    21 ChangeCredentials { secret, change },
    50 ConvertPassword { from, to },
    51 ReadRecovery,
    52 ChangeRecovery { secret, change },
    22 Create { name, role, link, maker },
    23 InviteWithRole { name, role, link },
    24 SetRole { role },
    25 ReadSummary,
    26 RevokeDevice { device },
    53 RetireDevice { device },
    27 RevokeTokens,
    28 ListGroups { after },
    29 LeaveGroup { group, id },
    30 Record { entry },
    31 ReadAudit { before },
    32 CheckLinkMaker { access_at, role },
    40 Erase { is_urgent },
    41 Unlist { user },
    42 MarkSuspended { other },
    43 ScanGroups { from },
    70 ScanFiles { from },
    71 CollectFile { stored, other },
    72 ScanFileRows { from },
    73 File { file, call },
    44 ReadGroup { group, after },
    45 HandOverGroup { group, id, successor },
    120 PostNotice { post },
    46 ReadSettings,
    47 ChangeSettings { changes },
    48 SetInvitationKey { link, invitation },
    49 ExtendLink { link, maker },
    54 Rename { name },
    55 RenameSelf { secret, name },
    57 CheckSuspension { device },
    58 AddHandleKey { key },
    80 InCell { cell, call },
    81 UpdateListing,
    82 Bot(call),
    83 AsManager { bot, call },
    84 Index { manager },
    91 SignOn(call),
    130 UseToken { token, session_for },
    131 Hooks(call),
    132 ListGroupsEver { after },
    133 ReadStanding,
    140 Colleague(call),
    141 ReadOpenGroup { group },
    142 JoinDefaultGroup { group, id },
    143 Picture(call),
    144 GroupPicture { group, call }
);
variants!(AccountAnswer:
    1 Done { was_known },
    2 Link { name, is_recovery, role, maker },
    3 Credentials { list, set_at },
    4 Granted { device, name, at, role },
    5 Refused(refusal),
    6 SignedIn,
    64 Audience(audience),
    65 Tested { results },
    7 Profile { name, is_suspended; tagged is_bot },
    8 Directory { entries },
    9 Rights { role, fresh_for_ms, access_at },
    31 Sessions { devices },
    10 Summary(summary),
    30 Recovery(recovery),
    11 Groups { groups, others, next },
    12 Audit { entries },
    20 GroupIds { groups, next },
    70 Files { files, next },
    71 Collected { is_released },
    72 FileRows { rows, next },
    73 File { applies },
    21 Group(overview),
    22 Settings(list),
    80 Users { users, next },
    81 Row(value),
    82 Cells { count },
    83 Key { name, key },
    92 SignOn(status),
    93 LeaverCheck { status, refresh_token },
    131 Hooks { title, hooks },
    133 Standing(standing),
    140 Colleague { is_colleague, is_decided, awaits_default_groups },
    141 OpenGroup(group)
);
variants!(AccountRefusal:
    1 InvalidLink,
    2 NoSession,
    3 StaleCredentials,
    4 Suspended,
    5 Exists,
    6 NoAccount,
    7 CapitalLetters,
    8 Other(refusal),
    9 NotFresh,
    10 OwnersOnly,
    11 Conflict,
    12 DeviceExists,
    13 TooManyPasskeys,
    14 LastCredential,
    20 Erased,
    21 NotSuspended,
    22 TooEarly(at),
    23 InvalidKey,
    24 NoKey,
    25 TooManyKeys,
    26 NoBot,
    27 IsBot,
    28 NotManaged,
    29 NotStandard,
    36 HasKeys,
    32 LeaverCheckDue,
    33 ProviderRequired,
    34 ProviderSilent,
    35 OtherExternalId
);

whole!(AccountCall, "account call");

impl AccountAnswer {
    #[must_use]
    pub fn encode(&self) -> Bytes {
        let mut bytes = Vec::new();
        self.put(&mut bytes);
        match self {
            Self::Profile { is_bot, .. } => put_unless_default(&mut bytes, 1, is_bot),
            Self::Credentials { list, .. } => put_unless_default(&mut bytes, 1, &labels_of(list)),
            Self::Summary(summary) => {
                put_unless_default(&mut bytes, 1, &summary.api_keys);
                put_unless_default(&mut bytes, 2, &summary.managed_by);
                put_unless_default(&mut bytes, 3, &summary.is_unlisted);
                put_unless_default(&mut bytes, 4, &summary.is_opened_by_bot);
                put_unless_default(&mut bytes, 17, &summary.issuer);
                put_unless_default(&mut bytes, 18, &summary.key_makers);
            }
            _ => {}
        }
        bytes.into()
    }

    /// Reads the bytes that [`Self::encode`] has written.
    ///
    /// # Errors
    /// [`Malformed`], also for a kind or a field that only a later version knows.
    pub fn decode(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::new(Bytes::copy_from_slice(bytes), "answer to an account call");
        let mut answer = Self::read(&mut reader)?;
        let mut tagged = reader.tagged();
        match &mut answer {
            Self::Profile { is_bot, .. } => *is_bot = read_or_default(&mut tagged, 1)?,
            Self::Credentials { list, .. } => set_labels(list, read_or_default(&mut tagged, 1)?),
            Self::Summary(summary) => {
                summary.api_keys = read_or_default(&mut tagged, 1)?;
                summary.managed_by = read_or_default(&mut tagged, 2)?;
                summary.is_unlisted = read_or_default(&mut tagged, 3)?;
                summary.is_opened_by_bot = read_or_default(&mut tagged, 4)?;
                summary.issuer = read_or_default(&mut tagged, 17)?;
                summary.key_makers = read_or_default(&mut tagged, 18)?;
            }
            _ => {}
        }
        tagged.end()?;
        Ok(answer)
    }
}
