name: Packages

on:
  push:
    tags: ["**"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  packages:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # A binary for the C library of Debian 12 also runs on Debian 13.
      - run: .github/in-debian.sh cargo xtask package --with-database
      - uses: actions/upload-artifact@v6
        with:
          name: debian-packages
          path: target/package/*.deb
          if-no-files-found: error
