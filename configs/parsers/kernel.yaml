# The Linux kernel: crashes, lack of memory, devices, modules and disks. Packets are in iptables.yaml, audit records in auditd.yaml.
# A message may begin with the time since the start of the machine, in brackets: labels.uptime_s.
parser: kernel
version: 2
dataset: kernel
applications: [kernel]
set:
  event.category: host
messages:
  # First, because a USB device chooses its own name. Its number and its end have no second colon.
  - text:
      - '[<_ word>.<_ word>] usb <labels.device>: <labels.property>: <labels.value>'
      - 'usb <labels.device>: <labels.property>: <labels.value>'
  - text:
      - '<_>Out of memory: Killed process <process.pid> (<labels.process last>) total-vm:<_>'
      - '<_>Memory cgroup out of memory: Killed process <process.pid> (<labels.process last>) total-vm:<_>'
      - '<_>Killed process <process.pid> (<labels.process last>) total-vm:<_>'
    set: {event.category: process, event.action: process_killed, event.reason: out of memory}
  # The name of a process may contain anything, and comes first.
  - text:
      - '[<_ word>.<_ word>] <labels.process last>[<process.pid>]: segfault at <labels.address> ip <_>'
      - '<labels.process last>[<process.pid>]: segfault at <labels.address> ip <_>'
      - '[<_ word>.<_ word>] traps: <labels.process last>[<process.pid>] <event.reason> ip:<labels.address> sp:<_>'
      - 'traps: <labels.process last>[<process.pid>] <event.reason> ip:<labels.address> sp:<_>'
    set: {event.category: process, event.action: process_crashed}
  - text:
      - '[<_ word>.<_ word>] device <observer.ingress.interface.name word> entered promiscuous mode'
      - '[<_ word>.<_ word>] <_>: entered promiscuous mode'
      - 'device <observer.ingress.interface.name word> entered promiscuous mode'
      - '<_>: entered promiscuous mode'
    set: {event.category: network, event.action: promiscuous_mode}
  - text:
      - '<_>usb <labels.device>: New USB device found, idVendor=<labels.vendor>, idProduct=<labels.product>, bcdDevice=<_>'
      - '<_>usb <labels.device>: New USB device found, idVendor=<labels.vendor>, idProduct=<labels.product>'
    set: {event.action: device_added}
  - text: '<_>usb <labels.device>: USB disconnect, device number <_>'
    set: {event.action: device_removed}
  - text:
      - '[<_ word>.<_ word>] <labels.module word>: loading out-of-tree module taints kernel.'
      - '[<_ word>.<_ word>] <labels.module word>: module verification failed: <_>'
      - '<labels.module word>: loading out-of-tree module taints kernel.'
      - '<labels.module word>: module verification failed: <_>'
    set: {event.category: driver, event.action: module_loaded}
  - text:
      - '<_>ossible SYN flooding on port <destination.port>. <_>'
      - '<_>ossible SYN flooding on port <destination.ip>:<destination.port>. <_>'
    set: {event.category: network, event.action: flood}
  - text:
      - '[<_ word>.<_ word>] IPv4: martian source <destination.ip> from <source.ip>, on dev <observer.ingress.interface.name>'
      - '[<_ word>.<_ word>] martian source <destination.ip> from <source.ip>, on dev <observer.ingress.interface.name>'
      - 'IPv4: martian source <destination.ip> from <source.ip>, on dev <observer.ingress.interface.name>'
      - 'martian source <destination.ip> from <source.ip>, on dev <observer.ingress.interface.name>'
    set: {event.category: network, event.action: address_forged}
  - text: '<_>nf_conntrack: <_>table full, dropping packet<_>'
    set: {event.category: network, event.action: connection_table_full}
  - text:
      - '<_>I/O error, dev <labels.device>, sector <_>'
      - '<_>EXT4-fs error (device <labels.device>): <event.reason>'
      - '<_>XFS (<labels.device>): Corruption <event.reason>'
      - '<_>Buffer I/O error on dev <labels.device>, <_>'
    set: {event.action: disk_error}
  - text: '<_>Kernel panic - not syncing: <event.reason>'
    set: {event.action: kernel_panic}
  - text: '<_>BUG: <event.reason>'
    set: {event.action: kernel_error}
  - text: '<_>Lockdown: <labels.process>: <event.reason> is restricted; see man kernel_lockdown.7'
    set: {event.action: denied, event.outcome: failure}
  - text:
      - '[<_ word>.<_ word>] Linux version <labels.version word> <_>'
      - 'Linux version <labels.version word> <_>'
    set: {event.action: host_started}
examples:
  - line: '<3>Dec  1 10:00:00 db-1 kernel: [98765.432100] Out of memory: Killed process 4242 (java) total-vm:8123456kB, anon-rss:6123456kB, file-rss:0kB, shmem-rss:0kB, UID:1000 pgtables:12345kB oom_score_adj:0'
    fields:
      event.category: process
      event.action: process_killed
      event.reason: out of memory
      process.pid: 4242
      labels.process: java
      labels.uptime_s: 98765.432100
  - line: '<6>Dec  1 10:00:00 web-1 kernel: [98765.432100] nginx[900]: segfault at 0 ip 00007f1234567890 sp 00007ffd12345678 error 4 in libc.so.6[7f1234500000+155000] likely on CPU 1 (core 1, socket 0)'
    fields: {event.action: process_crashed, labels.process: nginx, process.pid: 900, labels.address: 0}
  - line: '<6>Dec  1 10:00:00 web-1 kernel: traps: php-fpm[901] general protection fault ip:55d2c0ffee00 sp:7ffd12345678 error:0 in php-fpm[55d2c0000000+400000]'
    fields: {event.action: process_crashed, labels.process: php-fpm, event.reason: general protection fault}
  - line: '<6>Dec  1 10:00:00 web-1 kernel: [98765.432100] device eth0 entered promiscuous mode'
    fields: {event.category: network, event.action: promiscuous_mode, observer.ingress.interface.name: eth0}
  - line: '<6>Dec  1 10:00:00 pc-1 kernel: [98765.432100] usb 1-1: New USB device found, idVendor=0781, idProduct=5567, bcdDevice= 1.00'
    fields: {event.action: device_added, labels.device: 1-1, labels.vendor: '0781', labels.product: '5567'}
  # A device chooses its own name.
  - line: '<6>Dec  1 10:00:00 pc-1 kernel: [98765.432100] usb 1-1: Product: BUG: martian source'
    fields: {event.action: '', labels.property: Product, labels.value: 'BUG: martian source'}
  - line: '<4>Dec  1 10:00:00 web-1 kernel: [98765.432100] rootkit: loading out-of-tree module taints kernel.'
    fields: {event.category: driver, event.action: module_loaded, labels.module: rootkit}
  - line: '<6>Dec  1 10:00:00 web-1 kernel: [98765.432100] TCP: request_sock_TCP: Possible SYN flooding on port 0.0.0.0:443. Sending cookies.'
    fields: {event.action: flood, destination.port: 443}
  - line: '<4>Dec  1 10:00:00 gate kernel: [98765.432100] IPv4: martian source 198.51.100.7 from 127.0.0.1, on dev eth0'
    fields: {event.action: address_forged, source.ip: 127.0.0.1, destination.ip: 198.51.100.7}
  - line: '<3>Dec  1 10:00:00 db-1 kernel: [98765.432100] blk_update_request: I/O error, dev sda, sector 123456 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 0'
    fields: {event.action: disk_error, labels.device: sda}
  - line: '<5>Dec  1 10:00:00 web-1 kernel: [    0.000000] Linux version 6.1.0-28-amd64 (debian-kernel@lists.debian.org) (gcc-12 (Debian 12.2.0-14) 12.2.0) #1 SMP'
    fields: {event.action: host_started, labels.version: 6.1.0-28-amd64}
  - line: '<6>Dec  1 10:00:00 db-1 kernel: [98765.432100] usb 1-1: USB disconnect, device number 4'
    fields: {event.category: host, event.action: device_removed, labels.device: 1-1}
  - line: '<4>Dec  1 10:00:00 db-1 kernel: [98765.432100] nf_conntrack: nf_conntrack: table full, dropping packet'
    fields: {event.category: network, event.action: connection_table_full}
  - line: '<0>Dec  1 10:00:00 db-1 kernel: [98765.432100] Kernel panic - not syncing: Fatal exception in interrupt'
    fields: {event.action: kernel_panic, event.reason: Fatal exception in interrupt}
  - line: '<1>Dec  1 10:00:00 db-1 kernel: [98765.432100] BUG: kernel NULL pointer dereference, address: 0000000000000008'
    fields: {event.action: kernel_error, event.reason: 'kernel NULL pointer dereference, address: 0000000000000008'}
  - line: '<5>Dec  1 10:00:00 db-1 kernel: [98765.432100] Lockdown: insmod: unsigned module loading is restricted; see man kernel_lockdown.7'
    fields: {event.action: denied, event.outcome: failure, labels.process: insmod, event.reason: unsigned module loading}
