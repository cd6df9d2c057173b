//! Tests of the plan, from its options and reports to its text.

#![allow(clippy::unwrap_used)]

use clap::Parser;
use serde_json::{Value, json};

use super::*;

#[derive(Parser)]
struct Command {
    #[command(flatten)]
    plan: Plan,
}

fn parse(arguments: &str) -> Result<Plan, clap::Error> {
    Ok(Command::try_parse_from(std::iter::once("plan").chain(arguments.split(' ')))?.plan)
}

fn report(scenario: &str, mut figures: Value) -> Value {
    figures["scenario"] = json!(scenario);
    figures["machine"] = json!({"cores": 2, "memory_gib": 10, "build": "release"});
    figures
}

fn latency(rate: u32, cpu_us: u32) -> Value {
    let figures =
        json!({"acked_per_second": rate, "connections": 1_000, "server_cpu_us_per_message": cpu_us});
    report("latency", figures)
}

/// Returns reports in which 1,000 and 9,000 messages a second take 0.1 and 0.45 processors, of which pings take 0.002.
fn reports() -> Vec<Value> {
    let connections = json!({
        "connections": 10_000,
        "bytes_per_connection": 10_000,
        "server_cpu_us_per_login": 500,
        "server_cpu_us_per_connection_second": 2.0,
    });
    vec![
        latency(9_000, 50),
        latency(1_000, 100),
        report("connections", connections),
        report("fill", json!({"acked": 1_000_000, "stored_bytes_per_message": 1_000.0})),
    ]
}

fn plan(arguments: &str, reports: &[Value]) -> Result<String> {
    let options = parse(arguments)?;
    let mut measurements = Measurements::default();
    for report in reports {
        measurements.add(report)?;
    }
    let measurements = if reports.is_empty() { None } else { Some(measurements.finish()?) };
    Ok(capacity(&options, options.dau.unwrap(), measurements.as_ref())?.join("\n"))
}

/// Returns the cells behind the name in the last row with this name.
fn cells<'a>(text: &'a str, name: &str) -> Vec<&'a str> {
    let rest = text.lines().rev().find_map(|line| line.strip_prefix(name)?.strip_prefix("  "));
    let rest = rest.unwrap_or_else(|| panic!("no {name} in\n{text}"));
    rest.split("  ").map(str::trim).filter(|cell| !cell.is_empty()).collect()
}

#[test]
fn formula_gives_its_result_and_range_and_the_limits_are_named() {
    let text = plan("--dau 5000000000 --price 100", &[]).unwrap();
    assert_eq!(cells(&text, "edges"), ["7,500", "1,500 to 30,000"]);
    assert_eq!(cells(&text, "shards (vnodes)"), ["75,000", "30,000 to 200,000"]);
    assert_eq!(cells(&text, "cores"), ["150,000", "60,000 to 400,000"]);
    assert_eq!(cells(&text, "cost per connection"), ["0.0315"]);
    let limits: Vec<&str> = text.lines().filter(|line| line.starts_with("- ")).collect();
    assert!(limits[0].starts_with("- 7,500 edges are more than 1,024 (EDGES_MAX"), "{text}");
    assert_eq!(limits.len(), 4, "{text}");
    assert_eq!(cells(&plan("--dau 1000000000", &[]).unwrap(), "edges")[0], "1,500");
}

#[test]
fn small_plan_rounds_up_and_marks_an_input_outside_its_range() {
    let text = plan("--dau 95000 --safety 1", &[]).unwrap();
    assert_eq!(cells(&text, "machines")[0], "3");
    assert_eq!(cells(&text, "safety"), ["1", "1.2 to 2", "outside the range"]);
    assert!(text.contains("Iris has no limit that the formula exceeds."), "{text}");
}

#[test]
fn plan_names_one_machine_the_room_for_files_and_the_cores_of_a_database() {
    let small = plan("--dau 500 --file-mb-per-user 4 --days 100", &[]).unwrap();
    assert!(small.starts_with(ONE_MACHINE) && small.contains("Files take 200 GB"), "{small}");
    assert_eq!(cells(&small, "machines")[0], "1");
    assert!(!small.contains("max_connections"), "{small}");
    let large = plan("--dau 1000000", &[]).unwrap();
    assert!(large.contains("only 16 cores. For 30, raise its `max_connections` above 540"), "{large}");
    assert!(!large.contains(ONE_MACHINE), "{large}");
}

#[test]
fn processor_time_is_interpolated_between_measured_rates_and_marked_beyond_them() {
    let processors = |rate: u32| {
        let text =
            plan(&format!("--dau 10000 --logins-per-user 0 --rate {rate} --measured x"), &reports()).unwrap();
        cells(&text, "processors")[0].to_owned()
    };
    assert_eq!(processors(1_000), "0.1");
    assert_eq!(processors(5_000), "0.275");
    assert_eq!(processors(18_000), "0.898*");
}

#[test]
fn scarcest_resource_decides_the_number_of_machines() {
    let machines = |arguments: &str| {
        let text = plan(&format!("--logins-per-user 0 --measured x {arguments}"), &reports()).unwrap();
        cells(&text, "machines")[2].to_owned()
    };
    assert_eq!(machines("--dau 10000 --rate 5000 --days 1"), "1");
    // The messages take 4.98 processors, and each machine gives one.
    assert_eq!(machines("--dau 10000 --rate 100000 --days 1"), "5*");
    // 14.6 TB on disks of which 700 GB may be used.
    assert_eq!(machines("--dau 1000000"), "21*");
    // 10 GB for connections, of which 572 MB fit beside the caches.
    assert_eq!(machines("--dau 10000000 --rate 1 --days 1 --memory-gib 1"), "18*");
}

#[test]
fn busiest_thread_limits_a_machine_with_many_processors() {
    let mut measured = reports();
    measured[0]["workers_cpu_us_per_message"] = json!(25);
    let result = |machine: &str| {
        let arguments =
            format!("--dau 10000 --logins-per-user 0 --days 1 --rate 50000 --measured x {machine}");
        let text = plan(&arguments, &measured).unwrap();
        [cells(&text, "machines")[2], cells(&text, "workers")[0]].map(str::to_owned)
    };
    // The messages take 2.49 processors, which one machine has to spare. But half of that time is the workers'.
    assert_eq!(result("--processors 6 --memory-gib 64"), ["3*", "1"]);
    assert_eq!(result("--processors 16 --memory-gib 64"), ["1*", "5"]);
    // These are a cluster.
    assert_eq!(result("--processors 16 --memory-gib 64 --disk-gb 1 --messages-per-user 400")[1], "3");
}

#[test]
fn messages_between_cells_cost_what_was_measured() {
    let mut measured = reports();
    let arguments = "--dau 10000 --logins-per-user 0 --days 1 --rate 100000 --measured x --cells";
    assert!(plan(&format!("{arguments} 2"), &measured).unwrap_err().to_string().contains("iris bench cells"));
    measured.push(report("cells", json!({"extra_cpu_us_between_cells": 60})));
    let machines = |count: u32| {
        let text = plan(&format!("{arguments} {count}"), &measured).unwrap();
        cells(&text, "machines")[2].to_owned()
    };
    // The messages take 4.98 processors. With two cells half of them cross, which takes 3 more, and with four 4.5.
    assert_eq!([1, 2, 4].map(machines), ["5*", "8*", "12*"]);
}

#[test]
fn missing_measurement_names_the_benchmark() {
    let error = |arguments: &str, reports: &[Value]| plan(arguments, reports).unwrap_err().to_string();
    assert!(error("--dau 9 --measured x", &reports()[..2]).contains("iris bench connections"));
    assert!(error("--dau 9 --measured x", &reports()[2..]).contains("iris bench latency"));
    assert!(
        error("--dau 9 --measured x --deliveries-per-message 3", &reports()).contains("iris bench group")
    );
    assert!(
        error("--dau 9 --measured x", &[report("group", json!({}))]).contains("server_cpu_us_per_delivery")
    );
    assert!(error("--dau 9 --measured x", &[json!([1])]).contains("no scenario"));
    assert!(plan("--dau 9 --measured x", &reports()[..3]).unwrap().contains("ignores the disks"));
}

#[test]
fn report_may_have_a_byte_order_mark_and_crlf() {
    let folder = tempfile::tempdir().unwrap();
    let mut files = Vec::new();
    for (number, report) in reports().iter().enumerate() {
        let file = folder.path().join(format!("{number}.json"));
        std::fs::write(&file, format!("\u{feff}{report:#}\n").replace('\n', "\r\n")).unwrap();
        files.push(file);
    }
    let text = Measurements::read(&files).unwrap().describe();
    assert_eq!(cells(&text, "stored bytes per message"), ["1,000"]);
}

#[test]
fn senseless_options_are_refused() {
    for arguments in ["--dau 0", "--dau 9 --safety 0", "--dau 9 --price NaN", "--dau 9 --rate 5", "--price 5"]
    {
        assert!(parse(arguments).is_err(), "{arguments}");
    }
    assert!(parse("--dau 9 --concurrent-percent 101").is_err());
    assert!(parse("--partitioning").is_ok());
}

#[test]
fn only_ring_and_rendezvous_move_few_keys_when_any_node_leaves() {
    let text = partitioning::comparison(10);
    let expected =
        [("modulo", 91.0, 90.0), ("ring", 9.1, 10.0), ("jump", 9.1, 69.0), ("rendezvous", 9.1, 10.0)];
    for (name, at_join, at_leave) in expected {
        let figures: Vec<f64> =
            cells(&text, name).iter().map(|cell| cell.trim_end_matches(" %").parse().unwrap()).collect();
        // The shares of a ring depend on its few points, so they are less even.
        let (imbalance_max, tolerance) = if name == "ring" { (1.3, 3.0) } else { (1.05, 1.0) };
        assert!(figures[0] < imbalance_max, "{text}");
        assert!((figures[1] - at_join).abs() < tolerance, "{text}");
        assert!((figures[2] - at_leave).abs() < tolerance, "{text}");
    }
}
