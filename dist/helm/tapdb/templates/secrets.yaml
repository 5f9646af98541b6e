{{- /* Both are generated once. Like the volumes, they outlive upgrades and the release. */}}
{{- if not .Values.auth.existingSecret }}
{{- $name := include "tapdb.authSecret" . }}
{{- $kept := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  {{- include "tapdb.metadata" . | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
data:
  {{- range list "keyfile" "root-password" "backup-password" "metrics-password" }}
  {{ . }}: {{ get $kept . | default (randAlphaNum 40 | b64enc) | quote }}
  {{- end }}
{{- end }}
{{- if and (ne .Values.tls.mode "disabled") (not .Values.tls.existingSecret) }}
{{- $name := include "tapdb.tlsSecret" . }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  {{- include "tapdb.metadata" . | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
data:
  {{- with (lookup "v1" "Secret" .Release.Namespace $name).data }}
  {{- toYaml . | nindent 2 }}
  {{- else }}
  {{- $domain := include "tapdb.domain" . }}
  {{- $ca := genCA (printf "%s CA" (include "tapdb.name" .)) 3650 }}
  {{- $hosts := list (printf "*.%s" $domain) $domain "localhost" }}
  {{- $member := genSignedCert (include "tapdb.name" .) (list "127.0.0.1") $hosts 3650 $ca }}
  ca.crt: {{ b64enc $ca.Cert }}
  tls-combined.pem: {{ print $member.Key $member.Cert | b64enc }}
  {{- end }}
{{- end }}
