name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    steps:
      - name: Make room for the builds
        run: sudo rm -rf /usr/local/lib/android /usr/local/.ghcup /usr/share/dotnet
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      # Without restore keys, builds of former libraries do not pile up.
      - uses: actions/cache@v5
        with:
          path: |
            ~/cargo-registry
            target
          key: test-${{ hashFiles('rust-toolchain.toml', 'Cargo.toml', 'Cargo.lock', 'xtask/src/tools.rs') }}
      # Cargo compares times, and the cache can be younger than this checkout.
      - name: Mark the source as newer than the cache
        run: git ls-files -z | xargs -0 touch
      - run: .github/in-debian.sh .ci/run
