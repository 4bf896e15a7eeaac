# Dnsmasq, also in Pi-hole and OpenWrt: DNS queries and answers (with log-queries, also "extra"), and addresses given by DHCP.
# Texts of dnsmasq 2.70 to 2.92 (cache.c, rfc2131.c). A name may contain spaces, so it ends at the last place that fits.
# With "extra" or log-dhcp, a number comes first. Other lines have a word there (reply, config) and then a name that a client chooses.
# Each such word has an a, an e or an o, so the number is a word without them.
parser: dnsmasq
version: 3
dataset: dnsmasq
applications: [dnsmasq, dnsmasq-dhcp]
set:
  event.category: network
tables:
  dhcp:
    DHCPACK: {event.action: address_assigned, event.outcome: success}
    DHCPNAK: {event.action: address_assigned, event.outcome: failure}
    DHCPOFFER: {event.action: dhcp_offer}
    DHCPREQUEST: {event.action: dhcp_request}
    DHCPDISCOVER: {event.action: dhcp_request}
    DHCPINFORM: {event.action: dhcp_request}
    DHCPRELEASE: {event.action: address_released}
messages:
  - text:
      - 'query[<dns.question.type word>] <dns.question.name last> from <source.ip>'
      - '<_ word without a without e without o> <_ word> query[<dns.question.type word>] <dns.question.name last> from <source.ip>'
    set: {event.action: dns_query, network.protocol: dns}
  - text:
      - 'reply <dns.question.name last> is <labels.answer>'
      - 'cached <dns.question.name last> is <labels.answer>'
      - '<_ word without a without e without o> <source.ip word>/<source.port> reply <dns.question.name last> is <labels.answer>'
      - '<_ word without a without e without o> <source.ip word>/<source.port> cached <dns.question.name last> is <labels.answer>'
    set: {event.action: dns_answer, network.protocol: dns}
  - text:
      - 'config <dns.question.name last> is <labels.answer>'
      - 'gravity blocked <dns.question.name last> is <labels.answer>'
      - 'regex blocked <dns.question.name last> is <labels.answer>'
      - '<_ word without a without e without o> <source.ip word>/<source.port> config <dns.question.name last> is <labels.answer>'
    set: {event.action: denied, event.outcome: failure, network.protocol: dns}
  - text:
      - 'forwarded <dns.question.name last> to <destination.ip>'
      - '<_ word without a without e without o> <source.ip word>/<source.port> forwarded <dns.question.name last> to <destination.ip>'
    set: {event.action: dns_forwarded, network.protocol: dns}
  - text: 'possible DNS-rebind attack detected: <dns.question.name>'
    set: {event.category: intrusion_detection, event.action: alert, network.protocol: dns}
  - text:
      - '<table dhcp>(<observer.ingress.interface.name without )>) <source.ip word> <source.mac word> <labels.hostname>'
      - '<table dhcp>(<observer.ingress.interface.name without )>) <source.ip word> <source.mac word>'
      - '<_ word without a without e without o> <table dhcp>(<observer.ingress.interface.name without )>) <source.ip word>
        <source.mac word> <labels.hostname>'
      - '<_ word without a without e without o> <table dhcp>(<observer.ingress.interface.name without )>) <source.ip word>
        <source.mac word>'
      - '<table dhcp>(<observer.ingress.interface.name without )>) <source.mac word> <event.reason>'
      - '<table dhcp>(<observer.ingress.interface.name without )>) <source.mac word>'
    set: {network.protocol: dhcp}
  - text: '<_>'
examples:
  - line: '<30>Dec  1 10:00:00 gate dnsmasq[700]: query[A] www.example.org from 192.0.2.7'
    fields:
      event.category: network
      event.action: dns_query
      network.protocol: dns
      source.ip: 192.0.2.7
      dns.question.name: www.example.org
      dns.question.type: A
  - line: '<30>Dec  1 10:00:00 gate dnsmasq[700]: 17 192.0.2.7/53124 query[AAAA] www.example.org from 192.0.2.7'
    fields: {event.action: dns_query, source.ip: 192.0.2.7, dns.question.name: www.example.org, dns.question.type: AAAA}
  - line: '<30>Dec  1 10:00:00 gate dnsmasq[700]: reply www.example.org is 203.0.113.80'
    fields: {event.action: dns_answer, dns.question.name: www.example.org, labels.answer: 203.0.113.80}
  - line: '<30>Dec  1 10:00:00 gate dnsmasq[700]: gravity blocked ads.example is 0.0.0.0'
    fields: {event.action: denied, dns.question.name: ads.example}
  - line: '<28>Dec  1 10:00:00 gate dnsmasq[700]: possible DNS-rebind attack detected: evil.example'
    fields: {event.category: intrusion_detection, event.action: alert, dns.question.name: evil.example}
  - line: '<30>Dec  1 10:00:00 gate dnsmasq-dhcp[700]: DHCPACK(br-lan) 10.0.0.50 52:54:00:11:22:33 laptop'
    fields:
      event.action: address_assigned
      source.ip: 10.0.0.50
      source.mac: 52:54:00:11:22:33
      labels.hostname: laptop
      observer.ingress.interface.name: br-lan
  - line: '<30>Dec  1 10:00:00 gate dnsmasq-dhcp[700]: DHCPDISCOVER(br-lan) 52:54:00:11:22:33 no address available'
    fields: {event.action: dhcp_request, source.mac: 52:54:00:11:22:33, event.reason: no address available, source.ip: ''}
  # A query for the name "a from 10.0.0.1".
  - line: '<30>Dec  1 10:00:00 gate dnsmasq[700]: query[A] a from 10.0.0.1 from 192.0.2.7'
    fields: {source.ip: 192.0.2.7, dns.question.name: a from 10.0.0.1}
  - line: '<30>Dec  1 10:00:00 gate dnsmasq[700]: forwarded www.example.org to 198.51.100.53'
    fields: {event.action: dns_forwarded, dns.question.name: www.example.org, destination.ip: 198.51.100.53, source.ip: ''}
  - line: '<30>Dec  1 10:00:00 gate dnsmasq[700]: started, version 2.90 cachesize 150'
    fields: {event.category: network, event.action: ''}
  - line: '<30>Dec  1 10:00:00 gate dnsmasq[700]: 17 192.0.2.7/53124 reply www.example.org is 203.0.113.80'
    fields: {event.action: dns_answer, source.ip: 192.0.2.7, dns.question.name: www.example.org}
  - line: '<30>Dec  1 10:00:00 gate dnsmasq-dhcp[700]: 3045419021 DHCPACK(br-lan) 10.0.0.50 52:54:00:11:22:33 laptop'
    fields: {event.action: address_assigned, source.ip: 10.0.0.50, labels.hostname: laptop}
  # Names that pretend to be lines with a number.
  - line: '<30>Dec  1 10:00:00 gate dnsmasq[700]: forwarded 10.0.0.1/1 reply a is b.example to 198.51.100.53'
    fields: {event.action: dns_forwarded, dns.question.name: 10.0.0.1/1 reply a is b.example, source.ip: ''}
  - line: '<30>Dec  1 10:00:00 gate dnsmasq[700]: reply a query[A] b.example is text from 10.0.0.1'
    fields: {event.action: dns_answer, source.ip: ''}
