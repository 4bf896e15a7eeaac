{{- /* Several nodes can name the same account, which is created once. */}}
{{- $annotationsOf := dict }}
{{- range $id, $user := merge (include "massif.nodes" . | fromYaml) (dict "(backup)" .Values.backup) }}
{{- with $user.serviceAccount }}
{{- if and .annotations (not (and .name .create)) }}
{{- fail (printf "%s: serviceAccount.annotations needs a name, and create: true" $id) }}
{{- end }}
{{- if and .name .create }}
{{- $known := get $annotationsOf .name }}
{{- if and $known .annotations (not (deepEqual $known .annotations)) }}
{{- fail (printf "%s: the service account %s has other annotations elsewhere" $id .name) }}
{{- end }}
{{- $_ := set $annotationsOf .name ($known | default .annotations) }}
{{- end }}
{{- end }}
{{- end }}
{{- range $name, $annotations := $annotationsOf }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{ quote $name }}, labels: {{ toJson $.Values.commonLabels }}, annotations: {{ toJson $annotations }}}
{{- end }}
