{{- $part := dict "root" . "role" "core" }}
{{- $isOwn := .Values.database.cloudNativePG.enabled }}
# An edge finds its first core here, and learns the addresses of the others from it.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-core
spec:
  clusterIP: None
  selector:
    {{- include "iris.selector" $part | nindent 4 }}
  ports:
    - {name: nodes, port: 7450}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-core
spec:
  serviceName: {{ .Release.Name }}-core
  replicas: {{ .Values.cores.replicas }}
  podManagementPolicy: Parallel
  # A new core gets its vnodes ten seconds after it has joined. The next one stops only after that.
  minReadySeconds: 15
  selector:
    matchLabels:
      {{- include "iris.selector" $part | nindent 6 }}
  template:
    metadata:
      {{- include "iris.podMetadata" $part | nindent 6 }}
    spec:
      {{- include "iris.podSettings" $part | nindent 6 }}
      containers:
        - {{- include "iris.container" $part | nindent 10 }}
          resources: {{ toJson .Values.cores.resources }}
          ports:
            - {name: nodes, containerPort: 7450}
            - {name: monitoring, containerPort: 7480}
          volumeMounts:
            {{- include "iris.volumeMounts" $part | nindent 12 }}
            {{- if .Values.cores.backupClaim }}
            - {name: backups, mountPath: /var/backups/iris}
            {{- end }}
      volumes:
        {{- include "iris.volumes" $part | nindent 8 }}
        - name: secrets
          projected:
            defaultMode: 0440
            sources:
              - secret:
                  name: {{ quote .Values.secret }}
                  items:
                    {{- include "iris.secretsOfAll" . | nindent 20 }}
                    - {key: ca.key, path: delegated-ca.key}
                    - {key: master.key, path: master.key}
              - secret:
                  name: {{ ternary (print .Release.Name "-postgresql-app") .Values.database.secret $isOwn | quote }}
                  items:
                    - {key: password, path: database.password}
              - secret:
                  name: {{ ternary (print .Release.Name "-postgresql-ca") .Values.database.secret $isOwn | quote }}
                  items:
                    - {key: ca.crt, path: database-ca.pem}
        {{- with .Values.cores.backupClaim }}
        - name: backups
          persistentVolumeClaim: {claimName: {{ quote . }}}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: state
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.cores.storageClassName }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: 1Gi}
