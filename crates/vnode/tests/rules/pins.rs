//! The list of pinned messages.

use iris_types::limits::PINS_MAX;
use iris_types::{Attributes, ErrorCode, MessageId, Pin, PinChange, Policy, RemovedMessage, Seq, Timestamp};
use iris_vnode::group::GroupInfo;
use iris_vnode::{Event, pins};

use crate::group::Sample;
use crate::{NOW, user};

fn pin(seq: u64) -> Pin {
    Pin::new(Seq(seq), MessageId::from_parts(Timestamp(NOW), [seq as u8; 10]))
}

fn pinning(seq: u64, is_on: bool) -> Attributes {
    let mut attributes = Attributes::new();
    attributes.pin = Some(PinChange::new(pin(seq), is_on));
    attributes
}

/// Applies the attributes of a message, and checks that the row has the result.
fn follow(sample: &mut Sample, attributes: &Attributes) {
    if let Some(Event::Group { info, .. }) = pins::follow(&mut sample.one, attributes, Timestamp(NOW)) {
        assert_eq!(GroupInfo::decode(info).as_ref(), Ok(&sample.group().info));
    }
}

fn listed(sample: &Sample, name: &str, now: u64) -> Result<Vec<u64>, ErrorCode> {
    pins::read(&sample.one, &user(name), Timestamp(now))
        .map(|pins| pins.items.iter().map(|pin| pin.seq.0).collect())
}

#[test]
fn last_pin_comes_first_and_the_oldest_gives_way() {
    let mut sample = Sample::made("o", Policy::ADMINS_ADD, &[]);
    for seq in [2, 3, 4, 2] {
        follow(&mut sample, &pinning(seq, true));
    }
    follow(&mut sample, &pinning(4, false));
    assert_eq!(listed(&sample, "o", NOW), Ok(vec![2, 3]));
    for seq in 10..9 + PINS_MAX as u64 {
        follow(&mut sample, &pinning(seq, true));
    }
    let all = listed(&sample, "o", NOW).unwrap();
    assert_eq!((all.len(), all.last()), (PINS_MAX, Some(&2)));
}

#[test]
fn pin_goes_with_its_message() {
    let mut sample = Sample::made("o", Policy::ADMINS_ADD, &[]);
    let mut timed = pinning(2, true);
    timed.expires_at = Some(Timestamp(NOW + 5));
    follow(&mut sample, &timed);
    follow(&mut sample, &pinning(3, true));
    assert_eq!(listed(&sample, "o", NOW + 5), Ok(vec![3]));
    let mut deletion = Attributes::new();
    deletion.removes = vec![RemovedMessage::new(Seq(3), pin(3).id)];
    follow(&mut sample, &deletion);
    assert_eq!(listed(&sample, "o", NOW), Ok(vec![2]));
}

#[test]
fn member_gets_only_the_pins_of_messages_that_they_may_read() {
    let mut sample = Sample::made("o", Policy::ADMINS_ADD, &[]);
    let earlier = sample.send("o", "earlier").unwrap();
    sample.act("o", "add m").seq();
    let later = sample.send("o", "later").unwrap();
    follow(&mut sample, &pinning(earlier, true));
    follow(&mut sample, &pinning(later, true));
    assert_eq!(listed(&sample, "m", NOW), Ok(vec![later]));
    assert_eq!(listed(&sample, "x", NOW), Err(ErrorCode::NotMember));
}
