# Unbound: queries, answers and blocked names. Texts of Unbound 1.6 to 1.24 (net_help.c, msgreply.c, localzone.c).
# log-queries, log-replies and log-local-actions in unbound.conf switch them on. A name has no spaces there.
parser: unbound
version: 1
dataset: unbound
applications: [unbound]
set:
  event.category: network
  network.protocol: dns
tables:
  # What Unbound did with a name of a local zone.
  zone:
    inform: {event.action: dns_query}
    transparent: {event.action: dns_query}
    typetransparent: {event.action: dns_query}
    static: {event.action: dns_query}
    redirect: {event.action: dns_query}
    always_transparent: {event.action: dns_query}
    inform_redirect: {event.action: dns_query}
    '*': {event.action: denied, event.outcome: failure}
messages:
  - text:
      - '[<_ word>] <_ word>: <rule.name word> <labels.zone_type, table zone word> <source.ip word>@<source.port> <dns.question.name word>.
        <dns.question.type word> IN'
    set: {event.action: dns_query}
  - text:
      - '[<_ word>] <_ word>: <source.ip word> <dns.question.name word>. <dns.question.type word> IN'
      - '[<_ word>] <_ word>: <source.ip word> <dns.question.name word> <dns.question.type word> IN'
    set: {event.action: dns_query}
  - text:
      - '[<_ word>] <_ word>: <source.ip word> <dns.question.name word>. <dns.question.type word> IN <dns.response_code word> <_>'
      - '[<_ word>] <_ word>: <source.ip word> <dns.question.name word> <dns.question.type word> IN <dns.response_code word> <_>'
    set: {event.action: dns_answer}
  - text: '[<_ word>] <_ word>: ip_ratelimit exceeded <source.ip word> <_>'
    set: {event.action: rate_limited, event.outcome: failure}
  - text: '[<_ word>] <_ word>: <event.reason>'
  - text: '<_>'
examples:
  - line: '<30>Dec  1 10:00:00 ns-1 unbound[700]: [700:0] info: 192.0.2.7 www.example.org. A IN'
    fields:
      event.category: network
      event.action: dns_query
      network.protocol: dns
      source.ip: 192.0.2.7
      dns.question.name: www.example.org
      dns.question.type: A
  - line: '<30>Dec  1 10:00:00 ns-1 unbound[700]: [700:1] reply: 2001:db8::7 www.example.org. AAAA IN NXDOMAIN 0.012345 0 104'
    fields: {event.action: dns_answer, source.ip: '2001:db8::7', dns.question.name: www.example.org, dns.response_code: NXDOMAIN}
  - line: '<30>Dec  1 10:00:00 ns-1 unbound[700]: [700:0] info: evil.example. always_nxdomain 192.0.2.7@53124 c2.evil.example. A IN'
    fields:
      event.action: denied
      event.outcome: failure
      rule.name: evil.example.
      source.ip: 192.0.2.7
      source.port: 53124
      dns.question.name: c2.evil.example
  - line: '<29>Dec  1 10:00:00 ns-1 unbound[700]: [700:0] notice: init module 0: validator'
    fields: {event.action: '', event.reason: 'init module 0: validator'}
  - line: '<29>Dec  1 10:00:00 ns-1 unbound[700]: [700:0] notice: ip_ratelimit exceeded 203.0.113.9 100 www.example.org. IN A'
    fields: {event.action: rate_limited, event.outcome: failure, source.ip: 203.0.113.9}
  # What Unbound writes to standard error before it has opened its log.
  - line: '<30>Dec  1 10:00:00 ns-1 unbound[700]: [1796119200] unbound[700:0] warning: did not exit gracefully last time (650)'
    fields: {event.category: network, event.action: '', source.ip: ''}
