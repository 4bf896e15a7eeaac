# How the shop pays its suppliers. Try: massif rules backtest --rules payment.yaml --input payments.csv
rules:
  - id: payment
    version: 1
    title: Supplier payment
    description: A payment skipped one of its controls. Hold it, and confirm the invoice and the bank account with the supplier.
    severity: high
    process:
      model: payment.bpmn
      case: [labels.invoice]
      goals:
        - {name: approval before payment, activity: Approve, precedes: Pay}
        - {name: four eyes, activity: Approve, different_person: Enter invoice}
        - {name: bank account checked in time, activity: Check bank account, responds_to: Enter invoice, within: 2d, severity: medium}
    examples:
      - lines:
          - fields: {labels.invoice: A-1, labels.activity: Enter invoice, user.name: alice}
          - fields: {labels.invoice: A-1, labels.activity: Check bank account, user.name: bob}
          - fields: {labels.invoice: A-1, labels.activity: Match order, user.name: bob}
          - fields: {labels.invoice: A-1, labels.activity: Approve, user.name: alice}
        alarms: ["A-1: violated four eyes"]
