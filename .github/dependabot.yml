version: 2
updates:
  # Dependabot can miss the lock files of dependent projects, and CI then fails with NU1004. See CONTRIBUTING.md.
  - package-ecosystem: nuget
    directory: /
    schedule:
      interval: weekly
    commit-message:
      prefix: build
    groups:
      minor-updates:
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule:
      interval: monthly
    commit-message:
      prefix: ci
    groups:
      actions:
        patterns: ['*']

  - package-ecosystem: docker
    directory: /packaging
    schedule:
      interval: monthly
    commit-message:
      prefix: packaging
