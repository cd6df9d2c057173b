//! The figures that a plan computes.

/// A figure that is computed from measurements.
#[derive(Clone, Copy, Debug)]
pub(super) struct Estimate {
    pub(super) value: f64,
    /// `true` if the figure assumes that a cost stays the same beyond the range in which it was measured.
    pub(super) is_extrapolated: bool,
}

impl Estimate {
    /// Formats the figure with `format`, and marks it if it is extrapolated.
    pub(super) fn show(self, format: impl Fn(f64) -> String) -> String {
        format(self.value) + if self.is_extrapolated { "*" } else { "" }
    }
}

/// Rounds a number of things up. A tiny excess is taken for an error of floating-point arithmetic.
pub(super) fn round_up(number: f64) -> f64 {
    (number * (1.0 - 1e-14)).ceil()
}
