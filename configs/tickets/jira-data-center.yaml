# Jira Data Center, REST API version 2 (docs/reference/outputs/ticket-templates.md). Rich text is wiki markup.
settings: {project: "", issue_type: Task}
settle: 2m
id: key
name: key
login_hint: the token may have expired
access:
  path: rest/api/2/mypermissions?projectKey={{project}}&permissions=BROWSE_PROJECTS
  field: permissions.BROWSE_PROJECTS.havePermission
  contains: "true"
requests:
  find:
    method: POST
    path: rest/api/2/search
    body: '{"jql": "project = \"{{project}}\" AND labels = \"{{marker}}\" ORDER BY created ASC", "fields": ["labels"], "maxResults": 50}'
    list: issues
    field: fields.labels
    contains: "{{marker}}"
  create:
    method: POST
    path: rest/api/2/issue
    fields_in: fields
    body: |
      {"fields": {"project": {"key": "{{project}}"}, "issuetype": {"name": "{{issue_type}}"}, "summary": "{{title}}",
        "labels": ["massif", "{{marker}}"],
        "description": "{noformat}\n{{text}}\n{noformat}\n{{marker}} {{url}}"}}
  update:
    method: PUT
    path: rest/api/2/issue/{{ticket}}
    fields_in: fields
    body: '{"fields": {"summary": "{{title}}"}}'
  comment:
    unless: {path: "rest/api/2/issue/{{ticket}}/comment?orderBy=-created&maxResults=100", contains: "{{reference}}"}
    method: POST
    path: rest/api/2/issue/{{ticket}}/comment
    body: |
      {"body": "{noformat}\n{{text}}\n{noformat}\n{{reference}}"}
  # Transition IDs differ between workflows, but the status categories are fixed.
  close:
    unless: {path: "rest/api/2/issue/{{ticket}}?fields=status", field: fields.status.statusCategory.key, contains: done}
    lookup: {path: "rest/api/2/issue/{{ticket}}/transitions", list: transitions, field: to.statusCategory.key, contains: done}
    method: POST
    path: rest/api/2/issue/{{ticket}}/transitions
    body: '{"transition": {"id": "{{lookup}}"}}'
  reopen:
    unless: {path: "rest/api/2/issue/{{ticket}}?fields=status", field: fields.status.statusCategory.key, contains: new|indeterminate}
    lookup: {path: "rest/api/2/issue/{{ticket}}/transitions", list: transitions, field: to.statusCategory.key, contains: new|indeterminate}
    method: POST
    path: rest/api/2/issue/{{ticket}}/transitions
    body: '{"transition": {"id": "{{lookup}}"}}'
