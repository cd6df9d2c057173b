{{/* The iris.toml of a `role`. Its pod fills in @NODE@ and @HOST@. */}}
{{- define "iris.configuration" -}}
{{- $values := .root.Values -}}
{{- $database := $values.database -}}
name = {{ required "give `name`: the one under which people reach the cluster, like chat.example.org" $values.name | toJson }}

[tokens]
secret_file = "/etc/iris/secrets/tokens.secret"

[admin]
listen = "@HOST@:7480"

[cluster]
node = "@NODE@"
role = {{ toJson .role }}
ca_file = "/etc/iris/secrets/cluster-ca.pem"
# These two do not exist. A core signs its own certificate, and an edge gets one for edges.secret.
certificate_file = "node.pem"
key_file = "node.key"
{{- if eq .role "core" }}
listen = "@HOST@:7450"

[storage]
master_key_file = "/etc/iris/secrets/master.key"

[storage.postgres]
{{- if and $database.cloudNativePG.enabled $database.servers }}
{{- fail "give only one of database.servers and database.cloudNativePG.enabled" }}
{{- else if $database.cloudNativePG.enabled }}
servers = ["{{ .root.Release.Name }}-postgresql-rw"]
{{- else if $database.servers }}
servers = {{ toJson $database.servers }}
{{- else }}
{{- fail "give database.servers, or set database.cloudNativePG.enabled" }}
{{- end }}
database = {{ toJson $database.name }}
user = {{ toJson $database.user }}
password_file = "/etc/iris/secrets/database.password"
ca_file = "/etc/iris/secrets/database-ca.pem"
replicated_storage = {{ $database.replicatedStorage }}
single_database = {{ $database.singleDatabase }}
{{- if hasKey $database "standbys" }}
standbys = {{ $database.standbys }}
{{- end }}
{{- if $values.cores.backupClaim }}

[backup]
directory = "/var/backups/iris"
{{- end }}
{{- else }}
cores = ["{{ .root.Release.Name }}-core:7450"]
{{- end }}
{{- if not $values.certificate.secret }}

[acme]
{{- with $values.certificate.acmeDirectory }}
directory = {{ toJson . }}
{{- end }}
{{- else if eq .role "edge" }}

[tls]
certificate_file = "/etc/iris/secrets/server.pem"
key_file = "/etc/iris/secrets/server.key"
{{- end }}

{{ $values.configuration }}
{{- if eq .role "core" }}
{{ $values.cores.configuration }}
{{- end }}
{{- end }}
