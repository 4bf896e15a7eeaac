{{- /* Compares what "massif domain kubernetes" found in each node's settings with what its pod gets. It renders nothing. */}}
{{- if .Values.checkSettings }}
{{- $bytesPerUnit := dict "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 }}
{{- $_ := merge $bytesPerUnit (dict "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "Pi" 1125899906842624) }}
{{- $errors := list }}
{{- range $id, $node := include "massif.nodes" . | fromYaml }}
{{- with $node.needs }}
{{- $cold := ternary (include "massif.cold" $ | fromYaml) dict (eq $node.role "core") }}

{{- $unit := get $bytesPerUnit (regexFind "[A-Za-z]*$" $node.storage) }}
{{- if and $unit (lt (mulf (regexFind "^[0-9.]+" $node.storage) $unit) (mulf .storageMi 1048576)) }}
{{- $error := printf "%s: its size limits add up to %dMi, but its storage is %s" $id (int .storageMi) $node.storage }}
{{- $errors = append $errors $error }}
{{- end }}

{{- range $path := .paths }}
{{- $isMounted := false }}
{{- range concat ($cold.volumeMounts | default list) $node.volumeMounts }}
{{- $isMounted = or $isMounted (hasPrefix (print (trimSuffix "/" .mountPath) "/") (print $path "/")) }}
{{- end }}
{{- if not $isMounted }}
{{- $errors = append $errors (printf "%s: its pod lacks %s; mount it with cold.keySecret, cold.volume or volumeMounts" $id $path) }}
{{- end }}
{{- end }}

{{- if and .credentials (not $cold.envFrom) (not ($node.serviceAccount).name) (not (contains "AWS_" (toJson $node.env))) }}
{{- $errors = append $errors (printf "%s: its pod has no credentials for the cold store; set cold.credentialsSecret or serviceAccount" $id) }}
{{- end }}
{{- end }}
{{- end }}
{{- if $errors }}
{{- fail (printf "\n%s\nTo install regardless, set checkSettings: false" (join "\n" $errors)) }}
{{- end }}
{{- end }}
