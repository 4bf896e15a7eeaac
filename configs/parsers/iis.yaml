# Microsoft IIS: the W3C log, and the same values as an event in XML. Rows with unusual fields arrive as JSON, made from the file's header.
# IIS writes "+" for a space, so a client cannot add columns. Times are in UTC and have no offset: do not set another time zone for the input.
# The limits on the method keep the columns from shifting if the line has the name of the server before its address.
parser: iis
version: 3
dataset: iis
utc: true
exclusive: true
programs: [iis, w3svc, IIS, W3SVC]
# Any method is recognized by the port or the status.
contains:
  [' GET /', ' POST /', ' HEAD /', ' PUT /', ' DELETE /', ' PATCH /', ' OPTIONS ', ' PROPFIND /', ' TRACE /', '_DATA /',
   ' 80 ', ' 443 ', ' 444 ', ' 8080 ', ' 8443 ', ' 0 0 ', ' 200 ', ' 207 ', ' 301 ', ' 302 ', ' 400 ', ' 401 ', ' 403 ', ' 404 ', ' 405 ',
   ' 500 ', ' 501 ', 'Microsoft-IIS-Logging', '"cs-uri-stem"']
set:
  event.category: web
  event.action: http_request
tables:
  # ERROR_LOGON_FAILURE and SEC_E_LOGON_DENIED: wrong credentials in HTTP authentication.
  win32:
    '1326': {event.category: authentication, event.action: login, event.outcome: failure}
    '2148074252': {event.category: authentication, event.action: login, event.outcome: failure}
    '*': {}
messages:
  - pairs: json
    has: [timestamp, cs-uri-stem]
    keep_others: true
    fields:
      timestamp: '@timestamp iso'
      s-computername: host.name
      c-ip: source.ip
      cs-username: user.name
      s-ip: destination.ip
      s-port: destination.port
      cs-method: http.request.method
      cs-uri-stem: uri
      cs-uri-query: url.query
      cs-host: url.domain
      cs(User-Agent): user_agent.original
      cs(Referer): http.request.referrer
      sc-status: http.response.status_code
      sc-substatus: labels.substatus
      sc-win32-status: labels.win32_status, table win32
      sc-bytes: network.bytes
      time-taken: labels.duration_ms
      X-Forwarded-For: labels.forwarded_for
  - text:
      - '<optional><@timestamp iso> </optional><optional>W3SVC<labels.site word> </optional><destination.ip word>
        <http.request.method word without / without : without .> <uri word> <url.query word> <destination.port word> <user.name word> <source.ip word>
        <user_agent.original word> <http.response.status_code word> <labels.substatus word>
        <labels.win32_status, table win32 word><optional> <labels.duration_ms word></optional>'
      - '<optional><@timestamp iso> </optional><optional>W3SVC<labels.site word> </optional><destination.ip word>
        <http.request.method word without / without : without .> <uri word> <url.query word> <destination.port word> <user.name word> <source.ip word>
        <user_agent.original word> <http.request.referrer word> <http.response.status_code word> <labels.substatus word>
        <labels.win32_status, table win32 word> <labels.duration_ms word><optional> <labels.forwarded_for word></optional>'
      - '<optional><@timestamp iso> </optional>W3SVC<labels.site word> <host.name word> <destination.ip word> <http.request.method word without / without : without .>
        <uri word> <url.query word> <destination.port word> <user.name word> <source.ip word> <_ word> <user_agent.original word> <_ word>
        <http.request.referrer word> <url.domain word> <http.response.status_code word> <labels.substatus word>
        <labels.win32_status, table win32 word> <network.bytes word> <_ word> <labels.duration_ms word><optional>
        <labels.forwarded_for word></optional>'
  # Other selections of fields. Without the header of the file, the position of the status is unknown.
  - text:
      - '<optional><@timestamp iso> </optional><optional>W3SVC<labels.site word> </optional><destination.ip word>
        <http.request.method word without / without : without .> <uri word> <url.query word> <destination.port word> <user.name word> <source.ip word>
        <user_agent.original word> <_ without "> <_ word> <_ word> <_ word>'
  # A method with a period resembles an address, so the slash of the path fixes the columns.
  - text:
      - '<optional><@timestamp iso> </optional><optional>W3SVC<labels.site word> </optional><destination.ip word>
        <http.request.method word without / without :> /<_ word> <url.query word> <destination.port word> <user.name word> <source.ip word>
        <user_agent.original word> <http.request.referrer word> <http.response.status_code word> <labels.substatus word>
        <labels.win32_status, table win32 word> <labels.duration_ms word>'
  - text: ['<<Event<_><<System><pairs>', '<<?xml<_><<System><pairs>']
    pairs: xml
    if: {Channel: [Microsoft-IIS-Logging/Logs]}
    fields:
      TimeCreated.SystemTime: '@timestamp iso'
      Computer: host.name
      c-ip: source.ip
      cs-username: user.name
      s-ip: destination.ip
      s-port: destination.port
      cs-method: http.request.method
      cs-uri-stem: uri
      cs-uri-query: url.query
      cs-host: url.domain
      csUser-Agent: user_agent.original
      csReferer: http.request.referrer
      sc-status: http.response.status_code
      sc-substatus: labels.substatus
      sc-win32-status: labels.win32_status, table win32
      sc-bytes: network.bytes
examples:
  - line: '{"timestamp":"2026-12-01T10:00:00","c-ip":"203.0.113.9","cs-uri-stem":"/a","sc-status":"404","crypt-protocol":"400"}'
    fields: {'@timestamp': '2026-12-01T10:00:00.000000000Z', source.ip: 203.0.113.9, url.path: /a, http.response.status_code: 404}
  - line: '2026-12-01 10:00:00 192.0.2.80 GET /default.aspx id=1 443 - 203.0.113.9 Mozilla/5.0+(Windows+NT+10.0) https://www.example.org/ 200 0 0 15'
    fields:
      {event.action: http_request, source.ip: 203.0.113.9, destination.ip: 192.0.2.80, url.path: /default.aspx, url.query: id=1,
       http.response.status_code: 200, http.request.referrer: 'https://www.example.org/'}
  - line: '2026-12-01 10:00:00 192.0.2.80 POST /EWS/Exchange.asmx - 443 kim 203.0.113.9 curl/8 401 1 1326 15'
    fields: {event.action: login, event.outcome: failure, user.name: kim, source.ip: 203.0.113.9, http.response.status_code: 401}
  - line: '2026-12-01 10:00:00 W3SVC1 web-1 192.0.2.80 GET /a - 80 - 2001:db8::9 HTTP/1.1 curl/8 - - www.example.org 404 0 2 1372 180 15'
    fields: {source.ip: '2001:db8::9', host.name: web-1, url.domain: www.example.org, http.response.status_code: 404, network.bytes: 1372}
  - line: '2026-12-01 10:00:00 192.0.2.80 GET /a - 80 - 203.0.113.9 curl/8 - - www.example.org 200 0 0 15'
    fields: {source.ip: 203.0.113.9, url.path: /a}
  - line: '<Event xmlns="http://schemas.microsoft.com/win/2004/08/events/event"><System><Channel>Microsoft-IIS-Logging/Logs</Channel><Computer>web-1</Computer></System><EventData><Data Name="c-ip">203.0.113.9</Data><Data Name="cs-uri-stem">/a</Data><Data Name="sc-status">200</Data></EventData></Event>'
    fields: {source.ip: 203.0.113.9, url.path: /a, http.response.status_code: 200}
  - line: '2026-12-01 10:00:00 192.0.2.1 GET /a - 443 - 203.0.113.9 10.0.0.1 - 401 1 1326 15'
    fields: {event.action: login, source.ip: 203.0.113.9, destination.ip: 192.0.2.1}
  - line: '2026-12-01 10:00:00 192.0.2.80 PROPPATCH /a - 443 - 203.0.113.9 curl/8 - 207 0 0 15'
    fields: {http.request.method: PROPPATCH, source.ip: 203.0.113.9}
  - line: '2026-12-01 10:00:00 192.0.2.80 A.B /a - 443 - 203.0.113.9 curl/8 - 401 1 1326 15'
    fields: {event.action: login, source.ip: 203.0.113.9}
