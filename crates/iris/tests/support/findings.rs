//! Reads the output of `iris doctor`, and runs it under other conditions.

use std::process::Command;

use super::configured::Configured;
use super::run;

/// Runs a script of the shell that has to succeed, and returns its output.
pub fn shell(script: &str) -> String {
    let (code, text, errors) = run(Command::new("sh").args(["-ec", script]));
    assert_eq!(code, Some(0), "{script}: {text}{errors}");
    text
}

/// Returns the advice of the first finding about `what` that is not ok. Checks that it contains `expected`.
#[track_caller]
pub fn advice(findings: &str, what: &str, expected: &str) -> String {
    let finding = [format!("bad      {what} "), format!("warning  {what} ")];
    let start = finding.iter().find_map(|finding| findings.find(finding));
    let start = start.unwrap_or_else(|| panic!("{what} is ok: {findings}"));
    let mut lines = findings[start..].split_once("-> ").unwrap().1.lines();
    let first = lines.next().unwrap().to_owned();
    let advice = lines.take_while(|line| line.starts_with(' ')).fold(first, |text, line| text + line);
    assert!(advice.contains(expected), "{findings}");
    advice
}

/// Checks that there are findings about `what`, and that all of them are ok.
#[track_caller]
pub fn check_ok(findings: &str, what: &str) {
    let has = |mark: &str| findings.contains(&format!("{mark}  {what} "));
    assert!(has("ok     ") && !has("warning") && !has("bad    "), "{findings}");
}

/// Returns the quoted command in `advice` that starts with `beginning`.
pub fn command<'a>(advice: &'a str, beginning: &str) -> &'a str {
    advice.split('`').find(|text| text.starts_with(beginning)).unwrap_or_else(|| panic!("{advice}"))
}

/// Returns the environment variables that give a process a wrong clock. A test must not set the clock of the machine, so
/// libfaketime changes it for that process. `offset` is the error of the clock, for example `-2h`.
pub fn wrong_clock(offset: &str) -> Vec<(&'static str, String)> {
    let library = shell("ls /usr/lib/*/faketime/libfaketimeMT.so.1");
    let variables = [
        ("LD_PRELOAD", library.lines().next().unwrap()),
        ("FAKETIME", offset),
        ("FAKETIME_DONT_FAKE_MONOTONIC", "1"),
        ("NO_FAKE_STAT", "1"),
    ];
    variables.map(|(name, value)| (name, value.to_owned())).into()
}

/// Returns the findings of `iris doctor` under a [`wrong_clock`].
pub fn findings_with_clock(offset: &str, server: &Configured) -> String {
    run(super::iris().args(["doctor", "--config"]).arg(server.file("iris.toml")).envs(wrong_clock(offset))).1
}
