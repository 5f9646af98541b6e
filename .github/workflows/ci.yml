# SPDX-License-Identifier: Apache-2.0
#
# Prepares a machine and calls .ci/run, which defines what has to pass.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    env:
      # the runner's browser, for the tests of the console
      TAPDB_CHROMIUM: google-chrome
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # .ci/run installs MongoDB and Helm with it
      - uses: mamba-org/setup-micromamba@v2
      # .ci/kubernetes downloads promtool with apt-get
      - run: sudo apt-get update -qq
      - run: .ci/run
