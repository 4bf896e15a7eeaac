# ServiceNow, Table API (docs/reference/outputs/ticket-templates.md).
settings: {table: incident, close_code: Solution provided}
settle: 1m
id: sys_id
name: number
login_hint: the account needs the roles snc_basic_auth_api_access and itil
requests:
  # ServiceNow ignores a condition on an unknown column and returns all rows, so the marker is checked again.
  find:
    path: api/now/table/{{table}}?sysparm_query=correlation_id%3D{{marker}}&sysparm_fields=sys_id,number,correlation_id&sysparm_limit=50
    list: result
    field: correlation_id
    contains: "{{marker}}"
  # The incident's ID is the primary key, so the database rejects a second record.
  create:
    method: POST
    path: api/now/table/{{table}}
    list: result
    body: |
      {"sys_id": "{{incident}}", "correlation_id": "{{marker}}", "correlation_display": "Massif", "short_description": "{{title}}",
        "description": "{{text}}\n{{url}}", "urgency": "{{urgency}}", "impact": "{{urgency}}"}
  update:
    method: PATCH
    path: api/now/table/{{table}}/{{ticket}}
    body: '{"short_description": "{{title}}", "urgency": "{{urgency}}", "impact": "{{urgency}}"}'
  # ServiceNow responds with 200 even if the account may not write the field. A journal field is empty without its display value.
  comment:
    unless: {path: "api/now/table/{{table}}/{{ticket}}?sysparm_fields=work_notes&sysparm_display_value=true", contains: "{{reference}}"}
    confirm: result.work_notes
    method: PATCH
    path: api/now/table/{{table}}/{{ticket}}
    body: '{"work_notes": "{{text}}\n{{reference}}"}'
  close:
    unless: {path: "api/now/table/{{table}}/{{ticket}}?sysparm_fields=state", field: result.state, contains: 6|7|8}
    method: PATCH
    path: api/now/table/{{table}}/{{ticket}}
    body: '{"state": "6", "close_code": "{{close_code}}", "close_notes": "Closed in Massif. See the work notes."}'
  reopen:
    unless: {path: "api/now/table/{{table}}/{{ticket}}?sysparm_fields=state", field: result.state, contains: 1|2|3}
    method: PATCH
    path: api/now/table/{{table}}/{{ticket}}
    body: '{"state": "2"}'
