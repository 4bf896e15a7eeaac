{{- range $id, $node := include "massif.nodes" . | fromYaml }}
{{- with $node.ingress }}
{{- $host := required (printf "nodes.%s.ingress needs host" $id) .host }}
{{- $ports := list }}
{{- range $node.ports }}{{ if not .bus }}{{ $ports = append $ports (int .port) }}{{ end }}{{ end }}
{{- $port := int (.port | default (first $ports)) }}
{{- if not (has $node.role (list "console" "edge")) }}
{{- fail (printf "nodes.%s.ingress: only consoles and the HTTP inputs of edges work behind an Ingress" $id) }}
{{- else if and (eq $node.role "edge") (not .port) }}
{{- fail (printf "nodes.%s.ingress needs the port of an HTTP input" $id) }}
{{- else if not (has $port $ports) }}
{{- fail (printf "nodes.%s.ingress.port is %d, but the node listens on %v" $id $port $ports) }}
{{- else if and (eq $node.role "console") (ne $port 443) }}
{{- fail (printf "nodes.%s.ingress: a console rejects requests for another port than its own; let console.yaml listen on 443" $id) }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ quote $id }}
  labels: {{ include "massif.allLabels" (list $ (printf "{%s}" (include "massif.labels" (list $ $node.role)))) }}
  annotations: {{ .annotations | default dict | toJson }}
spec:
  {{- with .className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with .tlsSecret }}
  tls: [{hosts: [{{ quote $host }}], secretName: {{ quote . }}}]
  {{- end }}
  rules:
    - host: {{ quote $host }}
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: {{ quote $id }}, port: {number: {{ $port }}}}}}]}
{{- end }}
{{- end }}
