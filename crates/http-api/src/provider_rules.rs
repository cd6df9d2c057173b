//! The operator's choices for one provider, and what they make of a person's claims. `iris doctor` asks the same functions.

use iris_oidc::{Error, Person, UnknownGroups};
use iris_server_limits::DISPLAY_NAME_BYTES_MAX;
use iris_types::UserId;
use iris_vnode::account::DisplayName;

use crate::user_name;

/// The value of `create_domains` that admits all users of a provider.
pub const ANY_DOMAIN: &str = "*";
/// The claims that name a user if the operator has chosen none, best first. Google has only `email`, and AD FS the last two.
const USER_CLAIMS: [&str; 4] = ["preferred_username", "email", "upn", "unique_name"];
/// The user name of somebody of whom a provider gives no name with a letter or a digit.
const NAMELESS: &str = "user";

/// The operator's choices for one provider.
pub struct ProviderRules {
    /// Place among the providers of the configuration, from 1.
    pub number: usize,
    /// Name on the button.
    pub name: String,
    /// The claim that becomes the name of a new user. `None` takes the best one that the provider gives.
    pub user_claim: Option<String>,
    pub groups_claim: String,
    pub creates_accounts: bool,
    /// The domains whose users get an account. An empty list sets no limit.
    pub creation_domains: Vec<String>,
    /// The groups whose members get an account. An empty list sets no limit.
    pub creation_groups: Vec<String>,
    /// The operator's word if the provider's users are colleagues. `None` goes by the limits of new accounts.
    pub colleagues: Option<bool>,
    /// The group whose members become administrators.
    pub administrators: Option<String>,
    /// `true` if only owners sign in with a password or a passkey.
    pub is_only_way: bool,
    /// `false` if no refresh token is kept.
    pub checks_leavers: bool,
    /// Days for which a sign-in lasts without a refresh token.
    pub session_days: u32,
    /// `true` if a visit re-authenticates although the provider does not ask the user anew.
    pub confirms_by_visit: bool,
}

/// Reason why a provider's user gets no new account. The texts are for the operator.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum NoAccount {
    #[error("`create` is off")]
    Off,
    #[error(
        "`create_domains` is set, and the provider attests no domain: that needs `hd`, a verified `email`, or `upn` from \
         Microsoft"
    )]
    NoDomain,
    #[error("the domain {0:?} is not in `create_domains`")]
    OtherDomain(String),
    #[error("the claim `{claim}` has none of `create_groups`; the provider gives: {given}")]
    OtherGroups { claim: String, given: String },
    #[error("`create_groups` is set, and {0}")]
    Groups(UnknownGroups),
    #[error("the provider has not verified the address in `email`")]
    UnverifiedEmail,
    #[error("the claim `{claim}` is missing: correct `user`; the provider gives: {given}")]
    NoClaim { claim: String, given: String },
    /// A later attempt may succeed.
    #[error("the ID token lacks claims, and {0}")]
    Userinfo(Error),
}

impl ProviderRules {
    /// Returns the user name that a new account of this person would have if it is free.
    pub fn user_name(&self, person: &Person) -> Result<UserId, NoAccount> {
        let is_usable = |claim: &&str| *claim != "email" || !person.has_unverified_email();
        let claims = self.user_claim.as_deref().map_or(USER_CLAIMS.to_vec(), |claim| vec![claim]);
        let given = claims.into_iter().filter(is_usable).find_map(|claim| person.text(claim));
        match (given, self.user_claim.as_deref(), &person.userinfo_failure) {
            // A user name is for ever, so it is not made up while the real one may be out of reach.
            (None, _, Some(failure)) => Err(NoAccount::Userinfo(failure.clone())),
            (None, Some("email"), _) if person.has_unverified_email() => Err(NoAccount::UnverifiedEmail),
            (None, Some(claim), _) => {
                Err(NoAccount::NoClaim { claim: claim.to_owned(), given: person.claim_names() })
            }
            _ => {
                let by_name = || user_name::of_display_name(display_name(person)?.as_str());
                let user = given.and_then(user_name::of_foreign_name).or_else(by_name);
                #[allow(clippy::expect_used, reason = "the constant is a valid name")]
                Ok(user.unwrap_or_else(|| UserId::new(NAMELESS).expect("a valid name")))
            }
        }
    }

    /// Checks that this person may get a new account. Both limits apply if both are set.
    pub fn check_creation(&self, person: &Person) -> Result<(), NoAccount> {
        if !self.creates_accounts {
            return Err(NoAccount::Off);
        }
        if self.limits_domains() {
            let unknown = || person.userinfo_failure.clone().map_or(NoAccount::NoDomain, NoAccount::Userinfo);
            let domain = person.domain().ok_or_else(unknown)?;
            if !self.creation_domains.iter().any(|allowed| allowed.eq_ignore_ascii_case(domain)) {
                return Err(NoAccount::OtherDomain(domain.chars().take(DISPLAY_NAME_BYTES_MAX).collect()));
            }
        }
        if !self.creation_groups.is_empty() {
            let groups = person.groups(&self.groups_claim).map_err(|unknown| match unknown {
                UnknownGroups::Userinfo(failure) => NoAccount::Userinfo(failure),
                UnknownGroups::Elsewhere => NoAccount::Groups(unknown),
            })?;
            if !self.creation_groups.iter().any(|wanted| has_group(&groups, wanted)) {
                return Err(NoAccount::OtherGroups {
                    claim: self.groups_claim.clone(),
                    given: person.claim_names(),
                });
            }
        }
        Ok(())
    }

    /// Returns `true` if the provider's users may join open groups. Without a limit, anybody could otherwise read along.
    #[must_use]
    pub fn makes_colleagues(&self) -> bool {
        let is_limited = !self.creation_domains.is_empty() || !self.creation_groups.is_empty();
        self.colleagues.unwrap_or(!self.creates_accounts || is_limited)
    }

    #[must_use]
    pub fn limits_domains(&self) -> bool {
        !self.creation_domains.is_empty() && !self.creation_domains.iter().any(|domain| domain == ANY_DOMAIN)
    }

    /// Returns `true` if the person is in the group of administrators.
    pub fn is_administrator(&self, person: &Person) -> Result<bool, UnknownGroups> {
        match &self.administrators {
            Some(wanted) => Ok(has_group(&person.groups(&self.groups_claim)?, wanted)),
            None => Ok(false),
        }
    }

    /// Returns a group of the person that differs from that of the administrators only in its capitals or its path.
    #[must_use]
    pub fn group_like_administrators<'a>(&self, person: &'a Person) -> Option<&'a str> {
        let wanted = self.administrators.as_deref()?.rsplit(['/', '\\']).next()?;
        let is_alike = |group: &&str| {
            group.rsplit(['/', '\\']).next().is_some_and(|name| name.eq_ignore_ascii_case(wanted))
        };
        person.groups(&self.groups_claim).ok()?.into_iter().find(is_alike)
    }
}

/// Returns the person's name, on one line and cut to the length of a display name. `None` if it is missing or hides text.
#[must_use]
pub fn display_name(person: &Person) -> Option<DisplayName> {
    let parts = match person.text("name") {
        Some(name) => vec![name],
        None => ["given_name", "family_name"].into_iter().filter_map(|claim| person.text(claim)).collect(),
    };
    let name = parts.into_iter().flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ");
    name[..name.floor_char_boundary(DISPLAY_NAME_BYTES_MAX)].trim_end().parse().ok()
}

/// Returns `true` if `wanted` is among the groups. Keycloak gives paths, in which a group at the top begins with a slash.
fn has_group(groups: &[&str], wanted: &str) -> bool {
    groups.iter().any(|group| *group == wanted || group.strip_prefix('/') == Some(wanted))
}
