{{- $name := include "tapdb.name" . }}
{{- $tls := ne .Values.tls.mode "disabled" }}
{{- $scheme := ternary "HTTPS" "HTTP" $tls }}
{{- $limit := .Values.resources.limits.memory }}
{{- if lt (mulf (regexFind "[0-9.]+" $limit) (ternary 1024 1 (hasSuffix "Gi" $limit))) 1024.0 }}
{{- fail (printf "resources.limits.memory is %s, but a member needs at least 1Gi" $limit) }}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  {{- include "tapdb.metadata" . | nindent 2 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ .Values.replicas }}
  # No member is ready without the others. Updates still take one pod at a time.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels: {{- include "tapdb.memberLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "tapdb.memberLabels" . | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "tapdb.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      affinity:
        podAntiAffinity:
          {{- $preferred := list "topology.kubernetes.io/zone" }}
          {{- if eq .Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "tapdb.memberLabels" . | nindent 18 }}
          {{- else }}
          {{- $preferred = append $preferred "kubernetes.io/hostname" }}
          {{- end }}
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range $preferred }}
            - weight: 100
              podAffinityTerm:
                topologyKey: {{ . }}
                labelSelector:
                  matchLabels: {{- include "tapdb.memberLabels" $ | nindent 20 }}
            {{- end }}
      containers:
        - name: tapdb
          {{- include "tapdb.container" . | nindent 10 }}
          command:
            - tapdb
            - start
            # the top of a volume belongs to root, and may have lost+found
            - --dbpath=/data/db
            - --replSet={{ .Values.replicaSet }}
            - --bind_ip_all
            - --httpPort=8080
            - --memoryMB={{ .Values.memoryPercent }}%
            - --auth
            - --keyFile=/etc/tapdb/auth/keyfile
            # a sidecar's connections come from loopback
            - --setParameter=enableLocalhostAuthBypass=false
            {{- if $tls }}
            - --tlsMode={{ .Values.tls.mode }}
            - --tlsCertificateKeyFile=/etc/tapdb/tls/tls-combined.pem
            - --tlsCAFile=/etc/tapdb/tls/ca.crt
            - --tlsAllowConnectionsWithoutCertificates
            {{- end }}
            {{- range .Values.extraArgs }}
            - {{ quote . }}
            {{- end }}
          env:
            - name: TAPDB_MEMBERS
              valueFrom:
                configMapKeyRef: {name: {{ $name }}, key: members}
            - name: TAPDB_INITDB_ROOT_USERNAME
              value: {{ quote .Values.auth.rootUser }}
            - name: TAPDB_INITDB_ROOT_PASSWORD_FILE
              value: /etc/tapdb/auth/root-password
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - {name: tapdb, containerPort: 27017}
            - {name: web, containerPort: 8080}
          startupProbe:
            httpGet: {path: /live, port: web, scheme: {{ $scheme }}}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: {{ div .Values.startupSeconds 5 }}
          livenessProbe:
            httpGet: {path: /live, port: web, scheme: {{ $scheme }}}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /ready, port: web, scheme: {{ $scheme }}}
            # unlike minReadySeconds, this also holds back evictions
            initialDelaySeconds: {{ .Values.settleSeconds }}
            periodSeconds: 5
            timeoutSeconds: 5
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: auth, mountPath: /etc/tapdb/auth, readOnly: true}
            {{- if $tls }}
            - {name: tls, mountPath: /etc/tapdb/tls, readOnly: true}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        - name: auth
          secret:
            secretName: {{ include "tapdb.authSecret" . }}
            # 0440: the files belong to root and fsGroup
            defaultMode: 288
            items:
              - {key: keyfile, path: keyfile}
              - {key: root-password, path: root-password}
        {{- if $tls }}
        - name: tls
          secret:
            secretName: {{ include "tapdb.tlsSecret" . }}
            defaultMode: 288
            items:
              - {key: ca.crt, path: ca.crt}
              - {key: tls-combined.pem, path: tls-combined.pem}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec: {{- include "tapdb.claim" .Values.storage | nindent 8 }}
