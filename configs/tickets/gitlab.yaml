# GitLab issues, REST API version 4 (docs/reference/outputs/ticket-templates.md).
settings: {project: "", labels: massif}
settle: 1m
id: iid
name: web_url
login_hint: the token may have expired
access: {path: "api/v4/projects/{{project}}", field: id}
requests:
  # Anyone may be able to open an issue with a marker in it, but only members can set the label.
  find:
    path: api/v4/projects/{{project}}/issues?labels=massif&search={{marker}}&in=description&order_by=created_at&sort=asc&per_page=100
    field: description
    contains: "{{marker}}"
  create:
    method: POST
    path: api/v4/projects/{{project}}/issues
    body: |
      {"title": "{{title}}", "description": "```\n{{text}}\n```\n{{marker}} {{url}}", "labels": "massif,{{labels}}", "confidential": true}
  update:
    method: PUT
    path: api/v4/projects/{{project}}/issues/{{ticket}}
    body: '{"title": "{{title}}"}'
  comment:
    unless: {path: "api/v4/projects/{{project}}/issues/{{ticket}}/notes?sort=desc&per_page=100", contains: "{{reference}}"}
    method: POST
    path: api/v4/projects/{{project}}/issues/{{ticket}}/notes
    body: '{"body": "```\n{{text}}\n```\n{{reference}}"}'
  close:
    method: PUT
    path: api/v4/projects/{{project}}/issues/{{ticket}}
    body: '{"state_event": "close"}'
  reopen:
    method: PUT
    path: api/v4/projects/{{project}}/issues/{{ticket}}
    body: '{"state_event": "reopen"}'
