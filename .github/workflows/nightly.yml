name: Full tests

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-24.04
    # There is no cache, so every step runs, and on a fresh machine.
    steps:
      - name: Make room for the builds
        run: sudo rm -rf /usr/local/lib/android /usr/local/.ghcup /usr/share/dotnet
      - uses: actions/checkout@v5
        with:
          # The upgrade test builds earlier releases from their commits.
          fetch-depth: 0
          persist-credentials: false
      # It installs the tools that Debian lacks.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: .github/in-debian.sh cargo xtask test --full
