//! Roles, fresh sessions, and a user's changes of the own credentials.

use iris_server_limits::{FRESH_SESSION_MS, PASSKEYS_MAX};
use iris_vnode::account::{CredentialChange, Role};

use super::*;

fn with_role(role: Role) -> Anna {
    let mut anna = Anna::new();
    anna.call(AccountCall::SetRole { role }).unwrap();
    anna
}

fn on_behalf(role: Role, confirmed_after: Option<Timestamp>, call: AccountCall) -> AccountCall {
    AccountCall::OnBehalf { role, confirmed_after, call: Box::new(call) }
}

fn change(change: CredentialChange) -> AccountCall {
    AccountCall::ChangeCredentials { secret: session("phone", 1).secret, change }
}

fn new_password() -> AccountCall {
    change(CredentialChange::SetPassword(PasswordHash {
        memory_kib: 8,
        passes: 1,
        salt: [2; 16],
        hash: [2; 32],
    }))
}

fn add_passkey(id: u8) -> AccountCall {
    let (id, public_key) = (Bytes::from(vec![id]), Bytes::from_static(b"key"));
    change(CredentialChange::AddPasskey(Passkey {
        id,
        algorithm: PasskeyAlgorithm::EdDsa,
        public_key,
        label: None,
    }))
}

fn remove_passkey(id: u8) -> AccountCall {
    change(CredentialChange::RemovePasskey(vec![id].into()))
}

impl Anna {
    fn account(&self) -> Account {
        *self.state().account.unwrap()
    }

    fn is_fresh(&mut self, number: u16) -> bool {
        let rights = self.call(AccountCall::ReadRights { secret: session("any", number).secret });
        matches!(rights.unwrap(), AccountAnswer::Rights { fresh_for_ms: 1.., .. })
    }

    fn reauthenticate(
        &mut self,
        number: u16,
        challenge: Option<u64>,
    ) -> Result<AccountAnswer, AccountRefusal> {
        let (secret, credentials_at) = (session("any", number).secret, self.account().credentials_at);
        self.call(AccountCall::Reauthenticate { secret, credentials_at, challenge: challenge.map(Timestamp) })
    }
}

#[test]
fn only_owners_act_on_owners_and_make_them() {
    let calls = [
        AccountCall::Recover { link: CODE, maker: None },
        AccountCall::Suspend,
        AccountCall::Resume,
        AccountCall::SetRole { role: Role::Standard },
        AccountCall::SetRole { role: Role::Owner },
        AccountCall::Rename { name: "Anna".parse().unwrap() },
        AccountCall::RevokeTokens,
        AccountCall::RetireDevice { device: device("phone") },
        AccountCall::RevokeDevice { device: device("phone") },
    ];
    let roles = [Role::Standard, Role::Administrator, Role::Owner];
    for (target, caller) in roles.into_iter().flat_map(|target| roles.map(|caller| (target, caller))) {
        let anna = with_role(target);
        for call in &calls {
            let needs_owner = target == Role::Owner || *call == AccountCall::SetRole { role: Role::Owner };
            let wrapped = on_behalf(caller, Some(anna.account().changed_at), call.clone());
            assert_eq!(
                account::permit(&anna.state(), wrapped).is_ok(),
                caller >= if needs_owner { Role::Owner } else { Role::Administrator },
                "{caller:?} makes {call:?} about {target:?}"
            );
        }
    }
}

#[test]
fn call_inside_a_call_has_no_further_one() {
    let twice = on_behalf(Role::Owner, None, on_behalf(Role::Owner, None, AccountCall::Suspend));
    assert!(AccountCall::decode(&twice.encode()).is_err());
}

#[test]
fn invitation_of_an_administrator_opens_nothing_that_exists() {
    let create = |role, link| AccountCall::Create { name: "Anna".parse().unwrap(), role, link, maker: None };
    let by_administrator = |call| on_behalf(Role::Administrator, None, call);
    let mut anna = Anna { rows: BTreeMap::new(), ..Anna::new() };
    assert_eq!(anna.call(by_administrator(create(Role::Owner, LINK))), Err(AccountRefusal::OwnersOnly));
    for _ in 0..2 {
        anna.call(by_administrator(create(Role::Administrator, LINK))).unwrap();
    }
    assert_eq!(anna.call(by_administrator(create(Role::Standard, CODE))), Err(AccountRefusal::Exists));
    assert!(anna.call(by_administrator(AccountCall::Invite { name: None, link: CODE })).is_err());
    anna.call(AccountCall::SetRole { role: Role::Owner }).unwrap();
    assert_eq!(anna.call(use_link(LINK, session("phone", 1))), Err(AccountRefusal::InvalidLink));
}

/// An owner's removal of the next owner, in the three steps that an edge takes.
#[derive(Clone, Copy)]
enum Removal {
    Begun,
    HasRead(Timestamp),
    IsConfirmed(Timestamp),
    Ended,
}

/// Runs the remaining steps in every order. Returns the least number of owners at the end.
fn owners_left(owners: &[(Anna, Removal)], call: &AccountCall) -> usize {
    let ends = (0..owners.len()).filter_map(|actor| {
        let (mut owners, target) = (owners.to_vec(), (actor + 1) % owners.len());
        let confirm = AccountCall::ConfirmOwner { secret: session("phone", 1).secret };
        owners[actor].1 = match owners[actor].1 {
            Removal::Begun => Removal::HasRead(owners[target].0.account().changed_at),
            Removal::HasRead(at) => {
                owners[actor].0.call(confirm).map_or(Removal::Ended, |_| Removal::IsConfirmed(at))
            }
            Removal::IsConfirmed(at) => {
                _ = owners[target].0.call(on_behalf(Role::Owner, Some(at), call.clone()));
                Removal::Ended
            }
            Removal::Ended => return None,
        };
        Some(owners_left(&owners, call))
    });
    ends.min().unwrap_or_else(|| {
        let accounts = owners.iter().map(|(owner, _)| owner.account());
        accounts.filter(|account| account.role == Role::Owner && !account.is_suspended).count()
    })
}

#[test]
fn an_owner_remains_in_every_order_in_which_owners_remove_each_other() {
    for call in [AccountCall::SetRole { role: Role::Administrator }, AccountCall::Suspend] {
        for count in [2, 3] {
            let owners = vec![(with_role(Role::Owner), Removal::Begun); count];
            assert_eq!(owners_left(&owners, &call), 1, "{count} owners, {call:?}");
        }
        assert_eq!(
            with_role(Role::Owner).call(on_behalf(Role::Owner, None, call)),
            Err(AccountRefusal::Conflict)
        );
    }
}

#[test]
fn restore_gives_back_no_role_and_takes_none_that_was_given_later() {
    let backup = with_role(Role::Owner);
    let mut anna = backup.clone();
    for role in [Role::Administrator, Role::Standard] {
        anna.call(AccountCall::SetRole { role }).unwrap();
        for is_reversed in [false, true] {
            assert_eq!(anna.restored_from(&backup, is_reversed).account().role, role);
        }
    }
    anna.call(AccountCall::SetRole { role: Role::Owner }).unwrap();
    assert_eq!(anna.restored_from(&anna, false).account().role, Role::Owner);
}

#[test]
fn only_a_fresh_session_makes_another_way_into_the_account() {
    let offer = AccountCall::OfferCode { secret: session("phone", 1).secret, code: CODE };
    for call in [offer, new_password(), add_passkey(1), remove_passkey(1)] {
        let mut anna = Anna { now: NOW + FRESH_SESSION_MS - 1, ..Anna::new() };
        assert!(anna.clone().call(call.clone()).is_ok());
        anna.now += 1;
        anna.renew(1).unwrap();
        assert_eq!(anna.call(call.clone()), Err(AccountRefusal::NotFresh));
        anna.sign_in(session("laptop", 2), None).unwrap();
        assert_eq!(anna.call(call.clone()), Err(AccountRefusal::NotFresh), "another session is fresh");
        anna.reauthenticate(1, None).unwrap();
        anna.call(call).unwrap();
    }
}

#[test]
fn session_from_a_code_is_not_fresh_and_takes_no_listed_name() {
    let mut anna = Anna::new();
    let use_code = |name| AccountCall::UseCode { code: CODE, session: session(name, 2), is_own_name: false };
    assert_eq!(anna.call(use_code("phone")), Err(AccountRefusal::DeviceExists));
    anna.call(use_code("terminal")).unwrap();
    assert!(anna.is_fresh(1) && !anna.is_fresh(2));
}

#[test]
fn challenge_makes_one_session_fresh_once() {
    let mut anna = Anna::new();
    anna.sign_in(session("laptop", 2), None).unwrap();
    anna.now += FRESH_SESSION_MS;
    let challenge = Some(anna.now);
    let first = anna.reauthenticate(1, challenge).unwrap();
    assert_eq!(anna.reauthenticate(1, challenge), Ok(first), "the call is repeated");
    assert_eq!(anna.reauthenticate(2, challenge), Err(AccountRefusal::StaleCredentials));
    anna.now += FRESH_SESSION_MS;
    assert_eq!(anna.reauthenticate(1, challenge), Err(AccountRefusal::StaleCredentials));
}

#[test]
fn new_password_ends_the_other_sessions_and_the_old_one_also_after_a_restore() {
    let mut anna = Anna::new();
    anna.sign_in(session("laptop", 2), None).unwrap();
    let backup = anna.clone();
    anna.call(new_password()).unwrap();
    assert_eq!(anna.ways_in(), "token back-end session code link", "a recovery stays possible");
    for mut anna in [anna.restored_from(&backup, false), anna] {
        assert!(anna.renew(1).is_ok() && anna.renew(2).is_err());
        assert!(!anna.account().credentials.contains(&backup.account().credentials[0]));
    }
}

#[test]
fn passkeys_are_limited_and_the_last_credential_stays() {
    let mut anna = Anna::new();
    let added = (0..20).take_while(|id| anna.call(add_passkey(*id)).is_ok()).count();
    assert_eq!(added, PASSKEYS_MAX);
    let (backup, passkey) = (anna.clone(), anna.account().credentials[1].clone());
    anna.call(remove_passkey(0)).unwrap();
    assert_eq!(anna.account().credentials.len(), PASSKEYS_MAX);
    assert!(!anna.restored_from(&backup, false).account().credentials.contains(&passkey));
    anna.call(AccountCall::UseLink { link: LINK, credential: passkey, session: session("phone", 7) })
        .unwrap();
    let change = CredentialChange::RemovePasskey(vec![0].into());
    let last = AccountCall::ChangeCredentials { secret: session("phone", 7).secret, change };
    assert_eq!(anna.call(last), Err(AccountRefusal::LastCredential));
}
