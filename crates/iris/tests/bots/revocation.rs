//! The end of a key, and of a bot's management of a user.

use std::io::{BufRead as _, BufReader, Write as _};
use std::os::unix::net::UnixListener;

use iris_admin::messages::AdminResponse;
use iris_server_limits::DIRECTORY_ANSWER_USERS_MAX;
use serde_json::json;

use super::{ALL_SCOPES, World, assert_revoked, connected, refused};
use crate::support::api::{Api, PASSWORD};

#[test]
fn revoked_key_is_out_at_once_with_its_tokens_and_links_also_after_a_restore() {
    let mut world = World::start();
    let old = world.bot("shop");
    let new = world.admin(&format!("bot add-key shop --scope {ALL_SCOPES}"));
    world.ask(&old, "PUT /users/anna").unwrap();
    world.ask(&old, "PUT /users/ben").unwrap();
    let link = world.link(&old, "anna");
    world.back_up();
    world.ask(&old, "PUT /users/late").unwrap();
    let own_token = world.ask(&old, "POST /me/tokens").unwrap()["token"].as_str().unwrap().to_owned();
    let tokens =
        [("shop", own_token), ("anna", world.token(&old, "anna")), ("late", world.token(&old, "late"))];
    let mut chats = tokens.each_ref().map(|(user, token)| connected(world.chat_with_token(user, token)));
    let mut with_key = connected(world.chat("shop", "runner", "--key-file", &old));
    let mut ben = connected(world.chat_with_token("ben", &world.token(&new, "ben")));

    let id = world.id_of(&old);
    world.admin(&format!("bot revoke-key shop {id}"));
    chats.iter_mut().chain([&mut with_key]).for_each(assert_revoked);
    assert_eq!(ben.ask("send", json!({"to": "anna", "text": "the other key works"}), "sent")["seq"], 1);
    let check = |world: &World| {
        assert_eq!(world.ask(&old, "GET /me"), refused("unauthenticated"));
        assert_eq!(Api::of(&world.server).use_link(&link, "phone", PASSWORD), refused("invalid_link"));
        for (user, token) in &tokens {
            assert_revoked(&mut world.chat_with_token(user, token));
            assert_eq!(world.ask(token, "GET /bots?among=shop"), refused("unauthenticated"));
        }
        let mut late = world.chat("shop", "runner", "--key-file", &old);
        assert_revoked(&mut late);
        assert_eq!(late.end().1, Some(1));
        connected(world.chat_with_token("anna", &world.token(&new, "anna")));
        assert!(world.admin("bot list").contains(&format!("{id}  revoked")));
    };
    check(&world);
    world.restore();
    check(&world);
    world.ask(&new, "PUT /users/late").unwrap();
    world.admin(&format!("bot revoke-key shop {id}"));
    let error = world.command("admin bot revoke-key shop 0123456789abcdef").unwrap_err();
    assert!(error.contains("no such key"), "{error}");
}

#[test]
fn bot_is_erased_only_after_its_keys_and_their_tokens_are_revoked() {
    let world = World::start();
    let key = world.bot("shop");
    let id = world.id_of(&key);
    world.ask(&key, "PUT /users/anna").unwrap();
    let mut anna = connected(world.chat_with_token("anna", &world.token(&key, "anna")));
    world.admin("suspend --user shop");
    let error = world.command("admin erase --user shop --now").unwrap_err();
    assert!(error.contains("iris admin bot revoke-key"), "{error}");
    world.admin(&format!("bot revoke-key shop {id}"));
    assert_revoked(&mut anna);
    assert!(world.admin("erase --user shop --now").contains("is erased"));
}

#[test]
fn users_and_adoptions_that_a_restore_has_lost_keep_no_token_of_a_key() {
    let mut world = World::start();
    let key = world.bot("shop");
    world.admin("invite --user adopted");
    world.back_up();
    world.ask(&key, "PUT /users/late").unwrap();
    world.admin("bot adopt shop --user adopted");
    let tokens = ["late", "adopted"].map(|user| (user, world.token(&key, user)));
    world.restore();
    for (user, token) in &tokens {
        assert_revoked(&mut world.chat_with_token(user, token));
        assert_eq!(world.ask(token, "GET /bots?among=shop"), refused("unauthenticated"));
    }
    // The refused login has left the name free.
    world.ask(&key, "PUT /users/late").unwrap();
    connected(world.chat_with_token("late", &world.token(&key, "late")));
}

#[test]
fn revocation_reaches_the_last_of_many_users_who_are_listed_in_pages() {
    let world = World::start();
    let key = world.bot("shop");
    let mut names: Vec<String> =
        (0..DIRECTORY_ANSWER_USERS_MAX + 6).map(|number| format!("u{number:03}")).collect();
    for name in &names {
        world.ask(&key, &format!("PUT /users/{name}")).unwrap();
    }
    let last = names.last().unwrap();
    let mut chat = connected(world.chat_with_token(last, &world.token(&key, last)));
    let first = world.ask(&key, "GET /users").unwrap();
    let second = world.ask(&key, &format!("GET /users?after={}", first["next"].as_str().unwrap())).unwrap();
    let listed = [&first, &second].into_iter().flat_map(|page| page["users"].as_array().unwrap());
    names.insert(0, "shop".to_owned());
    assert_eq!(listed.map(|user| user["user"].as_str().unwrap()).collect::<Vec<_>>(), names);
    assert!(second["next"].is_null());
    world.admin(&format!("bot revoke-key shop {}", world.id_of(&key)));
    assert_revoked(&mut chat);
}

#[test]
fn promotion_ends_every_way_in_that_the_bot_has_had_also_after_a_restore() {
    let mut world = World::start();
    let key = world.bot("shop");
    let api = Api::of(&world.server);
    world.ask(&key, "PUT /users/anna").unwrap();
    let colleague = api.join(&world.admin("invite --user colleague"), "phone");
    let session = api.join(&world.link(&key, "anna"), "phone");
    let link = world.link(&key, "anna");
    let token = world.token(&key, "anna");
    let mut chats = [
        connected(world.chat_with_token("anna", &token)),
        connected(world.chat("anna", "phone", "--token-file", session["token"].as_str().unwrap())),
    ];
    world.back_up();

    assert!(world.admin("role --user anna --role administrator").contains("iris admin recover"));
    chats.iter_mut().for_each(assert_revoked);
    let check = |world: &World| {
        let api = Api::of(&world.server);
        assert_eq!(api.renew(&session), refused("no_session"));
        assert_eq!(api.sign_in("anna", "laptop", PASSWORD), refused("wrong_password"));
        assert_eq!(api.use_link(&link, "laptop", PASSWORD), refused("invalid_link"));
        assert_revoked(&mut world.chat_with_token("anna", &token));
        for request in ["POST /users/anna/tokens", "POST /users/anna/links", "PUT /users/anna/suspension"] {
            assert_eq!(world.ask(&key, request), refused("not_managed"), "{request}");
        }
        assert_eq!(api.search(&colleague, "some"), ["anna"]);
    };
    check(&world);
    assert!(world.command("admin bot adopt shop --user anna").unwrap_err().contains("no administrator"));
    world.restore();
    check(&world);
}

#[test]
fn user_signs_in_as_soon_as_the_end_of_the_management_is_answered() {
    let world = World::start();
    let api = Api::of(&world.server);
    world.bot("shop");
    let owner = api.join(&world.admin("invite --user boss --role owner"), "phone");
    api.join(&world.admin("invite --user anna"), "phone");
    let in_console = |path: &str| {
        api.post(path, &owner, &json!({"user": "boss", "target": "anna", "role": "administrator"})).unwrap();
    };
    for way in ["admin/bots/release", "admin/role", "command"] {
        world.admin("role --user anna --role standard");
        world.admin("bot adopt shop --user anna");
        if way == "command" {
            world.admin("role --user anna --role administrator");
        } else {
            in_console(way);
        }
        assert_eq!(api.sign_in("anna", "phone", PASSWORD).map(drop), Ok(()), "{way}");
    }
}

#[test]
fn release_and_adoption_warn_of_a_password_from_a_link_of_a_bot() {
    let world = World::start();
    let key = world.bot("shop");
    let api = Api::of(&world.server);
    world.bot("other");
    world.ask(&key, "PUT /users/anna").unwrap();
    api.join(&world.link(&key, "anna"), "phone");
    for words in ["bot adopt other --user anna", "bot release --user anna"] {
        let reply = world.admin(words);
        assert!(reply.contains("may know the password") && reply.contains("iris admin recover"), "{reply}");
    }
    api.use_link(&world.admin("recover --user anna"), "laptop", "a password of her very own").unwrap();
    assert_eq!(api.sign_in("anna", "tablet", PASSWORD), refused("wrong_password"));
    assert_eq!(world.admin("bot adopt shop --user anna"), "shop manages anna");
}

#[test]
#[allow(clippy::disallowed_methods, reason = "a thread stands in for the server")]
fn step_of_a_revocation_is_read_in_spite_of_a_warning_about_the_audit_log() {
    let folder = tempfile::tempdir().unwrap();
    let socket = folder.path().join("socket");
    let listener = UnixListener::bind(&socket).unwrap();
    let server = std::thread::spawn(move || {
        let (mut stream, _) = listener.accept().unwrap();
        BufReader::new(&stream).read_line(&mut String::new()).unwrap();
        let reply = json!({"step": {"next": "anna", "incomplete": true}, "warning": "no disk"});
        let response = AdminResponse::Done { text: format!("{reply}\nwarning: no entry") };
        writeln!(stream, "{}", serde_json::to_string(&response).unwrap()).unwrap();
    });
    let (step, warnings) = iris_admin::client::revoke_key(&socket, "shop", "0123456789abcdef", None).unwrap();
    assert_eq!((step.next.as_deref(), step.incomplete), (Some("anna"), true));
    assert_eq!(warnings, ["warning: no disk", "warning: no entry"]);
    server.join().unwrap();
}

mod long {
    use super::*;
    use crate::support::regions::user_in;

    #[test]
    fn revocation_that_a_cut_holds_up_says_so_and_reaches_the_other_region_when_repeated() {
        let mut world = World::with(|server| server.with(&["--regions", "2"]));
        let bot = user_in(0, "shop");
        let key = world.bot(&bot);
        let [mut near, mut far] = [user_in(0, "anna"), user_in(1, "bert")].map(|user| {
            world.ask(&key, &format!("PUT /users/{user}")).unwrap();
            let token = world.token(&key, &user);
            (connected(world.chat_with_token(&user, &token)), user, token)
        });
        let revoke = format!("admin bot revoke-key {bot} {}", world.id_of(&key));
        world.server.command("cut us");
        world.server.wait_for_line("eu-us is cut");
        let error = world.command(&revoke).unwrap_err();
        assert!(error.contains("may keep their tokens"), "{error}");
        assert_revoked(&mut near.0);
        assert_eq!(world.ask(&key, "GET /me"), refused("unauthenticated"));

        world.server.command("heal");
        crate::support::pages::wait_until(|| world.command(&revoke).is_ok());
        far.0.wait_until("error", |error| error["name"] == "token_revoked");
        assert_revoked(&mut world.chat_with_token(&far.1, &far.2));
        assert_eq!(world.server.stop(), Some(0));
    }
}
