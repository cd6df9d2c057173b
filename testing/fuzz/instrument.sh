#!/bin/sh
# Stands in for rustc when the fuzz targets are built: optimises, and adds what tells libFuzzer which branches an input reaches
# and what is compared. cargo calls it for our own crates alone (RUSTC_WORKSPACE_WRAPPER), so libraries are not built again.
exec "$@" -Copt-level=s -Ccodegen-units=1 -Cdebug-assertions=on \
    -Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4 \
    -Cllvm-args=-sanitizer-coverage-inline-8bit-counters -Cllvm-args=-sanitizer-coverage-pc-table \
    -Cllvm-args=-sanitizer-coverage-trace-compares
