# Requests to the Apache web server, and to others that write the same: the formats common, combined and vhost_combined of mod_log_config,
# with or without further values at the end, with or without a header of syslog. Apache writes \" for a quote in what a client sends, so a
# client cannot end a value early where a space has to come before the next quote.
parser: apache.access
version: 3
dataset: apache.access
programs: [apache, apache2, httpd, nginx, nginx-unprivileged, openresty]
contains: '] "'
set:
  event.category: web
  event.action: http_request
messages:
  - text:
      - '<source.ip word> - <user.name> [<@timestamp clf>] "<http.request.method word> <url.path word>?<url.query> HTTP/<_>"
        <http.response.status_code> <network.bytes> "<http.request.referrer>"
        "<user_agent.original>"<optional> "<labels.forwarded_for>"</optional>'
      - '<source.ip word> - <user.name> [<@timestamp clf>] "<http.request.method word> <url.path> HTTP/<_>" <http.response.status_code>
        <network.bytes> "<http.request.referrer>" "<user_agent.original>"<optional> "<labels.forwarded_for>"</optional>'
      - '<source.ip word> - <user.name> [<@timestamp clf>] "<labels.request>" <http.response.status_code> <network.bytes>
        "<http.request.referrer>" "<user_agent.original>"<optional> "<labels.forwarded_for>"</optional>'
      - '<source.ip word> - <user.name> [<@timestamp clf>] "<http.request.method word> <url.path word>?<url.query> HTTP/<_>"
        <http.response.status_code> <network.bytes>'
      - '<source.ip word> - <user.name> [<@timestamp clf>] "<http.request.method word> <url.path> HTTP/<_>" <http.response.status_code>
        <network.bytes>'
      - '<source.ip word> - <user.name> [<@timestamp clf>] "<labels.request>" <http.response.status_code> <network.bytes>'
      - '<source.ip word> - <user.name> [<@timestamp clf>] "<http.request.method word> <url.path word>?<url.query> HTTP/<_>"
        <http.response.status_code> <network.bytes> "<http.request.referrer>" "<user_agent.original>" <_>'
      - '<source.ip word> - <user.name> [<@timestamp clf>] "<http.request.method word> <url.path> HTTP/<_>" <http.response.status_code>
        <network.bytes> "<http.request.referrer>" "<user_agent.original>" <_>'
      - '<source.ip word> - <user.name> [<@timestamp clf>] "<labels.request>" <http.response.status_code> <network.bytes>
        "<http.request.referrer>" "<user_agent.original>" <_>'
  # The virtual host comes first.
  - text:
      - '<url.domain word without = without ">:<destination.port> <source.ip word> - <user.name> [<@timestamp clf>] "<http.request.method word>
        <url.path word>?<url.query> HTTP/<_>" <http.response.status_code> <network.bytes> "<http.request.referrer>"
        "<user_agent.original>"<optional> "<labels.forwarded_for>"</optional>'
      - '<url.domain word without = without ">:<destination.port> <source.ip word> - <user.name> [<@timestamp clf>]
        "<http.request.method word> <url.path> HTTP/<_>" <http.response.status_code> <network.bytes> "<http.request.referrer>"
        "<user_agent.original>"<optional> "<labels.forwarded_for>"</optional>'
      - '<url.domain word without = without ">:<destination.port> <source.ip word> - <user.name> [<@timestamp clf>] "<labels.request>"
        <http.response.status_code> <network.bytes> "<http.request.referrer>"
        "<user_agent.original>"<optional> "<labels.forwarded_for>"</optional>'
      - '<url.domain word without = without ">:<destination.port> <source.ip word> - <user.name> [<@timestamp clf>] "<http.request.method word>
        <url.path word>?<url.query> HTTP/<_>" <http.response.status_code> <network.bytes>'
      - '<url.domain word without = without ">:<destination.port> <source.ip word> - <user.name> [<@timestamp clf>]
        "<http.request.method word> <url.path> HTTP/<_>" <http.response.status_code> <network.bytes>'
      - '<url.domain word without = without ">:<destination.port> <source.ip word> - <user.name> [<@timestamp clf>] "<labels.request>"
        <http.response.status_code> <network.bytes>'
      - '<url.domain word without = without ">:<destination.port> <source.ip word> - <user.name> [<@timestamp clf>] "<http.request.method word>
        <url.path word>?<url.query> HTTP/<_>" <http.response.status_code> <network.bytes> "<http.request.referrer>" "<user_agent.original>" <_>'
      - '<url.domain word without = without ">:<destination.port> <source.ip word> - <user.name> [<@timestamp clf>]
        "<http.request.method word> <url.path> HTTP/<_>" <http.response.status_code> <network.bytes> "<http.request.referrer>"
        "<user_agent.original>" <_>'
      - '<url.domain word without = without ">:<destination.port> <source.ip word> - <user.name> [<@timestamp clf>] "<labels.request>"
        <http.response.status_code> <network.bytes> "<http.request.referrer>" "<user_agent.original>" <_>'
      - '<url.domain word without = without "> <source.ip word> - <user.name> [<@timestamp clf>] "<http.request.method word>
        <url.path word>?<url.query> HTTP/<_>" <http.response.status_code> <network.bytes> "<http.request.referrer>"
        "<user_agent.original>"<optional> "<labels.forwarded_for>"</optional>'
      - '<url.domain word without = without "> <source.ip word> - <user.name> [<@timestamp clf>] "<http.request.method word> <url.path> HTTP/<_>"
        <http.response.status_code> <network.bytes> "<http.request.referrer>"
        "<user_agent.original>"<optional> "<labels.forwarded_for>"</optional>'
      - '<url.domain word without = without "> <source.ip word> - <user.name> [<@timestamp clf>] "<labels.request>"
        <http.response.status_code> <network.bytes> "<http.request.referrer>"
        "<user_agent.original>"<optional> "<labels.forwarded_for>"</optional>'
      - '<url.domain word without = without "> <source.ip word> - <user.name> [<@timestamp clf>] "<http.request.method word>
        <url.path word>?<url.query> HTTP/<_>" <http.response.status_code> <network.bytes>'
      - '<url.domain word without = without "> <source.ip word> - <user.name> [<@timestamp clf>] "<http.request.method word> <url.path> HTTP/<_>"
        <http.response.status_code> <network.bytes>'
      - '<url.domain word without = without "> <source.ip word> - <user.name> [<@timestamp clf>] "<labels.request>"
        <http.response.status_code> <network.bytes>'
  # With the name that identd reports.
  - text:
      - '<source.ip word> <labels.identity word> <user.name word> [<@timestamp clf>] "<http.request.method word> <url.path word>?<url.query>
        HTTP/<_>" <http.response.status_code> <network.bytes> "<http.request.referrer>"
        "<user_agent.original>"<optional> "<labels.forwarded_for>"</optional>'
      - '<source.ip word> <labels.identity word> <user.name word> [<@timestamp clf>] "<http.request.method word> <url.path> HTTP/<_>"
        <http.response.status_code> <network.bytes> "<http.request.referrer>"
        "<user_agent.original>"<optional> "<labels.forwarded_for>"</optional>'
      - '<source.ip word> <labels.identity word> <user.name word> [<@timestamp clf>] "<http.request.method word> <url.path word>?<url.query>
        HTTP/<_>" <http.response.status_code> <network.bytes>'
      - '<source.ip word> <labels.identity word> <user.name word> [<@timestamp clf>] "<http.request.method word> <url.path> HTTP/<_>"
        <http.response.status_code> <network.bytes>'
  # Requests with so many quotes that the texts above give up: from the end, and at last without the rest.
  - text:
      - '<source.ip word> - <user.name> [<@timestamp clf>] "<labels.request last>" <http.response.status_code> <network.bytes>
        "<http.request.referrer>" "<user_agent.original>"'
      - '<source.ip word> - <user.name> [<@timestamp clf>] "<labels.request last>" <http.response.status_code> <network.bytes>'
      - '<source.ip word> - <user.name> [<@timestamp clf>] "<labels.request>'
examples:
  - line: '192.0.2.7 - - [01/Dec/2026:10:00:00 +0100] "GET /search?q=a%20b HTTP/1.1" 200 2326 "https://example.org/" "Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Gecko/20100101 Firefox/128.0"'
    fields:
      '@timestamp': '2026-12-01T09:00:00.000000000Z'
      event.category: web
      event.action: http_request
      source.ip: 192.0.2.7
      user.name: ''
      http.request.method: GET
      url.path: /search
      url.query: q=a%20b
      http.response.status_code: 200
      network.bytes: 2326
      http.request.referrer: https://example.org/
      user_agent.original: Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Gecko/20100101 Firefox/128.0
  - line: '2001:db8::7 - alice [01/Dec/2026:10:00:00 +0000] "POST /login HTTP/1.1" 401 -'
    fields: {source.ip: '2001:db8::7', user.name: alice, http.request.method: POST, url.path: /login, http.response.status_code: 401}
  - line: 'www.example.org:443 192.0.2.7 - - [01/Dec/2026:10:00:00 +0000] "GET /a HTTP/2.0" 304 0 "-" "curl/8.5.0"'
    fields: {url.domain: www.example.org, destination.port: 443, source.ip: 192.0.2.7, url.path: /a, user_agent.original: curl/8.5.0}
  - line: '<134>Dec  1 10:00:00 web-1 httpd[123]: 192.0.2.7 - - [01/Dec/2026:10:00:00 +0000] "GET /a HTTP/1.1" 200 15 "-" "curl/8.5.0" 1234'
    fields: {host.name: web-1, source.ip: 192.0.2.7, url.path: /a, http.response.status_code: 200, user_agent.original: curl/8.5.0}
  # The default format of nginx's own packages and images.
  - line: '192.0.2.7 - - [01/Dec/2026:10:00:00 +0000] "GET /a HTTP/1.1" 200 15 "-" "curl" "198.51.100.1"'
    fields: {source.ip: 192.0.2.7, http.request.referrer: '', user_agent.original: curl, labels.forwarded_for: 198.51.100.1}
  # A scanner that does not speak HTTP.
  - line: '192.0.2.7 - - [01/Dec/2026:10:00:00 +0000] "\x16\x03\x01" 400 226 "-" "-"'
    fields: {source.ip: 192.0.2.7, labels.request: '\x16\x03\x01', http.response.status_code: 400}
  # Two clients that try to look like a successful request of somebody else.
  - line: '192.0.2.7 - - [01/Dec/2026:10:00:00 +0000] "GET /x HTTP/1.1\" 200 5 \"-\" \"curl" 404 12 "-" "a\" 200 7 \"b\" \"c"'
    fields: {source.ip: 192.0.2.7, url.path: /x, http.response.status_code: 404, network.bytes: 12, user_agent.original: 'a\" 200 7 \"b\" \"c'}
  - line: '192.0.2.7 - 10.0.0.1 - bob [01/Dec/2026:10:00:00 +0000] "GET /x HTTP/1.1" 401 12 "-" "-"'
    fields: {source.ip: 192.0.2.7, user.name: 10.0.0.1 - bob, http.response.status_code: 401}
  - line: '192.0.2.7 - - [01/Dec/2026:10:00:00 +0000] "GET /x HTTP/1.1\" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" \" " 404 12 "-" "curl"'
    fields: {source.ip: 192.0.2.7, http.response.status_code: 404, user_agent.original: curl}
  - line: '192.0.2.7 carol alice [01/Dec/2026:10:00:00 +0000] "GET /private/ HTTP/1.1" 200 512'
    fields:
      {event.action: http_request, source.ip: 192.0.2.7, labels.identity: carol, user.name: alice, url.path: /private/,
       http.response.status_code: 200}
