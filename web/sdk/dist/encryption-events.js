// Generated from `crates/client-json`. Do not edit; run `UPDATE_TYPESCRIPT=1 cargo test -p iris-client-json typescript`.
export {};
