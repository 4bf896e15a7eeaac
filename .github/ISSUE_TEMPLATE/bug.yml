name: Bug report
description: Something does not work as documented.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: >-
        Do not report a suspected vulnerability here. Follow SECURITY.md, which the repository's Security tab shows.
        Remove keys, tokens and production events from everything that you paste.
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `massif --version`, or the commit.
    validations:
      required: true
  - type: dropdown
    id: installation
    attributes:
      label: Installation
      options: [Debian package, RPM package, Tarball, Container image, Helm chart, .NET tool, Checkout]
    validations:
      required: true
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: Steps to reproduce
      description: Ideally on a fresh `massif init` domain. For a failure of `massif simulate`, give the replay command that it prints.
    validations:
      required: true
  - type: textarea
    id: environment
    attributes:
      label: Environment
      description: The operating system, and the number of cores, relays and edges.
  - type: textarea
    id: output
    attributes:
      label: Output
      description: The output of `massif status` and `massif check`, and the relevant lines of the nodes' logs.
      render: text
