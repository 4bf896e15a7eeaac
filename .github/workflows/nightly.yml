name: Nightly

on:
  schedule:
    - cron: '23 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: nightly

jobs:
  deep:
    # The Kubernetes test needs cgroup v1, which GitHub's runners lack. The variable can name a runner that has it.
    runs-on: ${{ vars.NIGHTLY_RUNNER || 'ubuntu-24.04' }}
    timeout-minutes: 300
    # See ci.yml.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init --cgroupns host --shm-size 4g --volume /tmp --volume /var/lib/containers
    env:
      STATE: |
        .build/passed
        .build/mutation
        .build/fuzz-corpus
        .build/failures
        .build/releases
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0 # The tests of rolling upgrades build the earlier releases.
          persist-credentials: false
      - uses: ./.github/actions/setup
      # A cache entry cannot be changed, so each run saves a new one and restores the newest.
      - uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ${{ env.STATE }}
          key: deep-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: deep-
      - run: .ci/nightly
        timeout-minutes: 280 # Leaves time to save the state, from which the next run resumes.
      - if: always()
        uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ${{ env.STATE }}
          key: deep-${{ github.run_id }}-${{ github.run_attempt }}
      - if: always()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: test-results
          path: |
            .build/test-results
            .build/failures
          include-hidden-files: true
          retention-days: 30
