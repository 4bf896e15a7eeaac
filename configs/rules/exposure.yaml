# The events of "massif exposure watch" (docs/detect/exposure.md). These rules require feature level 2.
rules:
  - id: exposure-path
    version: 1
    title: New attack path to an asset
    description: >-
      Scans and logs show a way for an attacker to reach this host. No attack was observed. massif exposure paths shows the steps, and
      massif exposure fixes shows what to fix first.
    severity: medium
    attack: [T1190]
    where: event.dataset == cef and event.code == "exposure-path" and labels.vendor == Massif
    key: [destination.domain, destination.ip?]
    examples:
      - lines:
          - 'CEF:0|Massif|exposure|1|exposure-path|exposure-path|5|dhost=db-1 dst=10.0.0.5'
        alarms: [db-1 10.0.0.5]
      - lines:
          - 'CEF:0|Other|exposure|1|exposure-path|exposure-path|5|dhost=db-1 dst=10.0.0.5'
        alarms: []

  - id: exposure-next
    version: 1
    title: Host is one step away from a suspect host
    description: >-
      The source has a severe alarm, and an intruder there could take the destination next. This is a prediction, so confirm the
      intrusion before you act. massif exposure from HOST shows the evidence.
    severity: medium
    attack: [T1210]
    where: event.dataset == cef and event.code == "exposure-next" and labels.vendor == Massif
    key: [source.domain, source.ip?, destination.domain, destination.ip?]
    examples:
      - lines:
          - 'CEF:0|Massif|exposure|1|exposure-next|exposure-next|5|shost=web-1 src=10.0.1.11 dhost=db-1 dst=10.0.0.5'
        alarms: [web-1 10.0.1.11 db-1 10.0.0.5]
      - lines:
          - 'CEF:0|Other|exposure|1|exposure-next|exposure-next|5|shost=web-1 src=10.0.1.11 dhost=db-1 dst=10.0.0.5'
        alarms: []
