name: Feature request
description: Something that Massif should do, or do differently.
labels: [enhancement]
body:
  - type: textarea
    id: problem
    attributes:
      label: What are you trying to do?
      description: Describe the task, and what gets in the way.
    validations:
      required: true
  - type: textarea
    id: proposal
    attributes:
      label: Proposal
      description: The command, configuration or behavior that you would like. For a log format, add sample lines without private data.
  - type: textarea
    id: alternatives
    attributes:
      label: Alternatives
      description: Workarounds that you have tried, and how other tools solve it.
