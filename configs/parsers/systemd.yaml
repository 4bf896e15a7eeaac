# Services that start, stop and fail, and sessions of logind. Texts of systemd 232 to 258 (job.c, unit.c, service.c, logind-session.c).
# Since version 249 most distributions write the name of a unit before its description; older ones write only the description.
parser: systemd
version: 2
dataset: systemd
applications: [systemd, systemd-logind]
set:
  event.category: host
messages:
  - text:
      - 'Started <service.name word> - <labels.description>.'
      - 'Started <service.name>.'
    set: {event.action: service_started, event.outcome: success}
  - text:
      - 'Finished <service.name word> - <labels.description>.'
      - 'Finished <service.name>.'
    set: {event.action: service_finished, event.outcome: success}
  # A target is not a service.
  - text: 'Stopped target <_>'
  - text:
      - 'Stopped <service.name word> - <labels.description>.'
      - 'Stopped <service.name>.'
    set: {event.action: service_stopped, event.outcome: success}
  - text:
      - 'Reloaded <service.name word> - <labels.description>.'
      - 'Reloaded <service.name>.'
    set: {event.action: service_reloaded, event.outcome: success}
  - text:
      - 'Failed to start <service.name word> - <labels.description>.'
      - 'Failed to start <service.name>.'
      - 'Timed out starting <service.name word> - <labels.description>.'
      - 'Timed out starting <service.name>.'
      - 'Dependency failed for <service.name word> - <labels.description>.'
      - 'Dependency failed for <service.name>.'
    set: {event.action: service_started, event.outcome: failure}
  - text:
      - "<service.name word>: Failed with result '<event.reason>'."
      - "<service.name word>: Unit entered failed state."
    set: {event.action: service_failed, event.outcome: failure}
  - text:
      - '<service.name word>: <_> process exited, code=<labels.exit>, status=<event.code>'
      - '<service.name word>: Failed to <event.reason>'
      - '<service.name word>: Scheduled restart job, restart counter is at <labels.restarts>.'
      - '<service.name word>: Start request repeated too quickly.'
      - '<service.name word>: Deactivated successfully.'
      - '<service.name word>: Succeeded.'
      - '<service.name word>: Consumed <_>'
      - 'Starting <service.name word> - <labels.description>...'
      - 'Starting <service.name>...'
      - 'Stopping <service.name word> - <labels.description>...'
      - 'Stopping <service.name>...'
  - text:
      - '<service.name word>: A process of this unit has been killed by the OOM killer.'
      - '<service.name word>: Killing process <process.pid> (<labels.process>) with signal <_>'
      - '<service.name word>: Main process killed, code=<_>, status=<event.code>'
    set: {event.action: process_killed}
  # PAM reports the session too (dataset pam), so these lines have another action.
  - text:
      - "New session '<labels.session>' of user '<user.name>' with class '<_>' and type '<labels.session_type>'."
      - 'New session <labels.session> of user <user.name>.'
    set: {event.category: session, event.action: session_registered}
  - text:
      - 'Session <labels.session> logged out. Waiting for processes to exit.'
      - 'Removed session <labels.session>.'
    set: {event.category: session}
  - text: 'Time has been changed'
    set: {event.action: clock_changed}
  - text: ['System is rebooting.', 'System is rebooting<_>']
    set: {event.action: host_rebooted}
  - text: ['System is powering down.', 'System is powering down<_>', 'System is halting<_>']
    set: {event.action: host_stopped}
  - text:
      - 'Reached target <_>'
      - 'Created slice <_>'
      - 'Removed slice <_>'
      - 'Listening on <_>'
      - 'Closed <_>'
      - 'Mounting <_>'
      - 'Mounted <_>'
      - 'Unmounting <_>'
      - 'Unmounted <_>'
      - 'Reloading<_>'
      - 'Reexecuting<_>'
      - 'Startup finished in <_>'
examples:
  - line: '<30>Dec  1 10:00:00 web-1 systemd[1]: Started nginx.service - A high performance web server and a reverse proxy server.'
    fields:
      event.category: host
      event.action: service_started
      event.outcome: success
      service.name: nginx.service
      labels.description: A high performance web server and a reverse proxy server
  - line: '<30>Dec  1 10:00:00 web-1 systemd[1]: Started The Apache HTTP Server.'
    fields: {event.action: service_started, service.name: The Apache HTTP Server}
  - line: '<30>Dec  1 10:00:00 web-1 systemd[1]: Stopped auditd.service - Security Auditing Service.'
    fields: {event.action: service_stopped, service.name: auditd.service}
  - line: '<27>Dec  1 10:00:00 web-1 systemd[1]: Failed to start postfix@-.service - Postfix Mail Transport Agent (instance -).'
    fields: {event.action: service_started, event.outcome: failure, service.name: postfix@-.service}
  - line: "<28>Dec  1 10:00:00 web-1 systemd[1]: backup.service: Failed with result 'exit-code'."
    fields: {event.action: service_failed, event.outcome: failure, service.name: backup.service, event.reason: exit-code}
  - line: '<29>Dec  1 10:00:00 web-1 systemd[1]: backup.service: Main process exited, code=exited, status=1/FAILURE'
    fields: {event.action: '', service.name: backup.service, labels.exit: exited, event.code: 1/FAILURE}
  - line: '<30>Dec  1 10:00:00 web-1 systemd[1]: app.service: A process of this unit has been killed by the OOM killer.'
    fields: {event.action: process_killed, service.name: app.service}
  - line: '<38>Dec  1 10:00:00 web-1 systemd-logind[600]: New session 12 of user alice.'
    fields: {event.category: session, event.action: session_registered, user.name: alice, labels.session: 12}
  - line: "<38>Dec  1 10:00:00 web-1 systemd-logind[600]: New session '12' of user 'alice' with class 'user' and type 'tty'."
    fields: {event.action: session_registered, user.name: alice, labels.session: 12, labels.session_type: tty}
  - line: '<38>Dec  1 10:00:00 web-1 systemd-logind[600]: System is powering down.'
    fields: {event.action: host_stopped}
  - line: '<30>Dec  1 10:00:00 web-1 systemd[1]: Finished logrotate.service - Rotate log files.'
    fields: {event.action: service_finished, event.outcome: success, service.name: logrotate.service}
  - line: '<30>Dec  1 10:00:00 web-1 systemd[1]: Reloaded ssh.service - OpenBSD Secure Shell server.'
    fields: {event.action: service_reloaded, event.outcome: success, service.name: ssh.service}
  - line: '<38>Dec  1 10:00:00 web-1 systemd-logind[500]: Removed session 5.'
    fields: {event.category: session, event.action: '', labels.session: 5}
  - line: '<30>Dec  1 10:00:00 web-1 systemd[1]: Time has been changed'
    fields: {event.category: host, event.action: clock_changed}
  - line: '<37>Dec  1 10:00:00 web-1 systemd-logind[500]: System is rebooting.'
    fields: {event.category: host, event.action: host_rebooted}
  - line: '<30>Dec  1 10:00:00 web-1 systemd[1]: Reached target multi-user.target - Multi-User System.'
    fields: {event.category: host, event.action: '', service.name: ''}
  - line: '<30>Dec  1 10:00:00 web-1 systemd[1]: Stopped target multi-user.target - Multi-User System.'
    fields: {event.category: host, event.action: '', service.name: ''}
