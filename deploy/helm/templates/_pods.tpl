{{/* The parts that the pods of cores and edges share. Each takes the chart's context as `root`, and `role`. */}}

{{- define "iris.selector" -}}
app.kubernetes.io/name: iris
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
app.kubernetes.io/component: {{ .role }}
{{- end }}

{{- define "iris.podMetadata" -}}
labels:
  {{- include "iris.selector" . | nindent 2 }}
annotations:
  # A changed configuration rolls the pods.
  checksum/configuration: {{ include "iris.configuration" . | sha256sum | quote }}
  {{- range $key, $value := .root.Values.podAnnotations }}
  {{ quote $key }}: {{ quote $value }}
  {{- end }}
{{- end }}

{{- define "iris.podSettings" -}}
automountServiceAccountToken: false
enableServiceLinks: false
# A node drains for up to 30 s.
terminationGracePeriodSeconds: 45
{{- range $key := list "imagePullSecrets" "nodeSelector" "tolerations" "serviceAccountName" }}
{{- with index $.root.Values $key }}
{{ $key }}: {{ toJson . }}
{{- end }}
{{- end }}
securityContext:
  runAsNonRoot: true
  runAsUser: 10443
  runAsGroup: 10443
  fsGroup: 10443
  # Otherwise each start would let the group write the stored keys, which Iris refuses.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
  sysctls:
    - {name: net.ipv4.ip_unprivileged_port_start, value: "443"}
topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels:
        {{- include "iris.selector" . | nindent 8 }}
{{- end }}

{{- define "iris.container" -}}
name: iris
image: {{ required "give `image`: the one that you have built from deploy/container/Containerfile" .root.Values.image | quote }}
command:
  - sh
  - -ec
  - |
    case $POD_IP in *:*) host="[$POD_IP]" ;; *) host=$POD_IP ;; esac
    sed "s/@NODE@/$POD_NAME/; s/@HOST@/$host/" /etc/iris/configuration/iris.toml >/var/lib/iris/iris.toml
    exec iris serve --config /var/lib/iris/iris.toml
env:
  - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
  - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
  {{- range .root.Values.env }}
  {{- if has .name (list "POD_NAME" "POD_IP") }}
  {{- fail (printf "remove %s from `env`, because the chart sets it" .name) }}
  {{- end }}
  - {{ toJson . }}
  {{- end }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
# A start may wait for the database, or make a backup before an upgrade.
startupProbe:
  httpGet: {path: /healthz, port: monitoring}
  periodSeconds: 2
  failureThreshold: 2100
livenessProbe:
  httpGet: {path: /healthz, port: monitoring}
  timeoutSeconds: 5
  failureThreshold: 6
readinessProbe:
  httpGet: {path: /readyz, port: monitoring}
  periodSeconds: 2
  timeoutSeconds: 2
{{- end }}

{{- define "iris.volumeMounts" -}}
- {name: configuration, mountPath: /etc/iris/configuration, readOnly: true}
- {name: secrets, mountPath: /etc/iris/secrets, readOnly: true}
- {name: state, mountPath: /var/lib/iris}
{{- if .root.Values.extraSecret }}
- {name: extra, mountPath: /etc/iris/extra, readOnly: true}
{{- end }}
{{- end }}

{{- define "iris.volumes" -}}
- name: configuration
  configMap:
    name: {{ .root.Release.Name }}-{{ .role }}
{{- with .root.Values.extraSecret }}
- name: extra
  secret: {secretName: {{ quote . }}, defaultMode: 0440}
{{- end }}
{{- end }}

{{/* The files of the main secret that an edge may have. */}}
{{- define "iris.secretsOfAll" -}}
- {key: ca.pem, path: cluster-ca.pem}
- {key: tokens.secret, path: tokens.secret}
- {key: edges.secret, path: edges.secret}
{{- end }}
