{{- if or (gt (len .Release.Name) 40) (contains "." .Release.Name) }}
{{- fail "give the release a name of up to 40 letters without a dot, because it becomes a part of the names of nodes" }}
{{- end }}
{{- range $role := list "core" "edge" }}
{{- $part := dict "root" $ "role" $role }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $.Release.Name }}-{{ $role }}
data:
  iris.toml: |
    {{- include "iris.configuration" $part | nindent 4 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $.Release.Name }}-{{ $role }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "iris.selector" $part | nindent 6 }}
{{- end }}
