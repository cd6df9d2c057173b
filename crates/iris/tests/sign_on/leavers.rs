//! People who leave, and providers that fail. libfaketime moves the clock of the server.

use serde_json::json;

use super::{Site, person, refused};

#[test]
fn deleted_user_is_out_on_every_way_after_a_day_and_keeps_the_devices() {
    let mut site = Site::start("");
    let names = ["by-token", "by-password", "by-search", "stays"];
    let [mut by_token, _, mut by_search, mut stays] = names.map(|name| {
        let mut browser = site.join(name);
        browser.connect(&person(name)).unwrap();
        browser
    });
    let code = by_token.post("device-code", json!({})).unwrap()["code"].clone();
    let mut terminal = site.browser();
    terminal.post("sign-in/code", json!({"user": "by-token", "code": code})).unwrap();
    site.provider.state().deleted.extend(names[..3].iter().map(|name| (*name).to_owned()));

    site.restart_at(23);
    assert_eq!(by_token.post("token", json!({})).unwrap()["expires_in_s"], 12 * 3_600);
    assert_eq!(site.provider.state().refreshes, 0);

    site.restart_at(25);
    assert_eq!(by_token.renew(), refused("no_session"));
    assert_eq!(terminal.renew(), refused("no_session"));
    assert_eq!(site.browser().use_password("by-token"), refused("provider_required"));
    assert_eq!(site.browser().use_password("by-password"), refused("provider_required"));
    assert_eq!(by_search.post("users/search", json!({"text": "stays"})), refused("no_session"));
    assert_eq!(by_token.sign_in(&person("by-token")), refused("provider_refused"));
    // Requests at the same time use the token once. A second use would be refused, and would sign this user out.
    stays.renew_in_tabs(std::slice::from_ref(&site.edge));
    assert_eq!(site.provider.state().refreshes, 4);

    site.restart_at(50);
    assert_eq!(stays.renew(), Ok(()), "the next refresh token was stored");
    assert_eq!(by_token.post("suspension", json!({})).unwrap()["suspended"], false);
    let devices = site.command("admin devices --user by-token");
    assert!(devices.contains(&by_token.device) && devices.contains(&terminal.device), "{devices}");
    site.provider.state().deleted.clear();
    by_token.sign_in(&person("by-token")).unwrap();
    assert_eq!(site.browser().use_password("by-token"), Ok(()));
    assert_eq!(terminal.renew(), refused("no_session"));
}

#[test]
fn silent_provider_is_tolerated_for_seven_days_and_ends_no_session() {
    let mut site = Site::start("create = true");
    let mut anna = site.browser();
    anna.sign_in(&person("anna")).unwrap();
    site.provider.state().is_down = true;
    site.restart_at(7 * 24 - 1);
    assert_eq!(anna.renew(), Ok(()));
    assert_eq!(site.browser().sign_in(&person("anna")), refused("provider_unavailable"));
    site.restart_at(7 * 24 + 1);
    assert_eq!(anna.renew(), refused("provider_unavailable"));
    site.provider.state().is_down = false;
    site.restart_at(7 * 24 + 2);
    anna.renew_in_tabs(std::slice::from_ref(&site.edge));
}

#[test]
fn refusal_with_another_code_ends_the_sessions_at_once_or_after_seven_days() {
    let mut site = Site::start("create = true");
    let [mut anna, mut ben, mut carl] = ["anna", "ben", "carl"].map(|name| {
        let mut browser = site.browser();
        browser.sign_in(&person(name)).unwrap();
        site.provider.state().deleted.insert(name.to_owned());
        browser
    });
    site.restart_at(25);
    for (browser, code) in [(&mut anna, "invalid_request"), (&mut ben, "access_denied")] {
        site.provider.state().refusal = Some(code);
        assert_eq!(browser.renew(), refused("no_session"), "{code}");
    }
    site.provider.state().refusal = Some("unknown_reason");
    assert_eq!(carl.renew(), Ok(()));
    site.restart_at(7 * 24 + 1);
    assert_eq!(carl.renew(), refused("no_session"));
}

#[test]
fn sign_in_without_a_refresh_token_lasts_the_configured_days() {
    let mut site = Site::start("create = true\nsession_days = 3");
    site.provider.state().gives_no_refresh_token = true;
    let mut anna = site.browser();
    anna.sign_in(&person("anna")).unwrap();
    site.restart_at(3 * 24 - 1);
    assert_eq!(anna.renew(), Ok(()));
    site.restart_at(3 * 24 + 1);
    assert_eq!(anna.renew(), refused("no_session"));
    assert!(!anna.begin("sign-in", json!({})).unwrap().contains("offline_access"));
    anna.sign_in(&person("anna")).unwrap();
    assert_eq!(anna.renew(), Ok(()));
}

#[test]
fn link_of_an_administrator_who_has_left_opens_nothing() {
    let mut site = Site::start("create = true");
    let [of_leaver, of_other] = ["leaver", "other"].map(|name| {
        let mut browser = site.browser();
        browser.sign_in(&person(name)).unwrap();
        site.command(&format!("admin role --user {name} --role administrator"));
        let people = json!([{"name": format!("Guest of {name}")}]);
        let invited = browser.post("admin/invite", json!({"people": people})).unwrap();
        invited["people"][0]["link"].as_str().unwrap().to_owned()
    });
    site.provider.state().deleted.insert("leaver".to_owned());
    site.restart_at(25);
    assert_eq!(site.browser().use_link(&of_leaver), refused("invalid_link"));
    assert_eq!(site.browser().use_link(&of_other), Ok(()));
}

#[test]
fn key_of_a_leaver_who_never_comes_again_is_listed_after_thirty_days() {
    let mut site = Site::start("create = true\nadmins = 'iris-admins'");
    let mut anna = site.browser();
    anna.sign_in(&json!({"sub": "anna", "preferred_username": "anna", "groups": ["iris-admins"]})).unwrap();
    anna.post("admin/bots/create", json!({"target": "ci", "name": "CI", "scopes": ["chat"]})).unwrap();
    for (days, count) in [(29, 0), (31, 1)] {
        site.restart_at(days * 24);
        let listed = site.command("admin secrets list --left-behind");
        assert_eq!(
            listed.matches("made by anna, for whom the provider no longer vouches").count(),
            count,
            "{listed}"
        );
    }
}
