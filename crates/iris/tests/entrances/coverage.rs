//! Checks that no command or route is missing from the cases.
//!
//! `cargo xtask interface` keeps the listings complete. So a new command or route fails here, until it has a case or stands in
//! one of the lists below.

use std::collections::BTreeSet;

use super::cases::cases;

const COMMANDS: &str = include_str!("../../../../releases/current/interface/commands.txt");
const ROUTES: &str = include_str!("../../../../releases/current/interface/routes.txt");

/// Commands of `iris admin` that only read, or that no other entrance offers. A name includes its subcommands.
const COMMANDS_WITHOUT_CASE: &[&str] = &[
    "audit",
    "bot list",
    "cells",
    "certs",
    "clock",
    "devices",
    "drain",
    "export",
    "files move",
    "files usage",
    "home",
    "import",
    "isolated",
    "keys",
    "lift",
    "move",
    "node",
    "open-groups",
    "overload",
    "ownerless",
    "quarantine",
    "salvage",
    "schema",
    "secrets list",
    "status",
    "take-over",
];

/// Routes that only read, or that no other entrance offers. Those with the method GET are left out.
const ROUTES_WITHOUT_CASE: &[&str] = &[
    "POST /api/v1/admin/audit",
    "POST /api/v1/admin/back-up",
    "POST /api/v1/admin/bot",
    "POST /api/v1/admin/bots",
    "POST /api/v1/admin/files",
    "POST /api/v1/admin/groups/members",
    "POST /api/v1/admin/groups/open",
    "POST /api/v1/admin/groups/ownerless",
    "POST /api/v1/admin/groups/remove-picture",
    "POST /api/v1/admin/invite/extend",
    "POST /api/v1/admin/invite/preview",
    "POST /api/v1/admin/invite/replace",
    "POST /api/v1/admin/overview",
    "POST /api/v1/admin/remove-picture",
    "POST /api/v1/admin/secrets",
    "POST /api/v1/admin/settings",
    "POST /api/v1/admin/user",
    "POST /api/v1/admin/users",
    "POST /api/v2/hooks/{group}/{secret}",
    "POST /api/v2/me/tokens",
    "POST /api/v2/users/{user}/tokens",
    "PUT /api/v2/users/{user}",
];

fn begins_with_words(text: &str, words: &str) -> bool {
    format!("{text} ").starts_with(&format!("{words} "))
}

#[test]
fn each_command_has_a_case_or_is_listed_without_one() {
    let cases = cases();
    let commands: Vec<&str> =
        COMMANDS.lines().filter_map(|line| line.strip_prefix("iris admin ")?.strip_suffix(" -V")).collect();
    assert!(commands.contains(&"suspend"));
    for command in commands {
        let has_case = cases.iter().any(|case| begins_with_words(case.shell, command));
        let is_listed = COMMANDS_WITHOUT_CASE.iter().any(|listed| begins_with_words(command, listed));
        assert!(has_case != is_listed, "`iris admin {command}` needs either a case or a line in the list");
    }
}

#[test]
fn each_route_has_a_case_or_is_listed_without_one() {
    let mut with_case = BTreeSet::new();
    for case in cases() {
        with_case.insert(format!("POST /api/v1/admin/{}", case.console.0));
        let server_api = case.server_api.and_then(|request| request.split('?').next());
        with_case.extend(server_api.map(|request| request.replacen(' ', " /api/v2", 1)));
    }
    let without_case: Vec<&str> = ROUTES
        .lines()
        .filter(|route| route.contains(" /api/v1/admin/") || route.contains(" /api/v2/"))
        .filter(|route| !route.starts_with("GET ") && !with_case.contains(*route))
        .collect();
    assert_eq!(without_case, ROUTES_WITHOUT_CASE);
}
