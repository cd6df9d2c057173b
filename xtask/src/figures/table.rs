//! The measurements, and the figures that each gives.

use super::figure::Bound::{self, AtLeast, AtMost};
use super::figure::Figure;
use super::figure::Formula::{Ratio, Sum, Value};

pub(super) struct Measurement {
    pub(super) name: &'static str,
    /// `true` if it takes at most two minutes, and its bounds are so wide that they hold on any machine.
    pub(super) is_short: bool,
    /// Number of times that all runs are taken. It is odd, so that one round has the median.
    pub(super) rounds: u8,
    /// The label of each run, and its arguments for `cargo xtask bench`.
    pub(super) runs: &'static [(&'static str, &'static str)],
    pub(super) figures: &'static [Figure],
}

pub(super) const MEASUREMENTS: &[Measurement] = &[
    Measurement {
        name: "connections",
        is_short: true,
        rounds: 1,
        runs: &[("run", "connections --spawn --connections 10000 --rate 100")],
        figures: &[
            Figure {
                requirement: "NFR-1",
                what: "P99 of connecting, ms",
                formula: Value("run.connect_ms.p99"),
                bound: AtMost(100.0),
            },
            Figure {
                requirement: "NFR-7",
                what: "bytes for an idle connection, with the kernel's",
                formula: Sum(&["run.server_bytes_per_connection", "run.kernel_bytes_per_connection"]),
                bound: AtMost(10_000.0),
            },
        ],
    },
    Measurement {
        name: "latency",
        is_short: true,
        rounds: 1,
        runs: &[("run", "latency --spawn --connections 200 --rate 4000 --seconds 10")],
        figures: &[
            Figure {
                requirement: "NFR-6",
                what: "P99 of a storage write at 4,000 a second, ms",
                formula: Value("run.storage_write_ms.p99"),
                bound: AtMost(50.0),
            },
            Figure {
                requirement: "NFR-2",
                what: "P99 of delivery at 4,000 a second, ms",
                formula: Value("run.send_to_receive_ms.p99"),
                bound: AtMost(100.0),
            },
        ],
    },
    Measurement {
        name: "presence",
        is_short: true,
        rounds: 1,
        runs: &[("run", "presence --spawn --seconds 10")],
        figures: &[
            Figure {
                requirement: "NFR-6",
                what: "P99 of a lookup of presence, ms",
                formula: Value("run.lookup_ms.p99"),
                bound: AtMost(10.0),
            },
            Figure {
                requirement: "PRE-1",
                what: "longest time until a login is seen, ms",
                formula: Value("run.online_seen_ms.max"),
                bound: AtMost(2_000.0),
            },
            Figure {
                requirement: "PRE-1",
                what: "longest time until a logout is seen, ms",
                formula: Value("run.offline_seen_ms.max"),
                bound: AtMost(2_000.0),
            },
            Figure {
                requirement: "PRE-3",
                what: "longest time until typing is seen, ms",
                formula: Value("run.typing_seen_ms.max"),
                bound: AtMost(2_000.0),
            },
        ],
    },
    Measurement {
        name: "reconnect",
        is_short: false,
        rounds: 1,
        runs: &[("run", "reconnect --spawn")],
        figures: &[
            Figure {
                requirement: "NFR-4",
                what: "attempts of each of 10,000 clients that return at once",
                formula: Value("run.attempts_per_client"),
                bound: AtMost(1.01),
            },
            Figure {
                requirement: "NFR-4",
                what: "logins a second meanwhile",
                formula: Value("run.logins_per_second"),
                bound: Bound::None,
            },
        ],
    },
    Measurement {
        name: "cluster",
        is_short: false,
        rounds: 5,
        runs: &[
            ("quiet", "cluster --rate 20 --connections 200 --seconds 10"),
            ("busy", "cluster --rate 2000 --connections 200 --seconds 10"),
        ],
        figures: &[
            Figure {
                requirement: "NFR-2",
                what: "a cluster's median delivery at 20 a second, ms",
                formula: Value("quiet.send_to_receive_ms.p50"),
                bound: Bound::None,
            },
            Figure {
                requirement: "NFR-2",
                what: "that at 2,000 a second, against it",
                formula: Ratio("busy.send_to_receive_ms.p50", "quiet.send_to_receive_ms.p50"),
                bound: AtMost(5.0),
            },
            Figure {
                requirement: "NFR-2",
                what: "P99 of delivery at 2,000 a second, ms",
                formula: Value("busy.send_to_receive_ms.p99"),
                bound: AtMost(25.0),
            },
            Figure {
                requirement: "NFR-2",
                what: "commits for a message at 20 a second",
                formula: Value("quiet.commits_per_message"),
                bound: AtMost(3.0),
            },
        ],
    },
    Measurement {
        name: "full-cluster",
        is_short: false,
        rounds: 5,
        runs: &[
            ("new", "cluster --batched --window 16 --connections 100 --seconds 10"),
            ("old", "cluster --batched --window 16 --connections 100 --seconds 10 --iris PREVIOUS"),
        ],
        figures: &[
            Figure {
                requirement: "NFR-5",
                what: "messages a second of a cluster with 16 in flight from each sender",
                formula: Value("new.acked_per_second"),
                bound: Bound::None,
            },
            Figure {
                requirement: "NFR-5",
                what: "the same against the last release",
                formula: Ratio("new.acked_per_second", "old.acked_per_second"),
                bound: AtLeast(0.9),
            },
        ],
    },
    Measurement {
        name: "loads",
        is_short: false,
        rounds: 5,
        runs: &[
            ("single", "single --seconds 5 --spawn --pairs 1 --no-relay"),
            ("batched", "batched --seconds 5 --spawn --pairs 1 --no-relay"),
            ("light", "light --seconds 5 --spawn --pairs 1 --no-relay"),
        ],
        figures: &[
            Figure {
                requirement: "NFR-5",
                what: "`single`: messages a second",
                formula: Value("single.acked_per_second"),
                bound: Bound::None,
            },
            Figure {
                requirement: "NFR-5",
                what: "`single`: µs of the server's time for a message",
                formula: Value("single.server_cpu_us_per_message"),
                bound: Bound::None,
            },
            Figure {
                requirement: "NFR-5",
                what: "`batched`: messages a second",
                formula: Value("batched.acked_per_second"),
                bound: Bound::None,
            },
            Figure {
                requirement: "NFR-5",
                what: "`batched`: µs of the server's time for a message",
                formula: Value("batched.server_cpu_us_per_message"),
                bound: Bound::None,
            },
            Figure {
                requirement: "NFR-2",
                what: "`light`: median delivery, ms",
                formula: Value("light.send_to_receive_ms.p50"),
                bound: Bound::None,
            },
        ],
    },
    Measurement {
        name: "workers",
        is_short: false,
        rounds: 5,
        runs: &[
            ("one", "with --worker workers=1 single --seconds 5 --spawn --pairs 1 --no-relay"),
            ("four", "with --worker workers=4 single --seconds 5 --spawn --pairs 1 --no-relay"),
        ],
        figures: &[
            Figure {
                requirement: "ARC-11",
                what: "`single` with four workers against one: processor time",
                formula: Ratio("four.server_cpu_us_per_message", "one.server_cpu_us_per_message"),
                bound: AtMost(1.35),
            },
            Figure {
                requirement: "ARC-11",
                what: "the same: busiest thread, event loops aside",
                formula: Ratio(
                    "four.busiest_thread_cpu_us_per_message",
                    "one.busiest_thread_cpu_us_per_message",
                ),
                bound: AtMost(0.45),
            },
            Figure {
                requirement: "NFR-5",
                what: "µs of that thread for a message; 100,000 a second need 10",
                formula: Value("four.busiest_thread_cpu_us_per_message"),
                bound: Bound::None,
            },
        ],
    },
    Measurement {
        name: "mixed",
        is_short: false,
        rounds: 5,
        runs: &[
            ("new", "with mixed --spawn --pairs 1 --no-relay"),
            ("old", "with --iris PREVIOUS mixed --spawn --pairs 1 --no-relay"),
        ],
        figures: &[
            Figure {
                requirement: "BEY-11",
                what: "`mixed`: µs of the server's time for a message",
                formula: Value("new.server_cpu_us_per_message"),
                bound: Bound::None,
            },
            Figure {
                requirement: "NFR-2",
                what: "`mixed`: median delivery, ms",
                formula: Value("new.send_to_receive_ms.p50"),
                bound: Bound::None,
            },
            Figure {
                requirement: "NFR-5",
                what: "`mixed`: the worker's time, against the last release",
                formula: Ratio("new.workers_cpu_us_per_message", "old.workers_cpu_us_per_message"),
                bound: AtMost(0.8),
            },
        ],
    },
    Measurement {
        name: "ten-minutes",
        is_short: false,
        rounds: 1,
        runs: &[
            ("new", "with batched --seconds 600 --spawn --pairs 1 --no-relay"),
            ("old", "with --iris PREVIOUS batched --seconds 600 --spawn --pairs 1 --no-relay"),
        ],
        figures: &[
            Figure {
                requirement: "NFR-5",
                what: "`batched` for ten minutes: messages a second",
                formula: Value("new.acked_per_second"),
                bound: AtLeast(100_000.0),
            },
            Figure {
                requirement: "NFR-5",
                what: "the same against the last release",
                formula: Ratio("new.acked_per_second", "old.acked_per_second"),
                bound: AtLeast(1.2),
            },
        ],
    },
    Measurement {
        name: "fill",
        is_short: false,
        rounds: 1,
        runs: &[
            ("new", "with fill --spawn --messages 10000000"),
            ("old", "with --iris PREVIOUS fill --spawn --messages 10000000"),
        ],
        figures: &[Figure {
            requirement: "NFR-5",
            what: "`fill` of ten million: bytes written to runs, against the last release",
            formula: Ratio("new.run_bytes_written_per_message", "old.run_bytes_written_per_message"),
            bound: AtMost(0.7),
        }],
    },
    Measurement {
        name: "full-store",
        is_short: false,
        rounds: 1,
        runs: &[("run", "fill --spawn --messages 50000000 --pairs 0 --rate-share 0.5 --seconds 30")],
        figures: &[
            Figure {
                requirement: "NFR-5",
                what: "`fill` of 50 million: bytes on disk for a message",
                formula: Value("run.stored_bytes_per_message"),
                bound: Bound::None,
            },
            Figure {
                requirement: "NFR-5",
                what: "the rate of its last tenth against the first",
                formula: Value("run.last_tenth_to_first"),
                bound: Bound::None,
            },
            Figure {
                requirement: "NFR-8",
                what: "seconds until that server is ready after `kill -9`",
                formula: Value("run.ready_seconds_after_kill"),
                bound: AtMost(30.0),
            },
            Figure {
                requirement: "ARC-8",
                what: "messages a second then offered to empty caches: half of the last rate",
                formula: Value("run.after_restart.offered_per_second"),
                bound: Bound::None,
            },
            Figure {
                requirement: "ARC-8",
                what: "pages of history that are refused meanwhile",
                formula: Value("run.after_restart.pages_refused"),
                bound: AtMost(0.0),
            },
            Figure {
                requirement: "ARC-8",
                what: "P99 of a page that is not in memory, ms",
                formula: Value("run.after_restart.cold_page_ms.p99"),
                bound: Bound::None,
            },
        ],
    },
    Measurement {
        name: "overload",
        is_short: false,
        rounds: 1,
        runs: &[("run", "overload --spawn --seconds 15 --svg PLOTS/overload.svg")],
        figures: &[
            Figure {
                requirement: "ARC-8",
                what: "goodput at five times the capacity, against the capacity",
                formula: Value("run.at.5x.goodput_ratio"),
                bound: AtLeast(0.8),
            },
            Figure {
                requirement: "ARC-8",
                what: "a person's median delivery meanwhile, in mean storage writes",
                formula: Value("run.at.5x.person_in_storage_writes"),
                bound: Bound::None,
            },
        ],
    },
    Measurement {
        name: "edge-apart",
        is_short: false,
        rounds: 1,
        runs: &[
            ("slow", "with --edge-apart overload --spawn --seconds 15 --run-percent 20"),
            ("slowest", "with --edge-apart overload --spawn --seconds 15 --run-percent 5"),
        ],
        figures: &[
            Figure {
                requirement: "ARC-8",
                what: "goodput of an edge apart at five times the capacity",
                formula: Value("slow.at.5x.goodput_ratio"),
                bound: AtLeast(0.8),
            },
            Figure {
                requirement: "ARC-8",
                what: "the same with a core that is four times slower",
                formula: Value("slowest.at.5x.goodput_ratio"),
                bound: AtLeast(0.8),
            },
        ],
    },
    Measurement {
        name: "hot-recipient",
        is_short: false,
        rounds: 5,
        runs: &[("one", "hot-recipient --spawn"), ("two", "hot-recipient --spawn --messages 2000000")],
        figures: &[Figure {
            requirement: "ARC-9",
            what: "peak memory for two million messages to one user, against one million",
            formula: Ratio("two.peak_bytes", "one.peak_bytes"),
            bound: AtMost(1.15),
        }],
    },
    Measurement {
        name: "kills",
        is_short: false,
        rounds: 1,
        runs: &[("run", "crash --spawn --kills 100")],
        figures: &[
            Figure {
                requirement: "BEY-11",
                what: "messages acknowledged through 100 kills",
                formula: Value("run.acked"),
                bound: Bound::None,
            },
            Figure {
                requirement: "BEY-11",
                what: "those of them that are lost, doubled or reordered",
                formula: Sum(&["run.lost", "run.duplicated", "run.reordered"]),
                bound: AtMost(0.0),
            },
        ],
    },
    Measurement {
        name: "soak",
        is_short: false,
        rounds: 1,
        runs: &[("run", "soak --hours 2 --mixed --plot PLOTS/soak.svg")],
        figures: &[
            Figure {
                requirement: "TST-3",
                what: "memory in the last quarter of two hours, against the second",
                formula: Value("run.memory_factor"),
                bound: AtMost(1.01),
            },
            Figure {
                requirement: "TST-3",
                what: "the same for latency",
                formula: Value("run.latency_factor"),
                bound: AtMost(1.25),
            },
        ],
    },
    Measurement {
        name: "regions",
        is_short: false,
        rounds: 1,
        runs: &[("run", "regions --cut-seconds 10 --short-cuts 1")],
        figures: &[Figure {
            requirement: "NFR-3",
            what: "P99 of delivery over a delay of 150 ms, ms",
            formula: Value("run.across_regions_ms.p99"),
            bound: AtMost(200.0),
        }],
    },
];
