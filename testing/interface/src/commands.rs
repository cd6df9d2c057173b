//! Commands, flags and their values, as `--help` shows them.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

use anyhow::Result;

use crate::listing::Facts;
use crate::process;

/// Lists the command line of `iris`. Commands and flags of `released` that are hidden now are tried.
pub(crate) fn list(iris: &Path, released: &Facts) -> Result<Facts> {
    let mut facts = Facts::new();
    let mut unread = vec!["iris".to_owned()];
    while let Some(command) = unread.pop() {
        let help = process::output(invocation(iris, &command).arg("--help"))?;
        let (shown, mut subcommands) = read_help(&command, &help);
        for rest in released.iter().filter_map(|fact| fact.strip_prefix(&command)?.strip_prefix(' ')) {
            let name = format!("{command} {rest}");
            if rest.contains(':') || shown.contains(&name) || subcommands.contains(&name) {
                continue;
            }
            if !rest.starts_with('-') {
                if !rest.contains(' ') && process::refusal(invocation(iris, &name).arg("--help"))?.is_none() {
                    subcommands.insert(name);
                }
            } else if is_flag_accepted(iris, &name)? {
                // The default and the values of a hidden flag cannot be seen, so they count as unchanged.
                let details = format!("{name}: ");
                facts.extend(released.iter().filter(|fact| fact.starts_with(&details)).cloned());
                facts.insert(name);
            }
        }
        facts.extend(shown);
        unread.extend(subcommands);
    }
    Ok(facts)
}

/// Returns the invocation of the binary with the words that follow `iris` in `words`.
fn invocation(iris: &Path, words: &str) -> Command {
    let mut command = Command::new(iris);
    command.args(words.split(' ').skip(1));
    command
}

/// Returns `true` if the binary knows a flag like `iris bench latency --kills <value>`. Nothing is carried out.
fn is_flag_accepted(iris: &Path, fact: &str) -> Result<bool> {
    let without_value = fact.strip_suffix(" <value>");
    let refusal = process::refusal(invocation(iris, without_value.unwrap_or(fact)).arg("--help"))?;
    Ok(match without_value {
        Some(_) => refusal.is_some_and(|text| text.contains("a value is required")),
        None => refusal.is_none(),
    })
}

/// Returns the facts in the help of a command, and its subcommands.
fn read_help(command: &str, help: &str) -> (Facts, BTreeSet<String>) {
    let mut facts = Facts::from([command.to_owned()]);
    let mut subcommands = BTreeSet::new();
    let mut section = "";
    let mut subject = String::new();
    let mut arguments = 0;
    for line in help.lines() {
        let text = line.trim_start();
        let is_entry = (2..=6).contains(&(line.len() - text.len()));
        let entry = text.split("  ").next().unwrap_or_default();
        if let Some(usage) = line.strip_prefix("Usage: ") {
            facts.extend(requirements(usage).iter().map(|what| format!("{command}: requires {what}")));
        } else if text == line && line.ends_with(':') {
            section = line;
        } else if section == "Commands:" {
            if is_entry && entry != "help" {
                subcommands.insert(format!("{command} {entry}"));
            }
            continue;
        } else if is_entry && section == "Arguments:" {
            arguments += 1;
            subject = format!("{command} <argument {arguments}>");
            facts.insert(subject.clone());
        } else if is_entry && entry.starts_with('-') {
            let value = if entry.contains('<') { " <value>" } else { "" };
            for flag in entry.split([',', ' ']).filter(|word| word.starts_with('-')) {
                subject = format!("{command} {flag}{value}");
                facts.extend((!matches!(flag, "-h" | "--help")).then(|| subject.clone()));
            }
        }
        if !subject.is_empty() {
            facts.extend(details(text).iter().map(|detail| format!("{subject}: {detail}")));
        }
    }
    (facts, subcommands)
}

/// Returns the flags and arguments that a line of usage names outside of square brackets.
fn requirements(usage: &str) -> Vec<String> {
    let mut required = Vec::new();
    let mut arguments = 0;
    let mut previous = "";
    for word in usage.split(' ') {
        let is_value = word.starts_with('<') && previous.contains("--") && !previous.ends_with('>');
        if word.starts_with("--") {
            required.push(word.to_owned());
        } else if word.starts_with("<--") {
            required.push("one of several flags".to_owned());
        } else if word.starts_with('<') && !is_value && word != "<COMMAND>" {
            arguments += 1;
            required.push(format!("argument {arguments}"));
        }
        previous = word;
    }
    required
}

/// Returns what a line of help says about the default, the values and the environment variable of a flag.
fn details(text: &str) -> Vec<String> {
    let bracket = |label: &str| Some(text.split_once(label)?.1.split_once(']')?.0);
    let mut details = Vec::new();
    // A default with a space is a description for people.
    details.extend(
        bracket("[default: ").filter(|value| !value.contains(' ')).map(|value| format!("default {value}")),
    );
    details.extend(
        bracket("[env: ").and_then(|pair| pair.split('=').next()).map(|name| format!("variable {name}")),
    );
    let listed = bracket("[possible values: ").into_iter().flat_map(|values| values.split(", "));
    let described = text.strip_prefix("- ").and_then(|item| item.split(':').next());
    details.extend(listed.chain(described).map(|value| format!("takes {value}")));
    details
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_layouts_of_help_are_read() {
        let help = "\
Does something

Usage: iris do [OPTIONS] --user <USER> <DIR>

Commands:
  more  Does more [default: no]
  help  Print this message

Arguments:
  <DIR>  Directory

Options:
      --user <USER>  Name [env: IRIS_USER=] [default: a free one]
  -q, --quiet        Say less
      --log <LOG>
          Format

          Possible values:
          - text: For people

          [default: text]
      --role <ROLE>  Role [possible values: edge, core]
  -h, --help         Print help
";
        let (facts, subcommands) = read_help("iris do", help);
        let expected = [
            "iris do",
            "iris do --log <value>",
            "iris do --log <value>: default text",
            "iris do --log <value>: takes text",
            "iris do --quiet",
            "iris do --role <value>",
            "iris do --role <value>: takes core",
            "iris do --role <value>: takes edge",
            "iris do --user <value>",
            "iris do --user <value>: variable IRIS_USER",
            "iris do -q",
            "iris do <argument 1>",
            "iris do: requires --user",
            "iris do: requires argument 1",
        ];
        assert_eq!(Vec::from_iter(facts), expected);
        assert_eq!(Vec::from_iter(subcommands), ["iris do more"]);
    }
}
