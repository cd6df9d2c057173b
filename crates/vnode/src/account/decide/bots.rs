//! Decides calls about a bot and its API keys.

use iris_server_limits::{API_KEY_TOKEN_S, API_KEY_USE_INTERVAL_MS, API_KEYS_MAX, TOKEN_AHEAD_MS_MAX};
use iris_types::request::TokenInfo;
use iris_types::{DeviceId, ErrorCode, Refusal, Timestamp};

use super::{Decided, Deciding, Situation};
use crate::account::{
    AccountAnswer, AccountRefusal, ApiKey, Bot, BotCall, DisplayName, KeyDetails, KeyId, KeyMaker, NewKey,
    SecretHash,
};
use crate::revocation::Revoked;
use crate::revoke_tokens;

impl Deciding<'_> {
    pub(super) fn bot_call(&mut self, call: BotCall) -> Decided<AccountAnswer> {
        let was_known = self.state.is_known();
        let done = |()| AccountAnswer::Done { was_known };
        match call {
            BotCall::Create { name, key } => self.create_bot(name, &key).map(done),
            BotCall::AddKey { key } => self.add_key(&key).map(done),
            BotCall::RevokeKey { id } => self.revoke_key(id),
            BotCall::CheckKey { id, secret } => self.check_key(id, secret),
            BotCall::GrantToken { device, token } => {
                self.bot()?;
                self.grant_key_token(device, token)
            }
            BotCall::CheckToken { token, issued_at, device } => {
                self.check_token(token, issued_at, device.as_ref())
            }
            BotCall::SetKeyMaker { maker } => self.set_key_maker(maker).map(done),
            BotCall::SetManager { bot } => self.set_manager(bot).map(done),
            BotCall::RevokeKeyTokens { bot, token } => {
                // Otherwise all tokens were revoked when the management ended.
                if self.state.is_managed_by(&bot) {
                    self.revoke_key_tokens(token);
                }
                Ok(done(()))
            }
        }
    }

    /// Refuses a bot, for a call that gives a person's way in or a role.
    pub(super) fn check_person(&self) -> Decided<()> {
        if self.state.is_bot() { Err(AccountRefusal::IsBot) } else { Ok(()) }
    }

    /// Returns the answer that lets an edge issue a token with the id `token`. A revoked device gets one, too, because it
    /// learns of its revocation at its login.
    pub(super) fn grant_key_token(&mut self, device: DeviceId, token: [u8; 16]) -> Decided<AccountAnswer> {
        let account = self.active_account()?;
        let name = account.name.clone();
        let role = account.role;
        // Tokens are dated in whole seconds.
        let at = Timestamp(self.now.0 - self.now.0 % 1_000);
        if self.is_token_revoked(token, Timestamp(u64::MAX)) {
            return Err(Refusal::new(ErrorCode::TokenRevoked).into());
        }
        if self.is_token_revoked(token, at) {
            // All tokens were revoked a moment ago, together with those that are dated slightly ahead.
            return Err(Refusal::after(ErrorCode::Busy, 2 * TOKEN_AHEAD_MS_MAX as u32).into());
        }
        Ok(AccountAnswer::Granted { device, name, at, role })
    }

    fn create_bot(&mut self, name: DisplayName, key: &NewKey) -> Decided<()> {
        if self.bot().is_ok_and(|bot| bot.key_mut(key.id).is_some()) {
            return Ok(()); // The call is repeated.
        }
        self.create_account(name)?.bot = Some(Bot::default());
        self.add_key(key)
    }

    fn add_key(&mut self, new: &NewKey) -> Decided<()> {
        let now = self.now;
        let bot = self.bot()?;
        if bot.key_mut(new.id).is_some() {
            return Ok(()); // The call is repeated.
        }
        if bot.valid_keys(now).count() >= API_KEYS_MAX {
            return Err(AccountRefusal::TooManyKeys);
        }
        let created_at = self.active_account()?.next_change(now);
        let NewKey { id, secret, token, scopes, expires_at } = *new;
        let details =
            KeyDetails { id, token, scopes, created_at, expires_at, used_at: None, revoked_at: None };
        let keys = &mut self.bot()?.keys;
        keys.push(ApiKey { secret, details });
        if keys.len() > 2 * API_KEYS_MAX {
            let ended_at = |key: &ApiKey| key.details.revoked_at.or(key.details.expires_at);
            let ended = keys.iter().enumerate().filter(|(_, key)| !key.details.is_valid(now));
            if let Some((earliest, _)) = ended.min_by_key(|(_, key)| ended_at(key)) {
                keys.remove(earliest);
            }
        }
        self.store_account();
        Ok(())
    }

    fn set_key_maker(&mut self, maker: KeyMaker) -> Decided<()> {
        let bot = self.bot()?;
        bot.key_mut(maker.key).ok_or(AccountRefusal::NoKey)?;
        let keys: Vec<KeyId> = bot.keys.iter().map(|key| key.details.id).collect();
        let makers = &mut self.state.account.as_deref_mut().ok_or(AccountRefusal::NoAccount)?.key_makers;
        makers.retain(|other| other.key != maker.key && keys.contains(&other.key));
        makers.push(maker);
        self.store_account();
        Ok(())
    }

    /// Revokes a key. A repeated call reports it again, and so makes up for a lost report.
    fn revoke_key(&mut self, id: KeyId) -> Decided<AccountAnswer> {
        let now = self.now;
        let key = &mut self.bot()?.key_mut(id).ok_or(AccountRefusal::NoKey)?.details;
        key.revoked_at.get_or_insert(now);
        let key = *key;
        self.report(now, Revoked::ApiKey(id));
        self.revoke_key_tokens(key.token);
        self.store_account();
        self.key_answer(key)
    }

    /// Checks a key. The refusal of a wrong one does not tell if the bot exists.
    fn check_key(&mut self, id: KeyId, secret: SecretHash) -> Decided<AccountAnswer> {
        let now = self.now;
        let key = self.bot().ok().and_then(|bot| bot.key_mut(id));
        let key = key.filter(|key| key.secret == secret && key.details.is_valid(now));
        let mut details = key.ok_or(AccountRefusal::InvalidKey)?.details;
        self.active_account()?;
        let is_due = details.used_at.is_none_or(|at| now.0.abs_diff(at.0) >= API_KEY_USE_INTERVAL_MS);
        if is_due && !self.situation.is_full {
            details.used_at = Some(now);
            self.bot()?.key_mut(id).ok_or(AccountRefusal::InvalidKey)?.details = details;
            self.store_account();
        }
        self.key_answer(details)
    }

    /// Refuses a token that is revoked itself, or whose device is.
    pub(super) fn check_token(
        &self,
        id: [u8; 16],
        issued_at: Timestamp,
        device: Option<&DeviceId>,
    ) -> Decided<AccountAnswer> {
        let token = TokenInfo { id, issued_at, expires_at: self.now, is_bound: device.is_some() };
        let is_device_revoked = device.is_some_and(|device| self.state.check_device(device).is_err());
        if is_device_revoked || self.state.is_revoked(&token) || self.state.is_orphaned(&token, self.now) {
            return Err(Refusal::new(ErrorCode::TokenRevoked).into());
        }
        Ok(AccountAnswer::SignedIn)
    }

    /// Revokes the id that a key's tokens share. The worker closes their connections because of the report.
    fn revoke_key_tokens(&mut self, id: [u8; 16]) {
        let Situation { user, chunk, .. } = self.situation;
        let expires_at = self.now.plus_millis(TOKEN_AHEAD_MS_MAX + API_KEY_TOKEN_S * 1_000);
        let event = revoke_tokens::revoke_token(self.state, user, (id, expires_at), self.now, chunk);
        self.changes.events.push(event);
        self.report(self.now, Revoked::Token { id, expires_at });
        self.end_sessions(|session| session.token == id);
    }

    fn is_token_revoked(&self, id: [u8; 16], issued_at: Timestamp) -> bool {
        self.state.is_revoked(&TokenInfo { id, issued_at, expires_at: self.now, is_bound: true })
    }

    fn key_answer(&self, key: KeyDetails) -> Decided<AccountAnswer> {
        let name = self.state.account.as_ref().ok_or(AccountRefusal::NoAccount)?.name.clone();
        Ok(AccountAnswer::Key { name, key })
    }

    fn bot(&mut self) -> Decided<&mut Bot> {
        let account = self.state.account.as_deref_mut().ok_or(AccountRefusal::NoAccount)?;
        account.bot.as_mut().ok_or(AccountRefusal::NoBot)
    }
}
