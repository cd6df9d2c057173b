//! Bots, their API keys, and the users whom they manage.

use iris_server_limits::API_KEYS_MAX;
use iris_vnode::account::{
    BotCall, CredentialChange, KeyId, LinkMaker, ManagerCall, NewKey, Role, Scope, Shard,
};

use super::*;

const TOKEN: [u8; 16] = [77; 16];

fn key(number: u8, scope: Scope) -> NewKey {
    NewKey {
        id: KeyId([number; 8]),
        secret: SecretHash([number; 32]),
        token: [number; 16],
        scopes: [scope].into_iter().collect(),
        expires_at: None,
    }
}

fn nobody() -> Anna {
    Anna { rows: BTreeMap::new(), revocations: Vec::new(), ..Anna::new() }
}

fn create(key: NewKey) -> AccountCall {
    AccountCall::Bot(BotCall::Create { name: "Robot".parse().unwrap(), key })
}

/// Returns a bot with the key 1, which signs users in.
fn bot() -> Anna {
    let mut bot = nobody();
    bot.call(create(key(1, Scope::UsersSignIn))).unwrap();
    bot
}

fn by(bot: &str, call: ManagerCall) -> AccountCall {
    AccountCall::AsManager { bot: user(bot), call }
}

fn set_manager(bot: Option<&str>) -> AccountCall {
    AccountCall::Bot(BotCall::SetManager { bot: bot.map(user) })
}

fn grant() -> ManagerCall {
    ManagerCall::GrantToken { device: device("web"), token: TOKEN }
}

fn make_link(link: SecretHash) -> ManagerCall {
    ManagerCall::MakeLink { link, key_created_at: Timestamp(NOW) }
}

/// Returns a user of the bot `shop`, whose password is from that bot's link.
fn opened_by_bot() -> Anna {
    let mut anna = nobody();
    anna.call(by("shop", ManagerCall::Put { name: "Anna".parse().unwrap(), is_listed: None })).unwrap();
    anna.call(by("shop", make_link(CODE))).unwrap();
    anna.call(use_link(CODE, session("phone", 1))).unwrap();
    anna.call(by("shop", make_link(LINK))).unwrap();
    anna
}

pub(crate) fn sample_with_maker() -> Event {
    let mut bot = bot();
    let tenure = iris_vnode::stored_hook::Tenure::Personal;
    let maker = iris_vnode::account::KeyMaker { key: KeyId([1; 8]), user: Some(user("a")), tenure };
    bot.call(AccountCall::Bot(BotCall::SetKeyMaker { maker })).unwrap();
    bot.call(AccountCall::ReadSummary).unwrap();
    Event::Account { user: user("shop"), account: bot.state().account.unwrap().encode() }
}

pub(crate) fn sample_events() -> Vec<Event> {
    let mut bot = bot();
    let expiring = NewKey { expires_at: Some(Timestamp(NOW + DAY_MS)), ..key(2, Scope::Chat) };
    bot.call(AccountCall::Bot(BotCall::AddKey { key: expiring })).unwrap();
    bot.check(2).unwrap();
    bot.revoke_key(1).unwrap();
    let row = |name, anna: Anna| Event::Account {
        user: user(name),
        account: anna.state().account.unwrap().encode(),
    };
    vec![
        row("shop", bot),
        row("a", opened_by_bot()),
        Shard::index(None, &user("shop")),
        Shard::index(Some(&user("shop")), &user("a")),
    ]
}

impl Anna {
    fn check(&mut self, number: u8) -> Result<(), AccountRefusal> {
        let NewKey { id, secret, .. } = key(number, Scope::Chat);
        self.call(AccountCall::Bot(BotCall::CheckKey { id, secret })).map(drop)
    }

    fn add_key(&mut self, number: u8) -> Result<(), AccountRefusal> {
        self.call(AccountCall::Bot(BotCall::AddKey { key: key(number, Scope::Chat) })).map(drop)
    }

    fn revoke_key(&mut self, number: u8) -> Result<(), AccountRefusal> {
        self.call(AccountCall::Bot(BotCall::RevokeKey { id: KeyId([number; 8]) })).map(drop)
    }

    fn accepts_token(&self, id: [u8; 16]) -> bool {
        let token =
            TokenInfo { id, issued_at: Timestamp(NOW), expires_at: Timestamp(u64::MAX), is_bound: true };
        attach::check_revocations(&self.state(), &device("web"), &token).is_ok()
    }

    /// Returns the ways in that the bot `shop` has, if it has used its own link.
    fn ways_of_bot(&self) -> String {
        let account = self.state().account.unwrap();
        let ways = [
            ("token", self.accepts_token(TOKEN)),
            ("new-token", self.clone().call(by("shop", grant())).is_ok()),
            ("link", self.clone().call(AccountCall::ReadLink { link: LINK }).is_ok()),
            ("session", self.clone().renew(1).is_ok()),
            ("credentials", !account.credentials.is_empty()),
        ];
        ways.iter().filter(|(_, works)| *works).map(|(name, _)| *name).collect::<Vec<_>>().join(" ")
    }
}

#[test]
fn revoked_key_has_no_request_token_or_link_also_after_a_restore() {
    let mut bot = bot();
    bot.add_key(2).unwrap();
    let backup = bot.clone();
    let keys = bot.state().account.unwrap().bot.unwrap().keys;
    let link =
        |index: usize, role| AccountCall::CheckLinkMaker { access_at: keys[index].details.created_at, role };
    bot.call(link(0, Role::Standard)).unwrap();
    for call in [link(0, Role::Administrator), link(1, Role::Standard)] {
        assert_eq!(bot.call(call), Err(AccountRefusal::InvalidLink));
    }
    bot.revoke_key(1).unwrap();
    for mut bot in [bot.restored_from(&backup, false), bot.restored_from(&backup, true), bot] {
        assert_eq!([bot.check(1), bot.check(2)], [Err(AccountRefusal::InvalidKey), Ok(())]);
        assert_eq!([bot.accepts_token([1; 16]), bot.accepts_token([2; 16])], [false, true]);
        assert_eq!(bot.call(link(0, Role::Standard)), Err(AccountRefusal::InvalidLink));
        let grant = BotCall::GrantToken { device: device("web"), token: [1; 16] };
        assert_eq!(bot.call(AccountCall::Bot(grant)), Err(Refusal::new(ErrorCode::TokenRevoked).into()));
        // A late copy of the call that has made the key does not bring it back.
        bot.call(create(key(1, Scope::UsersSignIn))).unwrap();
        assert_eq!(bot.check(1), Err(AccountRefusal::InvalidKey));
    }
}

#[test]
fn token_of_a_key_needs_the_key_or_the_management_under_which_it_was_granted() {
    let id: [u8; 16] = [TokenInfo::API_KEY_MARK, [1; 8]].concat().try_into().unwrap();
    let accepts = |anna: &Anna, issued_at: u64, now: u64| {
        let token = TokenInfo {
            id,
            issued_at: Timestamp(issued_at),
            expires_at: Timestamp(u64::MAX),
            is_bound: true,
        };
        !anna.state().is_orphaned(&token, Timestamp(now))
    };
    let mut with_key = nobody();
    with_key.call(create(NewKey { token: id, ..key(1, Scope::Chat) })).unwrap();
    let managed = opened_by_bot();
    let now = managed.now + 10;
    assert!(accepts(&with_key, now, now));
    assert!(accepts(&managed, now - 999, now));
    for lost in [nobody(), Anna::new(), bot()] {
        assert!(!accepts(&lost, now, now));
    }
    assert!(!accepts(&managed, now - 5_000, now), "the user was made again after a restore");
    assert!(accepts(&managed, now - 5_000, now - 5_000), "the clock was set back");
}

#[test]
fn key_needs_its_secret_expires_and_notes_its_use_hourly() {
    let mut bot = nobody();
    let expires_at = Timestamp(bot.now + DAY_MS);
    bot.call(create(NewKey { expires_at: Some(expires_at), ..key(1, Scope::Chat) })).unwrap();
    let wrong = AccountCall::Bot(BotCall::CheckKey { id: KeyId([1; 8]), secret: LINK });
    for mut anybody in [bot.clone(), nobody(), Anna::new()] {
        assert_eq!(anybody.call(wrong.clone()), Err(AccountRefusal::InvalidKey));
    }
    let first = bot.now;
    for (after_ms, noted_ms) in [(0, 0), (3_599_999, 0), (3_600_000, 3_600_000), (DAY_MS - 1, DAY_MS - 1)] {
        bot.now = first + after_ms;
        bot.check(1).unwrap();
        let used_at = bot.state().account.unwrap().bot.unwrap().keys[0].details.used_at;
        assert_eq!(used_at, Some(Timestamp(first + noted_ms)));
    }
    bot.now = expires_at.0;
    assert_eq!(bot.check(1), Err(AccountRefusal::InvalidKey));
}

#[test]
fn bot_has_ten_valid_keys_and_forgets_the_earliest_revoked_ones() {
    let mut bot = bot();
    (2..=API_KEYS_MAX as u8).for_each(|number| bot.add_key(number).unwrap());
    assert_eq!(bot.add_key(99), Err(AccountRefusal::TooManyKeys));
    for number in API_KEYS_MAX as u8..50 {
        bot.now += 1;
        bot.revoke_key(number).unwrap();
        bot.add_key(number + 1).unwrap();
    }
    assert_eq!(bot.state().account.unwrap().bot.unwrap().keys.len(), 2 * API_KEYS_MAX);
    assert_eq!(
        [bot.check(1), bot.revoke_key(49), bot.revoke_key(20)],
        [Ok(()), Ok(()), Err(AccountRefusal::NoKey)]
    );
}

#[test]
fn bot_gets_no_link_role_or_manager_and_a_person_no_key() {
    for call in [
        AccountCall::Invite { name: None, link: LINK },
        AccountCall::InviteWithRole { name: None, role: Role::Owner, link: LINK },
        AccountCall::Recover { link: LINK, maker: None },
        AccountCall::SetRole { role: Role::Administrator },
        set_manager(Some("shop")),
    ] {
        assert_eq!(bot().call(call), Err(AccountRefusal::IsBot));
    }
    assert_eq!(Anna::new().add_key(1), Err(AccountRefusal::NoBot));
    assert_eq!(Anna::new().call(create(key(1, Scope::Chat))), Err(AccountRefusal::Exists));
    assert!(matches!(bot().call(AccountCall::ReadProfile), Ok(AccountAnswer::Profile { is_bot: true, .. })));
}

#[test]
fn only_an_owner_gives_a_bot_rights_over_users() {
    let on_behalf = |role, call| AccountCall::OnBehalf { role, confirmed_after: None, call: Box::new(call) };
    for scope in Scope::ALL {
        for call in [create(key(2, scope)), AccountCall::Bot(BotCall::AddKey { key: key(2, scope) })] {
            assert!(call.is_for_operators());
            let is_permitted = |role| account::permit(&bot().state(), on_behalf(role, call.clone())).is_ok();
            assert_eq!(
                [Role::Standard, Role::Administrator, Role::Owner].map(is_permitted),
                [false, scope == Scope::Chat, true]
            );
        }
    }
    let mut anna = Anna::new();
    assert_eq!(
        anna.call(on_behalf(Role::Administrator, set_manager(Some("shop")))),
        Err(AccountRefusal::OwnersOnly)
    );
    assert!(anna.call(on_behalf(Role::Owner, by("shop", grant()))).is_err());
}

#[test]
fn only_the_manager_acts_on_a_user() {
    let put = ManagerCall::Put { name: "Other".parse().unwrap(), is_listed: None };
    let revoke = ManagerCall::RevokeDevice { device: device("phone"), is_lost: true };
    let mut with_token = nobody();
    with_token.revoke_now(Revoked::AllTokens);
    assert_eq!(with_token.call(by("shop", put.clone())), Err(AccountRefusal::Exists));
    for (mut anna, bot) in [(Anna::new(), "shop"), (opened_by_bot(), "other"), (bot(), "anna")] {
        assert_eq!(anna.call(by(bot, put.clone())), Err(AccountRefusal::Exists));
        for call in [ManagerCall::Suspend, ManagerCall::Resume, revoke.clone(), grant(), make_link(CODE)] {
            assert_eq!(anna.call(by(bot, call)), Err(AccountRefusal::NotManaged));
        }
    }
}

#[test]
fn end_of_the_management_closes_the_ways_of_the_bot_also_after_a_restore() {
    let promote = |role| AccountCall::SetRole { role };
    let revoke_tokens = AccountCall::Bot(BotCall::RevokeKeyTokens { bot: user("shop"), token: TOKEN });
    for (calls, expected) in [
        (vec![promote(Role::Standard)], "token new-token link session credentials"),
        (vec![revoke_tokens], "link session credentials"),
        (vec![set_manager(None)], "credentials"),
        (vec![set_manager(Some("other"))], "credentials"),
        (vec![promote(Role::Administrator)], ""),
        (vec![promote(Role::Owner)], ""),
        (vec![set_manager(None), promote(Role::Administrator)], ""),
        (vec![set_manager(Some("other")), promote(Role::Administrator)], ""),
    ] {
        let backup = opened_by_bot();
        let mut anna = backup.clone();
        for call in &calls {
            anna.call(call.clone()).unwrap();
        }
        anna.now += 10_000;
        for anna in [anna.restored_from(&backup, false), anna.restored_from(&backup, true), anna] {
            assert_eq!(anna.ways_of_bot(), expected, "{calls:?}");
        }
    }
}

#[test]
fn promotion_ends_later_credentials_of_the_bot_and_keeps_those_of_the_user() {
    let promote = AccountCall::SetRole { role: Role::Administrator };
    let mut anna = opened_by_bot();
    let password = PasswordHash { memory_kib: 8, passes: 1, salt: [2; 16], hash: [2; 32] };
    let change = CredentialChange::SetPassword(password);
    anna.call(AccountCall::ChangeCredentials { secret: session("phone", 1).secret, change }).unwrap();
    anna.call(promote.clone()).unwrap();
    assert_eq!(anna.ways_of_bot(), "");

    let mut adopted = Anna::new();
    adopted.call(set_manager(Some("shop"))).unwrap();
    let mut recovered = opened_by_bot();
    let maker = Some(LinkMaker { user: user("boss"), access_at: Timestamp(1) });
    recovered.call(AccountCall::Recover { link: CODE, maker }).unwrap();
    recovered.call(use_link(CODE, session("laptop", 2))).unwrap();
    for mut anna in [adopted, recovered] {
        anna.call(promote.clone()).unwrap();
        assert_eq!(anna.state().account.unwrap().credentials.len(), 1);
        assert_eq!(anna.call(set_manager(Some("shop"))), Err(AccountRefusal::NotStandard));
    }
}

#[test]
fn link_of_a_bot_cannot_become_that_of_an_administrator() {
    let mut anna = nobody();
    anna.call(by("shop", ManagerCall::Put { name: "Anna".parse().unwrap(), is_listed: None })).unwrap();
    anna.call(by("shop", make_link(LINK))).unwrap();
    assert_eq!(
        anna.call(AccountCall::ExtendLink { link: LINK, maker: None }),
        Err(AccountRefusal::InvalidLink)
    );
}
