//! Decides if a region is lost, for the core that stands by beside its recovery copy.
//!
//! The region is lost if neither its database nor any of its cores has been heard for the configured time. Two rules keep
//! a cut from being taken for a loss on both sides, and an outdated copy from being used:
//!
//! - Other regions that are a majority of all have to be within reach during all that time. Only one side of a cut has a majority.
//! - The copy has to have been up to date when the silence began. A region that lives on without its copy may give it up, and
//!   the copy would not know.

use iris_server_limits::STANDBY_LOOK_GAP_MS_MAX;
use iris_types::{CellId, Monotonic};

/// The result of one look at the copy and at the cores of all regions.
#[derive(Clone, Debug)]
pub struct Observation {
    /// `true` if the copy has received a recent commit since the last look.
    pub is_copy_current: bool,
    /// For each region in the order of the configuration, `true` if one of its cores answers.
    pub reached: Vec<bool>,
}

/// The conclusion from all observations so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The copy follows the region, or did so a moment ago.
    Watching,
    /// Nothing is declared until the copy is up to date again.
    Abstaining(Abstention),
    Lost,
}

/// The reason for which a silent region would not be declared lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Abstention {
    #[error("the copy is not up to date")]
    CopyBehind,
    #[error("the other regions that this machine reaches are no majority")]
    NoMajority,
    #[error("this process was held up, and has not seen what happened meanwhile")]
    HeldUp,
}

/// Watches one region.
#[derive(Debug)]
pub struct LossDetector {
    region: CellId,
    silence_ms: u64,
    state: Result<Heard, Abstention>,
}

/// The last times at which the copy was current, a core of the region answered, and anything was observed.
#[derive(Clone, Copy, Debug)]
struct Heard {
    copy: Monotonic,
    core: Monotonic,
    look: Monotonic,
}

impl LossDetector {
    /// Returns a detector that declares `region` lost after a silence of `silence_ms`.
    #[must_use]
    pub const fn new(region: CellId, silence_ms: u64) -> Self {
        Self { region, silence_ms, state: Err(Abstention::CopyBehind) }
    }

    /// Adds an observation that was made at `now`.
    pub fn observe(&mut self, seen: &Observation, now: Monotonic) -> Verdict {
        self.state = self.next(seen, now);
        match self.state {
            Ok(heard) if now.millis_since(heard.core) >= self.silence_ms => Verdict::Lost,
            Ok(_) => Verdict::Watching,
            Err(reason) => Verdict::Abstaining(reason),
        }
    }

    fn next(&self, seen: &Observation, now: Monotonic) -> Result<Heard, Abstention> {
        let own = usize::from(self.region.0);
        let others = seen.reached.iter().enumerate().map(|(region, is_reached)| *is_reached && region != own);
        if !is_majority(&others.collect::<Vec<_>>()) {
            return Err(Abstention::NoMajority);
        }
        if seen.is_copy_current {
            return Ok(Heard { copy: now, core: now, look: now });
        }
        let heard = self.state?;
        if now.millis_since(heard.look) > STANDBY_LOOK_GAP_MS_MAX {
            Err(Abstention::HeldUp)
        } else if seen.reached.get(own) != Some(&true) {
            Ok(Heard { look: now, ..heard })
        } else if now.millis_since(heard.copy) > self.silence_ms {
            Err(Abstention::CopyBehind)
        } else {
            Ok(Heard { core: now, look: now, ..heard })
        }
    }
}

/// Returns `true` for more than half of the regions, and for exactly half if the first is among them.
fn is_majority(reached: &[bool]) -> bool {
    let votes = 2 * reached.iter().filter(|is_reached| **is_reached).count();
    votes + usize::from(reached.first() == Some(&true)) > reached.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the verdicts about `region` for one look a second, with a silence of 3 s. A look has a letter for each region,
    /// `x` if it is out of reach, and then `+` if the copy is current. `.` is a second without a look.
    fn verdicts(region: u16, looks: &str) -> Vec<Verdict> {
        let mut detector = LossDetector::new(CellId(region), 3_000);
        let looks = (0..).zip(looks.split(' ')).filter(|(_, look)| *look != ".");
        let verdict = |(second, look): (u64, &str)| {
            let reached = look.trim_end_matches('+').chars().map(|letter| letter != 'x').collect();
            let seen = Observation { is_copy_current: look.ends_with('+'), reached };
            detector.observe(&seen, Monotonic(1_000 * second))
        };
        looks.map(verdict).collect()
    }

    fn lost_at(region: u16, looks: &str) -> Option<usize> {
        verdicts(region, looks).iter().position(|verdict| *verdict == Verdict::Lost)
    }

    #[test]
    fn region_is_lost_when_database_and_cores_have_been_silent_for_the_whole_time() {
        assert_eq!(lost_at(0, "abc+ xbc xbc xbc"), Some(3));
        assert_eq!(lost_at(0, "abc+ abc abc xbc xbc xbc"), Some(5));
        assert_eq!(lost_at(0, "abc+ xbc xbc xbc+ xbc xbc xbc"), Some(6));
    }

    #[test]
    fn at_most_one_side_of_any_cut_has_a_majority() {
        for count in 2..=6 {
            for side in 0..1_u32 << count {
                let [one, other] =
                    [1, 0].map(|bit| (0..count).map(|region| side >> region & 1 == bit).collect::<Vec<_>>());
                assert_ne!(is_majority(&one), is_majority(&other), "{one:?}");
            }
        }
        assert_eq!([lost_at(1, "ab+ ax ax ax"), lost_at(0, "ab+ xb xb xb")], [Some(3), None]);
        assert_eq!(verdicts(0, "ab+"), [Verdict::Abstaining(Abstention::NoMajority)]);
    }

    #[test]
    fn copy_that_may_have_been_given_up_is_never_used() {
        let held_up = format!("abc+ {}", ". ".repeat(STANDBY_LOOK_GAP_MS_MAX as usize / 1_000));
        for (before, reason) in [
            ("", Abstention::CopyBehind),
            ("abc+ abc abc abc abc ", Abstention::CopyBehind),
            ("abc+ xbx ", Abstention::NoMajority),
            (&held_up, Abstention::HeldUp),
        ] {
            let looks = format!("{before}xbc xbc xbc xbc xbc");
            assert_eq!(verdicts(0, &looks).last(), Some(&Verdict::Abstaining(reason)), "{looks}");
            assert!(lost_at(0, &format!("{looks} abc+ xbc xbc xbc")).is_some(), "{looks}");
        }
    }
}
