# Somebody starts a debugger or lets a colleague in for a moment, and forgets to end it. Or an intruder keeps a way in.
# Remote desktops such as AnyDesk are not in the list: where they are installed, their services always run.
# Systemd before version 249 logs only the description of a service. A host that crashes meanwhile also raises this alert.
probe: service-left-running
title: A service for debugging or for temporary access was started and not stopped again
alert: service_left_running
key: [host.name, service.name]
events:
  started: event.dataset == systemd and event.action == service_started and event.outcome == success and
    service.name like (debug-shell.service, "Early root shell on *", gdbserver.service, "gdbserver@*", lldb-server.service, tmate.service,
    "tmate@*", upterm.service, ngrok.service)
  stopped: event.dataset == systemd and event.action in (service_stopped, service_failed)
  # Systemd does not say "Stopped" of a service that ends by itself.
  ended: 'event.dataset == systemd and message like ("*: Deactivated successfully.", "*: Succeeded.")'
states:
  stopped:
    allow: {started: running, stopped: stopped, ended: stopped}
  running:
    allow: {started: running, stopped: stopped, ended: stopped}
    after: {seconds: 7200}
examples:
  - lines:
      - '<30>Dec  1 10:00:00 web-1 systemd[1]: Started debug-shell.service - Early root shell on /dev/tty9 FOR DEBUGGING ONLY.'
      - '<30>Dec  1 10:00:01 web-1 systemd[1]: Started nginx.service - A high performance web server and a reverse proxy server.'
      - '<30>Dec  1 10:00:02 web-1 systemd[1]: Started tmate.service - Shared terminal.'
      - '<30>Dec  1 10:00:03 web-1 systemd[1]: Started gdbserver.service - GDB remote server.'
      - '<30>Dec  1 10:20:00 web-1 systemd[1]: tmate.service: Deactivated successfully.'
      - "<28>Dec  1 10:30:00 web-1 systemd[1]: gdbserver.service: Failed with result 'signal'."
      - '<30>Dec  1 11:59:00 web-1 systemd[1]: Stopped debug-shell.service - Early root shell on /dev/tty9 FOR DEBUGGING ONLY.'
      - '<13>Dec  1 15:00:00 web-1 app: later'
    alerts: []
  - lines:
      - '<30>Dec  1 10:00:00 web-1 systemd[1]: Started debug-shell.service - Early root shell on /dev/tty9 FOR DEBUGGING ONLY.'
      - '<30>Dec  1 10:10:00 web-2 systemd[1]: Stopped debug-shell.service - Early root shell on /dev/tty9 FOR DEBUGGING ONLY.'
      - '<13>Dec  1 12:00:00 web-1 app: later'
    alerts:
      - event.action: service_left_running
        host.name: web-1
        service.name: debug-shell.service
  - lines:
      - '<30>Dec  1 10:00:00 web-1 systemd[1]: Started Early root shell on /dev/tty9 FOR DEBUGGING ONLY.'
      - '<13>Dec  1 12:00:00 web-1 app: later'
    alerts:
      - {event.action: service_left_running, host.name: web-1}
