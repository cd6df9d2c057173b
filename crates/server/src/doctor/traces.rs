//! Checks that the collector of traces accepts a request.

use std::sync::Arc;

use anyhow::Result;

use super::advice::Advice;
use super::finding::Finding;
use crate::config::Traces;
use crate::dependencies::MEND_COLLECTOR;
use crate::monitoring::traces::Collector;

const WHAT: &str = "traces";

pub(super) fn check(traces: &Traces) -> Finding {
    match Collector::new(traces, Arc::default()).map(|collector| probe(&collector)) {
        Ok(Ok(())) => Finding::good(WHAT, "the collector answers"),
        Ok(Err(error)) => {
            let seen = format!("the collector takes no spans: {error:#}");
            Finding::warning(WHAT, seen, Advice::OfProblem(MEND_COLLECTOR.to_owned()))
        }
        Err(error) => Finding::of_error(WHAT, &error, Advice::MendFile),
    }
}

fn probe(collector: &Collector) -> Result<()> {
    tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(collector.probe())
}
