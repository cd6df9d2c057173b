//! Tests of whole configuration files.
#![allow(clippy::unwrap_used)]

use super::*;

fn error(text: &str) -> String {
    Config::parse(text, Path::new("iris.toml")).unwrap_err().to_string()
}

#[test]
fn the_printed_configuration_is_the_default() {
    let config = Config::parse(DEFAULT, Path::new("iris.toml")).unwrap();
    assert_eq!(config.worker, Worker::default());
    assert_eq!(config.tokens.accept_unbound, Some(true));
    // Without this line a new server accepts only tokens that name their device.
    let without = Config::parse(&DEFAULT.replace("accept_unbound = true", ""), Path::new("iris.toml"));
    let without = without.unwrap();
    assert_eq!((without.tokens.accept_unbound, without.has_only_keys_of_0_1), (None, false));
    assert_eq!(config.limits, Limits::default());
    assert_eq!((config.limits.connections_per_minute, config.limits.failed_logins_per_hour), (5, 10));
    assert_eq!(config.server.protocol_versions, both_versions());
    assert_eq!(config.storage.segment_bytes, iris_server_limits::SEGMENT_BYTES);
}

#[test]
fn sizes_follow_the_machine_unless_they_are_given_or_would_take_connections() {
    let machine = iris_server_limits::Machine { processors: 16, memory_bytes: 32 << 30 };
    let parse = |text: &str| Config::parse(text, Path::new("iris.toml")).unwrap();
    let suitable = parse(DEFAULT).sizes(machine);
    assert_eq!((suitable.workers, suitable.readers), (5, 32));
    assert_eq!(suitable.memory, machine.memory_sizes(5, true));
    assert_eq!(parse(&DEFAULT.replace("vnodes = 256", "vnodes = 2")).sizes(machine).workers, 2);

    let given = DEFAULT.replace("# workers = 1", "workers = 2").replace("# readers = 4", "readers = 3");
    let given = parse(&given.replace("# dirty_bytes = 88080384", "dirty_bytes = 9")).sizes(machine);
    assert_eq!((given.workers, given.readers, given.memory.dirty_bytes), (2, 3, 9));
    assert_eq!(
        parse(&DEFAULT.replace("# dirty_bytes = 88080384", "dirty_bytes = 9")).sizes(machine).workers,
        1
    );
    assert!(error(&DEFAULT.replace("# readers = 4", "readers = 0")).ends_with("readers: 1 to 128"));

    let mut on_database = parse(DEFAULT);
    on_database.storage.postgres =
        toml::from_str("servers = ['db:5432']\ndatabase = 'iris'\nuser = 'iris'").ok();
    assert_eq!(on_database.sizes(machine).workers, 1);
}

#[test]
fn an_unknown_key_is_named_with_its_line_and_the_nearest_one() {
    let text = DEFAULT.replace("listen = \"0.0.0.0:7443\"", "lisen = \"0.0.0.0:7443\"");
    let line = text.lines().position(|line| line.starts_with("lisen")).unwrap() + 1;
    assert_eq!(error(&text), format!("iris.toml:{line}: unknown key `lisen`; did you mean `listen`?"));
    assert_eq!(
        error(&DEFAULT.replace("[storage]", "[storrage]")).split(": ").nth(1).unwrap(),
        "unknown key `storrage`; did you mean `storage`?"
    );
}

#[test]
fn printed_configuration_serves_browsers_beside_the_other_clients() {
    let parse = |text: &str| Config::parse(text, Path::new("iris.toml")).unwrap();
    assert_eq!(parse(DEFAULT).web_address(), Some(([0, 0, 0, 0], 8_443).into()));
    let elsewhere = DEFAULT.replace("0.0.0.0:7443", "[::1]:50000");
    assert_eq!(parse(&elsewhere).web_address(), "[::1]:51000".parse().ok());
    let named = DEFAULT.replace("# listen = \"0.0.0.0:8443\"", "listen = \"127.0.0.1:443\"");
    assert_eq!(parse(&named).web_address(), Some(([127, 0, 0, 1], 443).into()));
    assert_eq!(parse(&DEFAULT.replace("0.0.0.0:7443", "0.0.0.0:0")).web_address().unwrap().port(), 0);
    let without = DEFAULT.replace("[web]\n", "").replace("origins = []\n", "");
    assert_eq!(parse(&without).web_address(), None);
    assert!(error(&DEFAULT.replace("0.0.0.0:7443", "0.0.0.0:65000")).contains("[web]: give `listen`"));
}

#[test]
fn browsers_are_served_over_https_alone() {
    let (parse, printed) = (|text: &str| Config::parse(text, Path::new("iris.toml")), DEFAULT);
    let with = |origin: &str| printed.replace("origins = []", &format!("origins = [\"{origin}\"]"));
    assert!(parse(&with("https://chat.example.org:8443")).is_ok());
    assert!(parse(&with("http://localhost:5173")).is_ok());
    for wrong in
        ["chat.example.org", "http://chat.example.org", "https://", "https://a/", "https://a/b", "*", "null"]
    {
        let line = printed.lines().position(|line| line.starts_with("origins")).unwrap() + 1;
        let told = format!(
            "iris.toml:{line}: origins: `{wrong}` is not https://HOST, https://HOST:PORT or http://localhost:PORT"
        );
        assert_eq!(error(&with(wrong)), told);
    }
    for key in ["http_port = 8080", "plain = true", "tls = false"] {
        let text = printed.replace("origins = []", key);
        assert!(error(&text).contains("unknown key"), "{key}");
    }
}

#[test]
fn proxies_are_addresses_and_networks() {
    let with = |list: &str| DEFAULT.replace("x_forwarded_for = []", &format!("x_forwarded_for = [{list}]"));
    let config = Config::parse(&with("\"10.0.0.5\", \"fd00::/8\""), Path::new("iris.toml")).unwrap();
    let expected = ["10.0.0.5/32", "fd00::/8"].map(|text| text.parse().unwrap());
    assert_eq!(config.proxies.x_forwarded_for, expected);
    let text = with("\"proxy.example.org\"");
    let line = text.lines().position(|line| line.starts_with("x_forwarded_for")).unwrap() + 1;
    let told = format!("iris.toml:{line}: `proxy.example.org` is no address like 192.0.2.1");
    assert!(error(&text).starts_with(&told), "{}", error(&text));
}

#[test]
fn a_character_that_only_looks_like_one_of_toml_is_named() {
    for (text, code) in [("name =\u{a0}\"a.test\"", "U+00A0"), ("name = \u{201c}a.test\u{201d}", "U+201C")] {
        let told = error(&format!("# copied\n{text}\n"));
        assert!(told.starts_with("iris.toml:2: ") && told.contains(code), "{told}");
    }
}

#[test]
fn a_value_out_of_bounds_is_named_with_its_line() {
    let text = DEFAULT.replace("# workers = 1", "workers = 0");
    let line = text.lines().position(|line| line.starts_with("workers")).unwrap() + 1;
    assert_eq!(error(&text), format!("iris.toml:{line}: workers: 1 to 16, and not more than vnodes"));
    let taken = |workers: u16| {
        Config::parse(
            &DEFAULT.replace("# workers = 1", &format!("workers = {workers}")),
            Path::new("iris.toml"),
        )
        .is_ok()
    };
    assert_eq!((taken(16), taken(17)), (true, false));
    for (key, value) in [("connections_per_minute = 5", "0"), ("failed_logins_per_hour = 10", "1000001")] {
        let name = key.split(' ').next().unwrap();
        let told = error(&DEFAULT.replace(key, &format!("{name} = {value}")));
        assert!(told.ends_with(&format!(": {name}: 1 to 1000000")), "{told}");
    }
    let both = DEFAULT.replace("# master_key_environment", "master_key_environment");
    assert!(error(&both).contains("exactly one of"));
    assert!(error("[server]\nlisten = 5\n").starts_with("iris.toml:2: "));
}

#[test]
fn printed_schedule_of_backups_is_the_default_and_wrong_ones_are_refused() {
    let parse = |text: &str| Config::parse(text, Path::new("iris.toml")).unwrap().backup.unwrap();
    let short = DEFAULT
        .replace("# [backup]", "[backup]")
        .replace("# directory = \"/var/backups", "directory = \"/var/backups");
    let with = |key: &str| short.replace("# keep = 168", key);
    assert_eq!(
        parse(&short),
        parse(&with("keep = 168").replace("# every", "every").replace("# check_", "check_"))
    );
    assert!(error(&with("keep = 0")).ends_with("keep: 1 or more"));
    assert!(error(&with("every = \"often\"")).ends_with("like 15m"));
}

#[test]
fn configuration_of_0_1_is_recognised_and_lets_devices_log_in_as_often_as_they_connect() {
    let of_0_1 = include_str!("../../../../releases/0.1/server/iris.toml");
    let parse = |line: &str| {
        let text = of_0_1.replace("connections_per_minute = 1000", line);
        let config = Config::parse(&text, Path::new("iris.toml")).unwrap();
        (config.has_only_keys_of_0_1, config.limits.logins_per_minute)
    };
    assert_eq!(parse("connections_per_minute = 1000"), (true, 1_000));
    assert_eq!(parse("connections_per_minute = 5"), (true, 10));
    assert_eq!(parse("connections_per_minute = 1000\nlogins_per_minute = 3"), (false, 3));
}

#[test]
fn later_keys_but_accept_unbound_bring_the_usual_limit_of_logins() {
    let of_0_1 = include_str!("../../../../releases/0.1/server/iris.toml");
    let logins = |text: &str| Config::parse(text, Path::new("iris.toml")).unwrap().limits.logins_per_minute;
    assert_eq!(logins(&of_0_1.replace("[tokens]", "[tokens]\naccept_unbound = false")), 1_000);
    assert_eq!(logins(&format!("{of_0_1}\n[users]\nrefuse_unknown = true")), 10);
    assert_eq!(logins("name = 'chat.example.org'\n[limits]\nconnections_per_minute = 1000"), 10);
    let of_0_2 = include_str!("../../../../releases/0.2/server/iris.toml");
    assert_eq!(logins(&of_0_2.replace("logins_per_minute = 1000", "")), 10);
}
