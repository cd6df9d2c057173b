//! Greetings between nodes of different versions.
#![allow(clippy::unwrap_used)]

use iris_link::frame::hello::{Build, Greeter, Hello};
use iris_link::frame::split;
use iris_link::{BetweenCores, LinkError};
use iris_types::{Format, Monotonic, Timestamp};

const NOW: Monotonic = Monotonic(0);
const BUILD: Build = Build { version: [0, 3, 1], fingerprint: [0x0a, 0x1b, 0x2c, 0x3d] };

fn core(format: Format) -> BetweenCores {
    BetweenCores::new(Greeter { format, build: Some(BUILD), ..[1; 16].into() }, Timestamp(1), NOW)
}

fn greeting_of(format: Format) -> Hello {
    let mut out = Vec::new();
    core(format).transmit(&mut out, NOW, || None);
    Hello::decode(split(&out).unwrap().unwrap().payload).unwrap()
}

fn greet(format: Format, hello: Hello) -> Result<(), LinkError> {
    let mut out = Vec::new();
    hello.encode(&mut out);
    core(format).receive(&out, NOW, drop)
}

#[test]
fn greeting_names_the_build_and_the_formats() {
    let hello = greeting_of(Format::FIRST);
    assert_eq!(hello.build.unwrap().to_string(), "0.3.1+0a1b2c3d");
    assert_eq!(hello.newest_format(), Format::NEWEST);
    // Release 0.2 accepts a greeting only if its lowest version is 1.
    assert_eq!(hello.versions.0, 1);
    assert_eq!(greeting_of(Format::AUTHOR_IDS).versions.0, 2);
}

#[test]
fn old_node_is_refused_only_after_the_upgrade_is_finished() {
    let old = Hello { versions: (1, 1), build: None, ..greeting_of(Format::FIRST) };
    assert_eq!(greet(Format::FIRST, old), Ok(()));
    assert_eq!(greet(Format::NEWEST, old), Err(LinkError::Version { lowest: 1, highest: 1 }));
}

#[test]
fn node_of_0_3_is_accepted_up_to_its_format() {
    let old = Hello { versions: (1, 2), ..greeting_of(Format::FIRST) };
    assert_eq!(greet(Format::FIRST, old), Ok(()));
    assert_eq!(greet(Format(2), old), Ok(()));
    assert_eq!(greet(Format::NEWEST, old), Err(LinkError::Version { lowest: 1, highest: 2 }));
}

#[test]
fn upgraded_cores_accept_each_other_while_only_one_has_finished() {
    assert_eq!(greet(Format::FIRST, greeting_of(Format::NEWEST)), Ok(()));
    assert_eq!(greet(Format::NEWEST, greeting_of(Format::FIRST)), Ok(()));
}
