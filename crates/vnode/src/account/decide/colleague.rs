//! Decides who is a colleague.

use super::{Decided, Deciding};
use crate::account::{Account, AccountAnswer, AccountRefusal, ColleagueCall, ColleagueDecision};
use crate::revocation::Revoked;

impl Deciding<'_> {
    pub(super) fn colleague_call(&mut self, call: ColleagueCall) -> Decided<AccountAnswer> {
        let undecided = self.state.account.as_deref().filter(|account| account.colleague.is_none());
        match call {
            ColleagueCall::Set { is_colleague } => self.set_colleague(is_colleague)?,
            ColleagueCall::Welcome if undecided.is_some_and(|account| account.bot.is_none()) => {
                self.decide_colleague(true);
            }
            ColleagueCall::Settle { by_provider } => match undecided {
                Some(account) if account.sign_on.is_some() => {
                    self.decide_colleague(by_provider && account.is_own_person());
                }
                // A provider that the user connects later must not end this.
                Some(account) if account.is_colleague() => self.decide_colleague(true),
                _ => {}
            },
            ColleagueCall::EndArrival => {
                let decision = self.state.account.as_mut().and_then(|account| account.colleague.as_mut());
                if decision.is_some_and(|it| std::mem::take(&mut it.awaits_default_groups)) {
                    self.store_account();
                }
            }
            ColleagueCall::Read | ColleagueCall::Welcome => {}
        }
        let account = self.state.account.as_deref();
        let decision = account.and_then(|account| account.colleague);
        Ok(AccountAnswer::Colleague {
            is_colleague: account.is_some_and(Account::is_colleague),
            is_decided: decision.is_some(),
            awaits_default_groups: decision.is_some_and(|it| it.awaits_default_groups),
        })
    }

    fn set_colleague(&mut self, is_colleague: bool) -> Decided<()> {
        self.check_person()?;
        if !crate::recipients::exists(self.state) {
            return Err(AccountRefusal::NoAccount);
        }
        // The user of a back-end gets a row, but no way to sign in.
        let implicit = || Box::new(Account { is_made_by_token: true, ..Account::new(self.situation.user) });
        let account = self.state.account.get_or_insert_with(implicit);
        let awaits_default_groups = is_colleague
            && (!account.is_colleague() || account.colleague.is_some_and(|it| it.awaits_default_groups));
        let at = account.next_change(self.now);
        account.colleague = Some(ColleagueDecision { is_colleague, at, awaits_default_groups });
        // This is reported also if the user was no colleague, so that repeating a command makes up for a lost report.
        if !is_colleague {
            self.report(at, Revoked::Colleague);
        }
        self.store_account();
        Ok(())
    }

    fn decide_colleague(&mut self, is_colleague: bool) {
        let is_new = self.state.devices.as_ref().is_none_or(|devices| devices.list.is_empty());
        if let Some(account) = &mut self.state.account {
            // "Add all colleagues" skips a provider's user until this decision.
            let is_new = is_new || account.sign_on.is_some();
            // The date is that of the account's last change, so that each later withdrawal outranks this.
            let at = account.changed_at;
            account.colleague =
                Some(ColleagueDecision { is_colleague, at, awaits_default_groups: is_colleague && is_new });
        }
        self.store_account();
    }
}
