//! Finds webhooks and API keys: all of them page by page, those of one person, or one by its name.

use std::collections::BTreeMap;

use futures_util::future::join_all;
use iris_server_files::wall;
use iris_server_limits::{DIRECTORY_ANSWER_USERS_MAX, GROUP_SEARCH_READS_MAX, GROUP_SEARCH_STEPS_MAX};
use iris_types::{ConversationId, ErrorCode, Timestamp, UserId};
use iris_vnode::account::{AccountAnswer, AccountCall, AccountRefusal, GroupCursor, Standing, Summary};
use iris_vnode::hooks::HookAction;
use iris_vnode::stored_hook::Tenure;

use super::{Gap, MakerState, Parsed, Secret, SecretName, SecretRefusal, Secrets, ask_hooks};
use crate::cells::is_before_upgrade;
use crate::entrance::Failure;
use crate::operator::{Operator, UNAVAILABLE};
use crate::{directory, ownerless};

/// Beginning of the text of a [`Cursor::Bots`].
const BOTS: &str = "bots:";

/// Position in the list of all secrets, which has the API keys first.
pub enum Cursor {
    Bots { after: Option<UserId> },
    Groups(GroupCursor),
}

/// A list that is being collected.
struct Search<'a, O> {
    operator: &'a O,
    found: Secrets,
}

impl Cursor {
    /// Reads the `next` of a page. Without one, the list begins.
    pub fn parse(text: Option<&str>) -> Option<Self> {
        let Some(text) = text else { return Some(Self::Bots { after: None }) };
        match text.strip_prefix(BOTS) {
            Some(bot) => UserId::new(bot).ok().map(|bot| Self::Bots { after: Some(bot) }),
            None => ownerless::cursor(text).map(Self::Groups),
        }
    }
}

/// Looks at a bounded number of bots, vnodes and groups.
pub async fn page(operator: &impl Operator, from: Cursor) -> Secrets {
    let mut search = Search { operator, found: Secrets::default() };
    search.found.next = match from {
        Cursor::Bots { after } => match search.add_bots(after.as_ref()).await {
            Some(last) => Some(format!("{BOTS}{last}")),
            None => search.scan_groups(GroupCursor::default()).await,
        },
        Cursor::Groups(from) => search.scan_groups(from).await,
    };
    search.finish().await
}

/// Returns the secrets that `user` has made, also in groups that the user has left, and the API keys whose maker is unknown.
pub async fn of_person(operator: &impl Operator, user: &UserId) -> Secrets {
    let mut search = Search { operator, found: Secrets::default() };
    let mut after = None;
    loop {
        let answer = operator.ask(user, AccountCall::ListGroupsEver { after }).await;
        // A failure is noted as a gap.
        let Some(AccountAnswer::Groups { groups, next, .. }) = search.note(answer) else { break };
        search.add_groups(&groups).await;
        after = next;
        if after.is_none() {
            break;
        }
    }
    let mut last = search.add_bots(None).await;
    while last.is_some() {
        last = search.add_bots(last.as_ref()).await;
    }
    search.found.secrets.retain(|secret| match &secret.maker {
        Some(maker) => maker == user.as_str(),
        None => secret.maker_state == MakerState::Unknown,
    });
    search.finish().await
}

pub(super) async fn one(operator: &impl Operator, name: &SecretName) -> Result<Secret, Failure> {
    let mut search = Search { operator, found: Secrets::default() };
    let read = match name.parse()? {
        Parsed::Webhook(group, _) => read_group(operator, group).await,
        Parsed::Key(bot, _) => read_bot(operator, &bot).await,
    };
    search.found.secrets = read.map_err(Failure::Refused)?;
    search.found.secrets.retain(|secret| secret.name == *name);
    search.finish().await.secrets.pop().ok_or(Failure::Secret(SecretRefusal::NoSecret))
}

impl<O: Operator> Search<'_, O> {
    /// Adds the keys of one page of bots. Returns the last of those bots if there may be more.
    async fn add_bots(&mut self, after: Option<&UserId>) -> Option<UserId> {
        let found = directory::index(self.operator, None, after).await;
        if !found.unanswered.is_empty() && self.found.gap.is_none() {
            self.found.gap = Some(Gap::Unread);
        }
        let bots: Vec<UserId> = found.users.into_iter().collect();
        for part in bots.chunks(GROUP_SEARCH_READS_MAX) {
            let reads: Vec<_> = part.iter().map(|bot| read_bot(self.operator, bot)).collect();
            self.add(join_all(reads).await);
        }
        bots.last().filter(|_| bots.len() >= DIRECTORY_ANSWER_USERS_MAX).cloned()
    }

    /// Adds the webhooks of some groups from `from` on. Returns the text of the position behind them.
    async fn scan_groups(&mut self, from: GroupCursor) -> Option<String> {
        let mut next = Some(from);
        let mut scans = 0;
        let mut reads = 0;
        while let Some(from) = next.filter(|_| scans.max(reads) < GROUP_SEARCH_STEPS_MAX) {
            let answer = self.operator.scan_groups(from).await;
            let (groups, later) = self.note(answer)?;
            self.add_groups(&groups).await;
            next = later.filter(|_| self.found.gap != Some(Gap::Upgrading));
            scans += 1;
            reads += groups.len();
        }
        next.map(ownerless::cursor_text)
    }

    async fn add_groups(&mut self, groups: &[ConversationId]) {
        for part in groups.chunks(GROUP_SEARCH_READS_MAX) {
            let reads: Vec<_> = part.iter().map(|group| read_group(self.operator, *group)).collect();
            self.add(join_all(reads).await);
        }
    }

    fn add(&mut self, reads: Vec<Result<Vec<Secret>, AccountRefusal>>) {
        for read in reads {
            let secrets = self.note(read).unwrap_or_default();
            self.found.secrets.extend(secrets);
        }
    }

    /// Returns what was read, or records that the list has a gap. So one damaged group does not hide the others.
    fn note<T>(&mut self, read: Result<T, AccountRefusal>) -> Option<T> {
        let gap = |refusal| if is_before_upgrade(refusal) { Gap::Upgrading } else { Gap::Unread };
        read.map_err(|refusal| self.found.gap = Some(gap(refusal))).ok()
    }

    /// Looks up the makers.
    async fn finish(mut self) -> Secrets {
        let mut states: BTreeMap<UserId, MakerState> = BTreeMap::new();
        let mut secrets = std::mem::take(&mut self.found.secrets);
        for secret in &mut secrets {
            // A secret without a maker has its state already.
            let Some(maker) = secret.maker.as_deref().and_then(|maker| UserId::new(maker).ok()) else {
                continue;
            };
            secret.maker_state = match states.get(&maker) {
                Some(state) => *state,
                None => {
                    let read = read_state(self.operator, &maker).await;
                    self.note(read).unwrap_or(MakerState::Unknown)
                }
            };
            states.insert(maker, secret.maker_state);
            let is_gone =
                matches!(secret.maker_state, MakerState::Suspended | MakerState::Erased | MakerState::Left);
            secret.left_behind = is_gone && !secret.taken_over;
        }
        Secrets { secrets, ..self.found }
    }
}

impl Secret {
    /// Returns a secret whose maker has not been looked up yet.
    fn new(
        name: SecretName,
        title: &str,
        maker: Option<&UserId>,
        made_at: Timestamp,
        tenure: Tenure,
    ) -> Self {
        let is_of_server = maker.is_none() && tenure != Tenure::Unrecorded;
        Self {
            name,
            title: title.to_owned(),
            maker: maker.map(UserId::to_string),
            maker_state: if is_of_server { MakerState::Server } else { MakerState::Unknown },
            made_at: made_at.0,
            ends_with_erasure: maker.is_some() && tenure == Tenure::Personal,
            taken_over: tenure == Tenure::TakenOver,
            left_behind: false,
        }
    }
}

async fn read_group(operator: &impl Operator, group: ConversationId) -> Result<Vec<Secret>, AccountRefusal> {
    let (title, hooks) = match ask_hooks(operator, group, HookAction::Read).await {
        Ok(AccountAnswer::Hooks { title, hooks }) => (title, hooks),
        Ok(_) => return Err(UNAVAILABLE),
        Err(AccountRefusal::Other(refusal)) if refusal.code == ErrorCode::UnknownConversation => {
            return Ok(Vec::new());
        }
        Err(refusal) => return Err(refusal),
    };
    let secrets = hooks.iter().map(|hook| {
        let name = SecretName::Webhook { group: group.to_string(), webhook: hook.name.as_str().to_owned() };
        Secret::new(name, title.as_str(), Some(&hook.added_by), hook.added_at, hook.tenure)
    });
    Ok(secrets.collect())
}

async fn read_bot(operator: &impl Operator, bot: &UserId) -> Result<Vec<Secret>, AccountRefusal> {
    let Summary { name: title, api_keys, key_makers, .. } = match operator.summary(bot).await {
        // The index also has the names whose creation was refused.
        Err(AccountRefusal::NoAccount | AccountRefusal::Erased) => return Ok(Vec::new()),
        summary => summary?,
    };
    let secrets = api_keys.into_iter().flatten().filter(|key| key.is_valid(wall())).map(|key| {
        let name = SecretName::Key { bot: bot.to_string(), key: key.id.to_string() };
        let maker = key_makers.iter().find(|maker| maker.key == key.id);
        let tenure = maker.map_or(Tenure::Unrecorded, |maker| maker.tenure);
        Secret::new(name, title.as_str(), maker.and_then(|maker| maker.user.as_ref()), key.created_at, tenure)
    });
    Ok(secrets.collect())
}

async fn read_state(operator: &impl Operator, user: &UserId) -> Result<MakerState, AccountRefusal> {
    match operator.ask(user, AccountCall::ReadStanding).await {
        Ok(AccountAnswer::Standing(Standing::Active)) => Ok(MakerState::Active),
        Ok(AccountAnswer::Standing(Standing::Suspended)) => Ok(MakerState::Suspended),
        Ok(AccountAnswer::Standing(Standing::Left)) => Ok(MakerState::Left),
        Ok(_) => Err(UNAVAILABLE),
        Err(AccountRefusal::Erased) => Ok(MakerState::Erased),
        Err(refusal) => Err(refusal),
    }
}
