{{- $part := dict "root" . "role" "edge" }}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-edge
  annotations: {{ toJson .Values.service.annotations }}
spec:
  type: {{ .Values.service.type }}
  {{- if ne .Values.service.type "ClusterIP" }}
  # The limits on connections and logins count by the addresses of clients, which this keeps.
  externalTrafficPolicy: Local
  {{- end }}
  selector:
    {{- include "iris.selector" $part | nindent 4 }}
  ports:
    - {name: clients, port: 443, targetPort: clients}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-edge
spec:
  replicas: {{ .Values.edges.replicas }}
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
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
          resources: {{ toJson .Values.edges.resources }}
          ports:
            - {name: clients, containerPort: 443}
            - {name: monitoring, containerPort: 7480}
          volumeMounts:
            {{- include "iris.volumeMounts" $part | nindent 12 }}
      volumes:
        {{- include "iris.volumes" $part | nindent 8 }}
        - name: state
          emptyDir: {medium: Memory, sizeLimit: 16Mi}
        - name: secrets
          projected:
            defaultMode: 0440
            sources:
              - secret:
                  name: {{ quote .Values.secret }}
                  items:
                    {{- include "iris.secretsOfAll" . | nindent 20 }}
              {{- with .Values.certificate.secret }}
              - secret:
                  name: {{ quote . }}
                  items:
                    - {key: tls.crt, path: server.pem}
                    - {key: tls.key, path: server.key}
              {{- end }}
