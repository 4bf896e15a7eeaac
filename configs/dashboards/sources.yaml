title: Source health
description: Which hosts send events, which went silent, and which lines no parser recognizes.
panels:
  - title: Sending hosts
    search: not event.dataset starts_with massif
    chart: number
    field: host.name
    width: 3
  - title: Hosts that went silent
    search: event.dataset == massif and event.action == source_silent
    chart: number
    field: host.name
    width: 3
  - title: Unparsed events
    search: event.dataset == generic and not exists massif.parser.name
    chart: number
    width: 3
  - title: Reports of lost events
    search: event.dataset == massif and event.action == loss
    chart: number
    width: 3
  - title: Events by host
    search: not event.dataset starts_with massif
    chart: lines
    field: host.name
    width: 8
  - title: Events by source type
    search: not event.dataset starts_with massif
    chart: pie
    field: event.dataset
    width: 4
  - title: Unparsed events by host
    search: event.dataset == generic and not exists massif.parser.name
    chart: bars
    field: host.name
    width: 4
  - title: Unparsed events by program
    search: event.dataset == generic and not exists massif.parser.name
    chart: bars
    field: process.name
    width: 4
  - title: Silences by host
    search: event.dataset == massif and event.action == source_silent
    chart: table
    field: host.name
    width: 4
