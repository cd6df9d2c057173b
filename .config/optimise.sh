#!/bin/sh
# Stands in for rustc in the build of the tests. Cargo calls it for our own crates alone (RUSTC_WORKSPACE_WRAPPER).
#
# It optimises the libraries in which the simulator and the tests spend their time, and keeps all assertions. A profile cannot do
# that, because it would also optimise the test programs of those crates, which takes longer than running them.
# One codegen unit takes less processor time than several, which are optimised again when joined.
#
# Cargo does not notice a change of this file: run `cargo clean` after one.
case "${CARGO_PKG_NAME#iris-}" in
    checkers | client-base | client-core | client-keys | client-timeline | core-runtime | e2ee | edge | http | link | protocol | sim | store | store-local | tables | types | vnode | worker)
        case " $* " in
            *" --crate-type lib "*) exec "$@" -Copt-level=2 -Ccodegen-units=1 -Cdebug-assertions=on ;;
        esac
        ;;
esac
exec "$@"
