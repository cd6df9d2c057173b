//! Decides calls about subscriptions to notifications.

use iris_types::{ErrorCode, Refusal};

use super::{Decided, Deciding};
use crate::account::{AccountAnswer, Audience, NotificationCall};

impl Deciding<'_> {
    pub(super) fn notifications(&mut self, call: NotificationCall) -> Decided<AccountAnswer> {
        let has_changed = match call {
            NotificationCall::Subscribe { secret, subscription } => {
                self.live_session(secret)?;
                self.active_account()?.subscribe(secret, Some(&subscription))
            }
            NotificationCall::Unsubscribe { secret } => {
                self.live_session(secret)?;
                self.active_account()?.subscribe(secret, None)
            }
            NotificationCall::Forget { subscription } => self.active_account()?.forget(&subscription),
            NotificationCall::Find { secret, endpoint } => {
                self.live_session(secret)?;
                let sessions = &self.active_account()?.sessions;
                let mut stored = sessions.iter().filter_map(|session| session.subscription.as_deref());
                return Ok(AccountAnswer::Done {
                    was_known: stored.any(|stored| stored.endpoint == endpoint),
                });
            }
            NotificationCall::Test { secret } => {
                self.live_session(secret)?;
                return Ok(AccountAnswer::Audience(Audience::all(self.state, self.situation.user, self.now)));
            }
            // The worker answers this, because it needs a user conversation.
            NotificationCall::Select { .. } => return Err(Refusal::new(ErrorCode::WrongState).into()),
        };
        if has_changed {
            self.store_account();
        }
        Ok(AccountAnswer::Done { was_known: true })
    }
}
