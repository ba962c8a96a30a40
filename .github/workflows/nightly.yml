name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.command }}
    strategy:
      fail-fast: false
      matrix:
        command:
          - .ci/run
          - .ci/full slow
          - .ci/full seeds
          - .ci/full faults
          - .ci/full mutants
          - .ci/full monitor
          - .ci/full bench
          - .ci/full hardware
          - .ci/full simulations
          - .ci/full package
          - .ci/full hub
          - .ci/full sites
          - .ci/full rovers
          - .ci/full normal-day
          - .ci/full outages
          - .ci/full installation
          - .ci/full machines
          - .ci/full upstream
          - .ci/full flash
          - .ci/full floor
          - .ci/full python
          - .ci/full processes
          - .ci/full kernel
          - scripts/nightly exhaustive
          - scripts/nightly tests
          - scripts/nightly seeds --within 4h
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ startsWith(matrix.command, '.ci/') && 40 || 360 }}
    # The system tests install Debian packages, and start containers with systemd-nspawn.
    container:
      image: node:26-bookworm
      options: --init --privileged
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The area sites installs an earlier release.
          fetch-depth: 0
      # The checkout belongs to the runner's user, and the tests call git as root.
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: npm ci
      - run: ${{ matrix.command }}
