//! Reports of messages. The first `/report` shows who would get one, and the second sends it.

use iris_client::{AbuseReport, Item, MessageItem, Target, UserId};
use iris_client_core::Draft;

use super::super::effect::Effect;
use super::App;
use crate::words::t;

impl App {
    pub(super) fn report(&mut self, item: &Item, content: &MessageItem, comment: &str, is_selected: bool) {
        if item.from == self.me {
            return self.show_error(t!("report-own"));
        }
        let shown = self.report_recipients.take().filter(|(key, _)| is_selected && *key == item.key);
        let Some((_, recipients)) = shown else {
            return self.effects.push(Effect::FindAdministrators {
                key: item.key.clone(),
                reported: item.from.clone(),
                comment: comment.to_owned(),
            });
        };
        let group = self.thread().filter(|thread| thread.is_group()).map(|thread| thread.title.clone());
        let time = jiff::Timestamp::from_millisecond(i64::try_from(item.sent_at.0).unwrap_or_default())
            .unwrap_or_default();
        let origin = format!("{}\n{}\n{time:.0}", item.from, group.unwrap_or_else(|| t!("report-direct")));
        let file = content.file.as_ref().map(|file| format!("[{}] ", file.name)).unwrap_or_default();
        let words = format!("{file}{}", content.text);
        let text = AbuseReport::new(&t!("report-heading"), &origin, &words, comment).to_text();
        self.show_notice(t!("report-sent", user = item.from));
        for recipient in recipients {
            self.send_to(Target::User(recipient), Draft::message(&text, None, None), Some(&text));
        }
    }

    /// Asks the user whether these administrators are to get the item with `key`.
    pub(in crate::tui) fn administrators_found(
        &mut self,
        key: String,
        comment: &str,
        found: Result<Vec<UserId>, String>,
    ) {
        match found {
            Err(error) => self.show_error(error),
            Ok(users) if users.is_empty() => self.show_error(t!("report-nobody")),
            Ok(users) => {
                let names: Vec<&str> = users.iter().map(UserId::as_str).collect();
                self.view.select(key.clone());
                self.begin_command(
                    &format!("/report {comment}"),
                    t!("confirm-report", names = names.join(", ")),
                );
                self.report_recipients = Some((key, users));
            }
        }
    }
}
