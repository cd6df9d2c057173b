#!/usr/bin/env bash
# Runs a command on this checkout as root of a fresh Debian 12 with rustup: in-debian.sh COMMAND...
# It is meant for GitHub's runners, which are thrown away afterwards: the container is privileged, because tests make namespaces,
# mounts and control groups. Cargo's downloads stay in ~/cargo-registry, for the cache.
set -euo pipefail

if [[ ${1-} != --inside ]]; then
    mkdir -p ~/cargo-registry
    trap 'sudo chown -R "$(id -u):$(id -g)" . ~/cargo-registry' EXIT
    tools=()
    if micromamba=$(command -v micromamba); then
        tools=(--volume "$micromamba:/usr/local/bin/micromamba:ro")
    fi
    docker run --rm --init --privileged --shm-size 2g --env CI --env CARGO_INCREMENTAL=0 "${tools[@]}" \
        --env CARGO_HOME=/usr/local/cargo --volume "$PWD:/iris" --volume ~/cargo-registry:/usr/local/cargo/registry --workdir /iris \
        docker.io/library/debian:12 .github/in-debian.sh --inside "$@"
    exit
fi
shift

# The checkout belongs to the runner's user, whom git would not trust.
chown -R root:root .
apt-get update
DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends ca-certificates curl gcc git libc6-dev make
curl --proto '=https' --silent --show-error --fail https://sh.rustup.rs | sh -s -- -y --default-toolchain none
export PATH=/usr/local/cargo/bin:$PATH
rustup toolchain install
exec "$@"
