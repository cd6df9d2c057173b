//! Lists the open groups, and joins one.

use iris_client::{OpenGroup, OpenGroups, Relation, Target};
use iris_client_core::Query;
use iris_types::GroupChange;

use super::App;
use crate::tui::panel::Panel;
use crate::tui::wrap::one_line;
use crate::words::t;

impl App {
    /// Shows the open groups, or with `title` joins the one that has it.
    pub(crate) fn open_groups_found(&mut self, title: Option<&str>, found: Result<OpenGroups, String>) {
        match (found, title) {
            (Err(reason), _) => self.show_error(t!("refused", reason = reason)),
            (Ok(list), Some(title)) => self.join_by_title(&list.groups, title),
            (Ok(list), None) => self.panel = Some(Panel::new(t!("open-groups"), lines(list))),
        }
    }

    /// Takes a whole title first, and else a part of one. Groups with the same title are told apart by their ids.
    fn join_by_title(&mut self, groups: &[OpenGroup], title: &str) {
        let wanted = title.to_lowercase();
        let is_named =
            |group: &&OpenGroup| group.title.to_lowercase() == wanted || group.group.to_string() == wanted;
        let mut fitting = Vec::from_iter(groups.iter().filter(is_named));
        if fitting.is_empty() {
            fitting.extend(groups.iter().filter(|group| group.title.to_lowercase().contains(&wanted)));
        }
        match fitting[..] {
            [] => self.show_error(t!("no-such-open-group", name = title)),
            [only] if only.relation == Relation::Member => self.open_target(Target::Group(only.group)),
            [only] => self.change(
                Query::ChangeGroup { group: only.group, change: GroupChange::Join },
                t!("asked-to-join"),
            ),
            _ => {
                let names = Vec::from_iter(
                    fitting.iter().map(|it| format!("{} ({})", one_line(&it.title), it.group)),
                );
                self.show_error(t!("ambiguous", names = names.join(", ")));
            }
        }
    }
}

fn lines(mut list: OpenGroups) -> Vec<String> {
    list.groups.sort_by_key(|group| group.title.to_lowercase());
    let mut lines = Vec::new();
    for group in &list.groups {
        let members = t!("members", count = group.members);
        lines.push(t!(
            "open-group-item",
            title = one_line(&group.title),
            members = members,
            relation = group.relation.name()
        ));
        lines.extend((!group.description.is_empty()).then(|| format!("  {}", one_line(&group.description))));
    }
    lines.extend([
        String::new(),
        if list.groups.is_empty() { t!("no-open-groups") } else { t!("how-to-join") },
    ]);
    lines.extend(list.is_incomplete.then(|| t!("open-groups-incomplete")));
    lines
}
