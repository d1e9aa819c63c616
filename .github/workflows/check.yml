# Runs ./check in a Debian 13 container, which has GCC 16, CMake 4.4 and Node.js 26. The tools and the libraft of Ubuntu 24.04 are too old.
name: check

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: check-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: ./check --container
        env:
          REHOME_WERROR: "ON"
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          path: build/check
