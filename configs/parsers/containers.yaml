# The life cycle of containers and services, as the input "containers" writes it. The actions are those of Docker and podman.
parser: containers
version: 2
dataset: docker
applications: [containers]
set:
  event.category: process
tables:
  # Docker says kill, die and stop of one end. Only die counts, because it always comes.
  action:
    start: {event.action: container_started}
    die: {event.action: container_stopped}
    died: {event.action: container_stopped}
    destroy: {event.action: container_removed}
    remove: {event.action: container_removed}
    oom: {event.action: process_killed}
  state:
    running: {event.action: container_started}
    started again: {event.action: container_started}
    exited: {event.action: container_stopped}
    stopped: {event.action: container_stopped}
    dead: {event.action: container_stopped}
    removed: {event.action: container_removed}
messages:
  - text:
      - 'container <container.name word>: <table action>'
      - 'container <container.name word>: <table action>, exit code <_ word>'
      - 'container <container.name word>: <table state>, found without an event of the engine'
      - 'container <container.name word>: <table state>, exit code <_ word>, found without an event of the engine'
  - text: 'container <container.name word>: exec_start: <command>'
    set: {event.action: container_command}
  - text: 'container <container.name word>: <_>'
  - text: 'service <service.name word>: <_>'
examples:
  - line: '<30>Dec  1 10:00:00 app-1 containers: container web: start'
    fields: {event.category: process, event.action: container_started, container.name: web}
  - line: '<30>Dec  1 10:00:00 app-1 containers: container web: die, exit code 137'
    fields: {event.action: container_stopped, container.name: web}
  - line: '<30>Dec  1 10:00:00 app-1 containers: container web: remove'
    fields: {event.action: container_removed}
  - line: '<30>Dec  1 10:00:00 app-1 containers: container web: running, found without an event of the engine'
    fields: {event.action: container_started}
  - line: '<30>Dec  1 10:00:00 app-1 containers: container web: exited, exit code 1, found without an event of the engine'
    fields: {event.action: container_stopped}
  - line: '<30>Dec  1 10:00:00 app-1 containers: container web: exec_start: /bin/sh -c id'
    fields: {event.action: container_command, process.command_line: /bin/sh -c id}
  - line: '<30>Dec  1 10:00:00 app-1 containers: service web: update, replicas 1 to 3'
    fields: {event.action: '', service.name: web}
  # A command cannot pass for an action.
  - line: '<30>Dec  1 10:00:00 app-1 containers: container web: exec_create: echo: start'
    fields: {event.action: '', container.name: web}
