# Builds the files of a release from the tag that .ci/release has created. It records nothing, and has none of the signing keys.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # See ci.yml.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init --cgroupns host --volume /tmp --volume /var/lib/containers
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: .ci/release --from-tag "$GITHUB_REF_NAME"
        env:
          MAINTAINER: ${{ vars.MAINTAINER }}
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: massif-${{ github.ref_name }}
          path: dist
          if-no-files-found: error
          compression-level: 0
