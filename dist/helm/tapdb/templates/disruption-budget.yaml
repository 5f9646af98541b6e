apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "tapdb.name" . }}
  {{- include "tapdb.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "tapdb.memberLabels" . | nindent 6 }}
