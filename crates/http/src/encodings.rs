//! The header `Accept-Encoding`, in which a client weighs content encodings (RFC 9110 section 12.5.3).

use crate::RequestHead;

/// The weight `q=1` in thousandths. It is also that of an encoding which is listed without a weight.
const FULL_WEIGHT: u16 = 1_000;

/// Returns the offered encoding that the client weighs highest, and of several such the first. Returns `None` if the client
/// accepts none of them, or prefers the file as it is.
pub(crate) fn preferred<'a, T>(
    head: &RequestHead,
    offered: &'a [(&'static str, T)],
) -> Option<&'a (&'static str, T)> {
    let weight_of = |encoding: &str| weight(head, encoding).or_else(|| weight(head, "*")).unwrap_or(0);
    let weighed = offered.iter().map(|offer| (weight_of(offer.0), offer));
    let (highest, offer) = weighed.rev().max_by_key(|(weight, _)| *weight)?;
    (highest > 0 && highest >= weight_of("identity")).then_some(offer)
}

/// Returns the weight of an encoding in thousandths, or `None` if the client does not list it. A malformed weight is 0.
fn weight(head: &RequestHead, encoding: &str) -> Option<u16> {
    head.elements("accept-encoding").find_map(|element| {
        let element = str::from_utf8(element).ok()?;
        let (name, parameter) = element.split_once(';').unwrap_or((element, "q=1"));
        name.trim_end().eq_ignore_ascii_case(encoding).then(|| thousandths(parameter).unwrap_or(0))
    })
}

fn thousandths(parameter: &str) -> Option<u16> {
    let value: f32 = parameter.trim_start().strip_prefix(['q', 'Q'])?.strip_prefix('=')?.parse().ok()?;
    (0.0..=1.0).contains(&value).then(|| (value * f32::from(FULL_WEIGHT)).round() as u16)
}
