name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # The tests need Debian 12 and root, and start containers of their own, whose storage cannot be on an overlay file system.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init --cgroupns host --shm-size 4g --volume /tmp --volume /var/lib/containers
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: .ci/run
        timeout-minutes: 110 # Leaves time to upload the logs.
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: test-results
          path: .build/test-results
          include-hidden-files: true
          retention-days: 14
