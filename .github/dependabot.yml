version: 2
updates:
  # Dependabot usually misses the lock files of dependent projects, and CI then fails with NU1004. See CONTRIBUTING.md.
  - package-ecosystem: nuget
    directory: /
    schedule:
      interval: weekly
    commit-message:
      prefix: build
    groups:
      minor-updates:
        update-types: [minor, patch]
    # These follow the major version of .NET in global.json.
    ignore:
      - dependency-name: Microsoft.AspNetCore.*
        update-types: [version-update:semver-major]
      - dependency-name: Microsoft.Extensions.*
        update-types: [version-update:semver-major]
      # It decides what signed texts mean in replay.
      - dependency-name: YamlDotNet
      # It decides which stored batches are valid.
      - dependency-name: ZstdSharp.Port
      # From version 9 on, it asks companies for a fee.
      - dependency-name: JsonSchema.Net
      # 1.0.0 is older than 0.51.
      - dependency-name: SharpCompress
        versions: [1.0.0]

  - package-ecosystem: npm
    directory: /tests/WebConsole.Tests/Users/Provider
    schedule:
      interval: monthly
    commit-message:
      prefix: tests

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule:
      interval: monthly
    commit-message:
      prefix: ci
    groups:
      actions:
        patterns: ['*']
