# TheHive 5, API version 1 (docs/reference/outputs/ticket-templates.md).
settings: {close_status: Indeterminate}
settle: 1m
id: _id
name: number
login_hint: the key may have been revoked, or its user locked
access: {path: api/v1/user/current, field: permissions, contains: manageCase}
requests:
  find:
    method: POST
    path: api/v1/query
    body: |
      {"query": [{"_name": "listCase"}, {"_name": "filter", "_eq": {"_field": "tags", "_value": "{{marker}}"}},
        {"_name": "sort", "_fields": [{"_createdAt": "asc"}]}]}
    field: tags
    contains: "{{marker}}"
  create:
    method: POST
    path: api/v1/case
    body: '{"title": "{{title}}", "description": "```\n{{text}}\n```\n{{url}}", "severity": {{level}}, "tags": ["massif", "{{marker}}"]}'
  update:
    method: PATCH
    path: api/v1/case/{{ticket}}
    body: '{"severity": {{level}}, "title": "{{title}}"}'
  comment:
    unless:
      method: POST
      path: api/v1/query
      body: '{"query": [{"_name": "getCase", "idOrName": "{{ticket}}"}, {"_name": "comments"}]}'
      contains: "{{reference}}"
    method: POST
    path: api/v1/case/{{ticket}}/comment
    body: '{"message": "```\n{{text}}\n```\n{{reference}}"}'
  close:
    unless: {path: "api/v1/case/{{ticket}}", field: stage, contains: Closed}
    method: PATCH
    path: api/v1/case/{{ticket}}
    body: '{"status": "{{close_status}}", "impactStatus": "NotApplicable", "summary": "Closed in Massif. See the comments."}'
  reopen:
    unless: {path: "api/v1/case/{{ticket}}", field: stage, contains: New|InProgress}
    method: PATCH
    path: api/v1/case/{{ticket}}
    body: '{"status": "InProgress"}'
