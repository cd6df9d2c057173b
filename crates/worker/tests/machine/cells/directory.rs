//! The user directory of each cell.

use iris_types::{CellId, ErrorCode, Format};
use iris_vnode::account::{AccountAnswer, AccountCall, CellCall, Role, SecretHash, Shard, WordSearch, Words};
use iris_worker::{AdminCommand, AdminId, Input, WorkerLimits};

use super::regions::Regions;
use crate::shared_ids::keep_first_format;
use crate::world::{World, small, user};

const DONE: AccountAnswer = AccountAnswer::Done { was_known: true };

impl Regions {
    /// Makes a call in the cell `at`, and lets time pass until it is answered.
    pub(super) fn call(&mut self, at: usize, name: &str, call: AccountCall) -> AccountAnswer {
        self.cells[at].revoke(AdminCommand::of_account_call(user(name), call));
        for _ in 0..2_000 {
            if let Some(answer) = self.cells[at].admin.pop() {
                return answer.of_account_call();
            }
            self.step(10);
        }
        panic!("no answer in 20 s");
    }

    /// Returns the users whom the directory of `cell` proposes for a word, when it is asked from the first cell.
    pub(super) fn proposed(&mut self, cell: u16, word: &str) -> Vec<String> {
        let mut found = Vec::new();
        for shard in Shard::all() {
            let call = AccountCall::InCell { cell: Some(CellId(cell)), call: search(shard, word) };
            let AccountAnswer::Users { users, .. } = self.call(0, "any", call) else { panic!("no users") };
            found.extend(users.iter().map(ToString::to_string));
        }
        found
    }
}

pub(super) fn invitation(name: &str) -> AccountCall {
    AccountCall::Invite { name: name.parse().ok(), link: SecretHash([1; 32]) }
}

fn search(shard: Shard, word: &str) -> CellCall {
    let wanted = Words::of(word);
    let search = WordSearch { wanted, word: word.to_owned(), from: <_>::default(), rows: 100, after: None };
    CellCall::Search { shard, search }
}

fn listing(text: Option<&str>) -> AccountCall {
    AccountCall::InCell {
        cell: None,
        call: CellCall::List { user: user("anna"), words: text.map(Words::of) },
    }
}

#[test]
fn user_is_listed_at_home_and_in_the_first_home_and_a_move_lists_the_user_at_the_new_one() {
    let mut regions = Regions::new(3, small());
    let bert = regions.user_in(1, "bert");
    let counts = |regions: &mut Regions, word| [0, 1, 2].map(|cell| regions.proposed(cell, word).len());
    regions.call(0, &bert, invitation("Bert Brown"));
    assert_eq!(regions.call(0, &bert, AccountCall::UpdateListing), DONE);
    assert_eq!(counts(&mut regions, "bro"), [0, 1, 0]);

    regions.move_home(&bert, 2);
    assert_eq!(counts(&mut regions, "bro"), [0, 1, 1]);
    regions.call(0, &bert, AccountCall::Rename { name: "Bert Green".parse().unwrap() });
    assert_eq!(regions.call(0, &bert, AccountCall::UpdateListing), DONE);
    regions.cells.iter_mut().for_each(World::restart);
    assert_eq!(counts(&mut regions, "bro"), [0, 0, 0]);
    assert_eq!(counts(&mut regions, "gre"), [0, 1, 1]);
}

#[test]
fn changes_of_one_user_in_one_chunk_leave_no_row_of_an_earlier_name() {
    for step in [|_: &mut World| (), World::restart_without_cache] {
        let mut regions = Regions::new(1, WorkerLimits::default());
        regions.call(0, "any", listing(Some("first")));
        regions.cells[0].settle();
        step(&mut regions.cells[0]);
        for (number, text) in (1..).zip(["second", "third"]) {
            let command = AdminCommand::of_account_call(user("any"), listing(Some(text)));
            regions.cells[0].tell(0, Input::Admin { id: AdminId(number), command });
        }
        regions.pass(100);
        assert_eq!(std::mem::take(&mut regions.cells[0].admin).len(), 2);
        assert_eq!(["first", "second", "third"].map(|word| regions.proposed(0, word).len()), [0, 0, 1]);
        assert_eq!(regions.call(0, "any", listing(None)), DONE);
        assert_eq!(regions.proposed(0, "third").len(), 0);
    }
}

#[test]
fn call_is_refused_without_a_role_before_the_upgrade_and_for_a_silent_or_unknown_cell() {
    let mut regions = Regions::new(2, small());
    let refusal = |code: ErrorCode| AccountAnswer::Refused(iris_types::Refusal::new(code).into());
    let on_behalf =
        |role| AccountCall::OnBehalf { role, confirmed_after: None, call: Box::new(listing(None)) };
    assert_eq!(regions.call(0, "any", on_behalf(Role::Standard)), refusal(ErrorCode::NotAllowed));
    assert_eq!(regions.call(0, "any", on_behalf(Role::Administrator)), DONE);

    regions.cells[0].tell_all(|| Input::SilentCells([CellId(1)].into()));
    let began = regions.cells[0].mono;
    for cell in [1, 2] {
        let read = AccountCall::InCell { cell: Some(CellId(cell)), call: CellCall::ReadSettings };
        assert_eq!(regions.call(0, "any", read), refusal(ErrorCode::Unavailable));
    }
    assert_eq!(regions.cells[0].mono, began);

    keep_first_format(&mut regions.cells[1]);
    assert_eq!(regions.call(1, "any", listing(None)), refusal(ErrorCode::UnknownOpcode));
    regions.cells[1].tell_all(|| Input::Format(Format::NEWEST));
    assert_eq!(regions.call(1, "any", listing(None)), DONE);
}
