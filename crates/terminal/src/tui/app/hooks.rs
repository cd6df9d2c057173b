//! Shows the webhooks of a group.

use iris_client::{Hook, HookRefusal, QueryNumber};

use super::super::panel::Panel;
use super::super::wrap::one_line;
use super::App;
use crate::words::{t, translated};

impl App {
    /// Shows the answer to a command about webhooks. `url` is that of a new one.
    pub(crate) fn hooks_listed(
        &mut self,
        query: QueryNumber,
        result: &Result<Vec<Hook>, HookRefusal>,
        url: Option<String>,
    ) {
        self.purposes.remove(&query);
        let hooks = match result {
            Ok(hooks) => hooks,
            Err(refusal) => {
                return self.show_error(translated(&refusal.name().replace('_', "-"), &[], refusal));
            }
        };
        let line =
            |hook: &Hook| t!("webhook-item", name = one_line(hook.name.as_str()), user = hook.added_by);
        let mut lines: Vec<String> = hooks.iter().map(line).collect();
        if hooks.is_empty() {
            lines.push(t!("no-webhooks"));
        }
        if let Some(url) = url {
            lines.extend([String::new(), t!("webhook-url"), url]);
        }
        self.panel = Some(Panel::new(t!("webhooks"), lines));
    }
}
