//! Refusals of the HTTP API, as problem details (RFC 9457).

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use iris_admin::entrance::Failure;
use iris_admin::secrets::{Gap, SecretRefusal};
use iris_http::{ApiResponse, NOT_FOUND};
use iris_types::limits::BUSY_RETRY_AFTER_MS;
use iris_types::{ErrorCode, Refusal};
use iris_vnode::account::AccountRefusal;
use serde::Serialize;
use utoipa::ToSchema;

/// Reason why a request is refused. The texts never repeat a value of the request.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum Problem {
    #[error("The API has no such request.")]
    NotFound,
    #[error("All requests are POST.")]
    Method,
    #[error("This path does not have this method. The header `Allow` names its methods.")]
    OtherMethod,
    /// A request to version 2 lacks a valid key. The value says what is wrong.
    #[error("{0}")]
    Unauthenticated(&'static str),
    #[error("The Content-Type has to be application/json.")]
    MediaType,
    #[error("{0}")]
    BadRequest(&'static str),
    /// A field of the body is missing or wrong. `field` is its path, like `people[2].name`.
    #[error("{detail}")]
    WrongField { field: String, detail: String },
    #[error("{0}")]
    WeakPassword(&'static str),
    #[error("The user name or the password is wrong.")]
    WrongPassword,
    /// The value proves that the server has the hash of this very password.
    #[error("This password is from an earlier version of Iris. Send the password itself once.")]
    OldPassword([u8; 32]),
    #[error("This server is being upgraded. Try again when that is finished.")]
    Upgrading,
    #[error("Another of your devices has changed this at the same moment. Try again.")]
    RecoveryChanged,
    #[error("Your organisation does not let passwords bring messages back.")]
    PasswordRecoveryOff,
    #[error("This passkey is not accepted. Try again, or ask for a recovery link.")]
    WrongPasskey,
    #[error("This link is wrong, used or expired. Ask for a new one.")]
    InvalidLink,
    #[error("This code is wrong, used or expired. Make a new one.")]
    InvalidCode,
    #[error("The session has ended. Sign in again.")]
    NoSession,
    #[error("This account is suspended.")]
    Suspended,
    #[error("Give your password or a passkey again.")]
    NotFresh,
    #[error("Only administrators and owners may do this.")]
    NotAllowed,
    #[error("Only an owner may do this.")]
    OwnersOnly,
    #[error("You cannot do this to your own account. Ask another owner or administrator.")]
    OwnAccount,
    #[error("There is no such account.")]
    NoAccount,
    #[error("This user name is taken. Give another one.")]
    Exists,
    #[error("This user is suspended. Resume the account first.")]
    TargetSuspended,
    #[error("This owner's account has changed at the same moment. Look at it again.")]
    Conflict,
    #[error("The user is suspended, but has not left all groups. Suspend the user again.")]
    GroupsNotLeft,
    #[error("You have a device of this name already. Sign in as a new device.")]
    DeviceExists,
    #[error("An account has at most 10 passkeys. Remove one first.")]
    TooManyPasskeys,
    #[error("This is your only way to sign in. Add a password or another passkey first.")]
    LastCredential,
    #[error("A backup was made on request less than 15 minutes ago.")]
    BackupTooSoon,
    #[error("There is no such webhook or valid API key.")]
    NoSecret,
    #[error("Only the secret of somebody who is suspended, erased or has left can be taken over.")]
    NotLeftBehind,
    #[error("Some webhooks, API keys or tokens of those keys may not have ended. Repeat the request.")]
    SecretsLeft,
    #[error("There is no such group.")]
    NoGroup,
    #[error("There is no such webhook. Check the URL, or ask an admin of the group for a new one.")]
    NoHook,
    #[error("This server does not allow webhooks. Ask its operator.")]
    HooksOff,
    /// The body of a post to a webhook cannot be read.
    #[error("{0}")]
    NoPost(iris_http::slack::SlackError),
    #[error("A post has at most 4 MiB. Send less of it: a notice shows only its first lines anyway.")]
    PostTooLarge,
    #[error("This group has an owner, who decides about it.")]
    HasOwner,
    #[error("This group is not open. One of its admins has to open it first.")]
    NotOpen,
    #[error("There are at most 16 default groups. End one first.")]
    TooManyDefaults,
    #[error("Only colleagues see the open groups. An administrator can make you one.")]
    NoColleague,
    #[error("Only those who may change the title of this group may change its picture.")]
    NoRightInGroup,
    #[error("The new owner has to be a member of the group who is not suspended.")]
    NotMember,
    #[error("This user was erased. The name cannot be used again.")]
    Erased,
    #[error("Only a suspended account can be erased. Suspend it first.")]
    NotSuspended,
    /// The value is the date from which on the account can be erased.
    #[error("An account can be erased 30 days after its suspension.")]
    TooEarly(iris_types::Timestamp),
    /// The value is the name of the scope.
    #[error("This API key lacks the scope `{0}`. Ask for a key that has it.")]
    MissingScope(&'static str),
    #[error("This bot does not manage this user. `iris admin bot adopt` hands a user to a bot.")]
    NotManaged,
    #[error("A bot manages no administrator and no owner.")]
    NotStandard,
    #[error("This user is no bot.")]
    NoBot,
    #[error("A bot has no link, password, role or manager. Give it an API key.")]
    IsBot,
    #[error("This bot has no such key.")]
    NoKey,
    #[error("A bot has at most 10 keys. Revoke one first.")]
    TooManyKeys,
    #[error("A bot cannot be erased while it has a valid key. Revoke its keys first.")]
    HasKeys,
    #[error("The provider cannot be asked. Try again later, or tell the operator of this server.")]
    ProviderUnavailable,
    #[error("The provider has not confirmed the user. Try again. The server's log has the reason.")]
    ProviderRefused,
    /// The provider has refused a part of the request that is optional. `cookie` is the header of the visit at `url`.
    #[error("The provider has refused an optional part of the request. Go to `url`, or sign in again.")]
    VisitAgain { url: String, cookie: String },
    #[error("Sign in through your organisation's provider.")]
    ProviderRequired,
    #[error("This sign-in has taken too long, or was begun in another browser or tab. Begin it again.")]
    VisitEnded,
    #[error(
        "No account is connected to this user of the provider. Ask for an invitation, or connect your account."
    )]
    NotConnected,
    #[error("An account here may be yours. Connect it if it is, or sign in again as a new person.")]
    NameTaken,
    #[error("An invitation may be waiting for you. Open its link, or sign in again to get a new account.")]
    MayBeInvited,
    #[error("The provider gives you no name that can be a user name. Ask for an invitation.")]
    NoUserName,
    #[error("This user of the provider is connected to another account.")]
    ConnectedElsewhere,
    #[error("This account is connected to another user of a provider.")]
    OtherExternalId,
    #[error(
        "The provider has not authenticated you anew. Use a password or a passkey, or tell the operator of this server."
    )]
    NotReauthenticated,
    /// A reason that the client protocol has, too.
    #[error("The server has refused the request: {0}.")]
    Refused(#[from] Refusal),
}

/// The body of a refusal.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct Details {
    /// The reason phrase of the status.
    title: &'static str,
    status: u16,
    /// The stable name of the problem, for programs.
    code: &'static str,
    /// The cause and the way out, for people.
    detail: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    retry_after_ms: Option<u32>,
    /// The field or parameter that is wrong.
    #[serde(skip_serializing_if = "Option::is_none")]
    field: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(ignore)]
    old_hash_proof: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(ignore)]
    erasable_at: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(ignore)]
    url: Option<String>,
}

impl Problem {
    /// Returns the problem of a field whose value breaks `rule`, which is a sentence for people.
    pub(crate) fn field(field: impl Into<String>, rule: impl Into<String>) -> Self {
        Self::WrongField { field: field.into(), detail: rule.into() }
    }

    pub(crate) const fn busy() -> Self {
        Self::Refused(Refusal::after(ErrorCode::Busy, BUSY_RETRY_AFTER_MS))
    }

    pub(crate) const fn unavailable() -> Self {
        Self::Refused(Refusal::new(ErrorCode::Unavailable))
    }

    /// Logs a failure of the server itself, and returns the problem for the client.
    pub(crate) fn internal(error: impl std::fmt::Display) -> Self {
        tracing::error!("the HTTP API cannot answer: {error:#}");
        Self::unavailable()
    }

    /// Returns the problem for a refusal that concerns the target of an administrator's request, and not its caller.
    pub(crate) fn about_target(refusal: AccountRefusal) -> Self {
        match refusal {
            AccountRefusal::NoAccount => Self::NoAccount,
            AccountRefusal::Suspended => Self::TargetSuspended,
            refusal => refusal.into(),
        }
    }

    /// Returns the problem of a call that cores refuse as unknown until the upgrade is finished.
    pub(crate) fn or_upgrading(self) -> Self {
        match self {
            Self::Refused(Refusal { code: ErrorCode::UnknownOpcode, .. }) => Self::Upgrading,
            other => other,
        }
    }

    pub(crate) const fn code(&self) -> &'static str {
        self.status_and_code().1
    }

    /// Returns the status of the response, and the stable name of the problem.
    const fn status_and_code(&self) -> ((u16, &'static str), &'static str) {
        const BAD_REQUEST: (u16, &str) = (400, "Bad Request");
        const UNAUTHORIZED: (u16, &str) = (401, "Unauthorized");
        // Version 1 has no 401, which requires a scheme of HTTP authentication.
        const FORBIDDEN: (u16, &str) = (403, "Forbidden");
        const CONFLICT: (u16, &str) = (409, "Conflict");
        const UNAVAILABLE: (u16, &str) = (503, "Service Unavailable");
        match self {
            Self::NotFound => (NOT_FOUND, "not_found"),
            Self::Method => ((405, "Method Not Allowed"), "bad_request"),
            Self::OtherMethod => ((405, "Method Not Allowed"), "bad_request"),
            Self::Unauthenticated(_) => (UNAUTHORIZED, "unauthenticated"),
            Self::MediaType => ((415, "Unsupported Media Type"), "bad_request"),
            Self::BadRequest(_) | Self::WrongField { .. } => (BAD_REQUEST, "bad_request"),
            Self::WeakPassword(_) => (BAD_REQUEST, "weak_password"),
            Self::WrongPassword => (FORBIDDEN, "wrong_password"),
            Self::OldPassword(_) => (CONFLICT, "old_password"),
            Self::Upgrading => (UNAVAILABLE, "upgrading"),
            Self::RecoveryChanged => (CONFLICT, "recovery_changed"),
            Self::PasswordRecoveryOff => (FORBIDDEN, "password_recovery_off"),
            Self::WrongPasskey => (FORBIDDEN, "wrong_passkey"),
            Self::InvalidLink => (FORBIDDEN, "invalid_link"),
            Self::InvalidCode => (FORBIDDEN, "invalid_code"),
            Self::NoSession => (FORBIDDEN, "no_session"),
            Self::Suspended => (FORBIDDEN, "suspended"),
            Self::NotFresh => (FORBIDDEN, "reauthentication_required"),
            Self::NotAllowed => (FORBIDDEN, "not_allowed"),
            Self::OwnersOnly => (FORBIDDEN, "owners_only"),
            Self::OwnAccount => (FORBIDDEN, "own_account"),
            Self::NoAccount => (NOT_FOUND, "no_account"),
            Self::Exists => (CONFLICT, "exists"),
            Self::TargetSuspended => (CONFLICT, "target_suspended"),
            Self::NoSecret => (NOT_FOUND, "no_secret"),
            Self::NotLeftBehind => (CONFLICT, "not_left_behind"),
            Self::SecretsLeft => (UNAVAILABLE, "secrets_left"),
            Self::NoGroup => (NOT_FOUND, "no_group"),
            Self::NoHook => (NOT_FOUND, "no_webhook"),
            Self::HooksOff => (FORBIDDEN, "webhooks_off"),
            Self::NoPost(_) => (BAD_REQUEST, "bad_request"),
            Self::PostTooLarge => ((413, "Content Too Large"), "too_large"),
            Self::HasOwner => (CONFLICT, "has_owner"),
            Self::NotOpen => (CONFLICT, "not_open"),
            Self::TooManyDefaults => (CONFLICT, "too_many_defaults"),
            Self::NoRightInGroup => (FORBIDDEN, "no_right_in_group"),
            Self::NoColleague => (FORBIDDEN, "no_colleague"),
            Self::NotMember => (CONFLICT, "not_member"),
            Self::Erased => (CONFLICT, "erased"),
            Self::NotSuspended => (CONFLICT, "not_suspended"),
            Self::TooEarly(_) => (CONFLICT, "too_early"),
            Self::Conflict => (CONFLICT, "conflict"),
            Self::GroupsNotLeft => (UNAVAILABLE, "groups_not_left"),
            Self::DeviceExists => (CONFLICT, "device_exists"),
            Self::TooManyPasskeys => (CONFLICT, "too_many_passkeys"),
            Self::LastCredential => (CONFLICT, "last_credential"),
            Self::BackupTooSoon => (CONFLICT, "backup_too_soon"),
            Self::MissingScope(_) => (FORBIDDEN, "missing_scope"),
            Self::NotManaged => (FORBIDDEN, "not_managed"),
            Self::NotStandard => (CONFLICT, "not_standard"),
            Self::NoBot => (NOT_FOUND, "no_bot"),
            Self::IsBot => (CONFLICT, "is_bot"),
            Self::NoKey => (NOT_FOUND, "no_key"),
            Self::TooManyKeys => (CONFLICT, "too_many_keys"),
            Self::HasKeys => (CONFLICT, "has_keys"),
            Self::ProviderUnavailable => (UNAVAILABLE, "provider_unavailable"),
            Self::ProviderRefused => (FORBIDDEN, "provider_refused"),
            Self::VisitAgain { .. } => (FORBIDDEN, "visit_again"),
            Self::ProviderRequired => (FORBIDDEN, "provider_required"),
            Self::VisitEnded => (FORBIDDEN, "visit_ended"),
            Self::NotConnected => (FORBIDDEN, "not_connected"),
            Self::NameTaken => (CONFLICT, "name_taken"),
            Self::MayBeInvited => (CONFLICT, "may_be_invited"),
            Self::NoUserName => (FORBIDDEN, "no_user_name"),
            Self::ConnectedElsewhere => (CONFLICT, "connected_elsewhere"),
            Self::OtherExternalId => (CONFLICT, "other_person"),
            Self::NotReauthenticated => (FORBIDDEN, "not_reauthenticated"),
            Self::Refused(Refusal { code, .. }) => {
                let status = match code {
                    ErrorCode::RateLimited => (429, "Too Many Requests"),
                    ErrorCode::DeviceRevoked
                    | ErrorCode::TokenRevoked
                    | ErrorCode::TooManyDevices
                    | ErrorCode::NotAllowed => FORBIDDEN,
                    ErrorCode::UnknownDevice => NOT_FOUND,
                    _ => UNAVAILABLE,
                };
                (status, code.name())
            }
        }
    }
}

impl From<AccountRefusal> for Problem {
    fn from(refusal: AccountRefusal) -> Self {
        match refusal {
            AccountRefusal::InvalidLink => Self::InvalidLink,
            AccountRefusal::NoSession => Self::NoSession,
            AccountRefusal::StaleCredentials | AccountRefusal::NoAccount => Self::WrongPassword,
            AccountRefusal::Suspended => Self::Suspended,
            AccountRefusal::Exists => Self::Exists,
            AccountRefusal::CapitalLetters => Self::field("user", "A new user name has no capital letters."),
            AccountRefusal::NotFresh => Self::NotFresh,
            AccountRefusal::OwnersOnly => Self::OwnersOnly,
            AccountRefusal::Erased => Self::Erased,
            AccountRefusal::NotSuspended => Self::NotSuspended,
            AccountRefusal::TooEarly(at) => Self::TooEarly(at),
            AccountRefusal::Conflict => Self::Conflict,
            AccountRefusal::DeviceExists => Self::DeviceExists,
            AccountRefusal::TooManyPasskeys => Self::TooManyPasskeys,
            AccountRefusal::LastCredential => Self::LastCredential,
            AccountRefusal::InvalidKey => Self::Unauthenticated("This API key is wrong, revoked or expired."),
            AccountRefusal::NoKey => Self::NoKey,
            AccountRefusal::TooManyKeys => Self::TooManyKeys,
            AccountRefusal::HasKeys => Self::HasKeys,
            AccountRefusal::NoBot => Self::NoBot,
            AccountRefusal::IsBot => Self::IsBot,
            AccountRefusal::NotManaged => Self::NotManaged,
            AccountRefusal::NotStandard => Self::NotStandard,
            AccountRefusal::LeaverCheckDue | AccountRefusal::ProviderSilent => Self::ProviderUnavailable,
            AccountRefusal::ProviderRequired => Self::ProviderRequired,
            AccountRefusal::OtherExternalId => Self::OtherExternalId,
            AccountRefusal::Other(refusal) => refusal.into(),
        }
    }
}

impl From<Failure> for Problem {
    fn from(failure: Failure) -> Self {
        match failure {
            Failure::NoEntry(refusal) => refusal.into(),
            Failure::Refused(refusal) | Failure::Unfinished(refusal) => Self::about_target(refusal),
            Failure::Group(refusal) => refusal.into(),
            Failure::InvalidSettings(invalid) => Self::field(invalid.field, invalid.rule),
            Failure::GroupsNotLeft(_) => Self::GroupsNotLeft,
            Failure::Secret(SecretRefusal::NoSecret) => Self::NoSecret,
            Failure::Secret(SecretRefusal::NotLeftBehind) => Self::NotLeftBehind,
            Failure::SecretsLeft(Gap::Upgrading) => Self::Upgrading,
            Failure::SecretsLeft(Gap::Unread) | Failure::TokensLeft => Self::SecretsLeft,
        }
    }
}

impl From<Problem> for ApiResponse {
    fn from(problem: Problem) -> Self {
        let (status, code) = problem.status_and_code();
        let mut body = Details {
            title: status.1,
            status: status.0,
            code,
            detail: problem.to_string(),
            ..Details::default()
        };
        let mut headers = vec![("Content-Type", "application/problem+json".to_owned())];
        match problem {
            Problem::Refused(Refusal { retry_after_ms: wait_ms @ 1.., .. }) => {
                body.retry_after_ms = Some(wait_ms);
                headers.push(("Retry-After", wait_ms.div_ceil(1_000).to_string()));
            }
            Problem::WrongField { field, .. } => body.field = Some(field),
            Problem::OldPassword(proof) => body.old_hash_proof = Some(BASE64.encode(proof)),
            Problem::TooEarly(at) => body.erasable_at = Some(at.0),
            Problem::VisitAgain { url, cookie } => {
                body.url = Some(url);
                headers.push(("Set-Cookie", cookie));
            }
            Problem::Method => headers.push(("Allow", "POST".to_owned())),
            _ => {}
        }
        #[allow(clippy::expect_used, reason = "strings and numbers always have a form in JSON")]
        let body = serde_json::to_vec(&body).expect("the details of a problem are JSON");
        Self { status, headers, body: body.into() }
    }
}
