//! Writes metrics whose values are known.

use std::fmt;

use iris_worker::Histogram;
use prometheus_client::encoding::{
    DescriptorEncoder, EncodeCounterValue, EncodeGaugeValue, MetricEncoder, NoLabelSet,
};
use prometheus_client::metrics::MetricType;

/// Media type of the page.
pub(crate) const CONTENT_TYPE: &str = "application/openmetrics-text; version=1.0.0; charset=utf-8";

/// Upper bounds of the buckets of a histogram in milliseconds. Each is the end of a bucket of [`Histogram`], so the
/// counts are exact.
const BOUNDS: [u64; 13] = [1, 3, 7, 15, 31, 47, 63, 127, 255, 511, 1_023, 4_095, 16_383];

/// The values of one metric, each with the names and values of its labels.
pub(super) type Samples<V> = Vec<(Vec<(&'static str, String)>, V)>;

/// Returns samples without a label. `value` has one item, or none if this process does not know the value.
pub(super) fn plain<V>(value: impl IntoIterator<Item = V>) -> Samples<V> {
    value.into_iter().map(|value| (Vec::new(), value)).collect()
}

/// Returns samples that differ in the label `name`.
pub(super) fn labelled<V>(
    name: &'static str,
    values: impl IntoIterator<Item = (impl ToString, V)>,
) -> Samples<V> {
    values.into_iter().map(|(label, value)| (vec![(name, label.to_string())], value)).collect()
}

/// The page that is being written.
pub(super) struct Page<'a>(pub(super) DescriptorEncoder<'a>);

impl Page<'_> {
    pub(super) fn gauge(
        &mut self,
        name: &str,
        help: &str,
        samples: Samples<impl EncodeGaugeValue>,
    ) -> fmt::Result {
        self.write((name, help, MetricType::Gauge), samples, |encoder, value| encoder.encode_gauge(&value))
    }

    /// Writes a counter. Its samples get `_total` behind `name`.
    pub(super) fn counter(
        &mut self,
        name: &str,
        help: &str,
        samples: Samples<impl EncodeCounterValue>,
    ) -> fmt::Result {
        self.write((name, help, MetricType::Counter), samples, |encoder, value| {
            encoder.encode_counter::<NoLabelSet, _, u64>(&value, None)
        })
    }

    /// Writes a histogram of durations in seconds.
    pub(super) fn histogram(&mut self, name: &str, help: &str, samples: Samples<&Histogram>) -> fmt::Result {
        self.write((name, help, MetricType::Histogram), samples, |encoder, histogram| {
            let bounded = BOUNDS.map(|ms| (ms as f64 / 1_000.0, histogram.count_up_to(ms)));
            let mut below = 0;
            let buckets: Vec<(f64, u64)> = bounded
                .into_iter()
                .chain([(f64::INFINITY, histogram.count())])
                .map(|(bound, count)| (bound, count - std::mem::replace(&mut below, count)))
                .collect();
            encoder.encode_histogram::<NoLabelSet>(
                histogram.sum_ms() as f64 / 1_000.0,
                histogram.count(),
                &buckets,
                None,
            )
        })
    }

    fn write<V>(
        &mut self,
        (name, help, kind): (&str, &str, MetricType),
        samples: Samples<V>,
        encode: impl Fn(&mut MetricEncoder<'_>, V) -> fmt::Result,
    ) -> fmt::Result {
        let mut encoder = self.0.encode_descriptor(name, help, None, kind)?;
        samples.into_iter().try_for_each(|(labels, value)| {
            if labels.is_empty() {
                encode(&mut encoder, value)
            } else {
                encode(&mut encoder.encode_family(&labels)?, value)
            }
        })
    }
}
