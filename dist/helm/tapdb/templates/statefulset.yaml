{{- define "tapdb.memberMounts" -}}
- {name: data, mountPath: /data}
- {name: tmp, mountPath: /tmp}
- {name: auth, mountPath: /etc/tapdb/auth, readOnly: true}
{{- if ne .Values.tls.mode "disabled" }}
- {name: tls, mountPath: /etc/tapdb/tls, readOnly: true}
{{- end }}
{{ include "tapdb.more" .Values.extraVolumeMounts }}
{{- end }}

{{- $name := include "tapdb.name" . }}
{{- $tls := ne .Values.tls.mode "disabled" }}
{{- $scheme := ternary "HTTPS" "HTTP" $tls }}
{{- $limit := .Values.resources.limits.memory }}
{{- if lt (include "tapdb.bytes" (list "resources.limits.memory" $limit) | int64) 1073741824 }}
{{- fail (printf "resources.limits.memory is %v, but a member needs at least 1Gi" $limit) }}
{{- end }}
{{- if .Release.IsUpgrade }}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items }}
{{- if and (ne .metadata.name $name) (deepEqual .spec.selector.matchLabels (include "tapdb.memberLabels" $ | fromYaml)) }}
{{- fail (printf "the name cannot change: the members have stored %s in their addresses" .metadata.name) }}
{{- end }}
{{- end }}
{{- end }}
{{- $kubernetesLogins := ((.Values.auth.oidc).kubernetes).enabled }}
{{- $bootstrap := dict }}
{{- with (.Values.bootstrap).url }}
{{- if and $.Values.backup.enabled (eq (trimSuffix "/" .) ($.Values.backup.url | default "" | trimSuffix "/")) }}
{{- fail "backup.url must differ from bootstrap.url: a restored set is a new one, which the old backups refuse" }}
{{- end }}
{{- if and $.Values.bootstrap.until $.Values.bootstrap.backup }}
{{- fail "bootstrap.until and bootstrap.backup exclude each other" }}
{{- end }}
{{- $bootstrap = include "tapdb.store" (dict "top" $ "name" "bootstrap") | fromYaml }}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "tapdb.metadata" (dict "top" .) | nindent 2 }}
spec:
  serviceName: {{ quote $name }}
  replicas: {{ .Values.replicas }}
  # No member is ready without the others. Updates still take one pod at a time.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels: {{- include "tapdb.memberLabels" . | nindent 6 }}
  template:
    {{- include "tapdb.pod" (dict "top" . "component" "member" "annotations" .Values.podAnnotations
          "affinity" (include "tapdb.memberAffinity" . | fromYaml)) | nindent 4 }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- if or $bootstrap .Values.initContainers }}
      initContainers:
        {{- include "tapdb.more" .Values.initContainers | nindent 8 }}
        {{- if $bootstrap }}
        - name: bootstrap
          {{- include "tapdb.container" . | nindent 10 }}
          command:
            - sh
            - -c
            - {{ .Files.Get "files/bootstrap.sh" | quote }}
            - bootstrap
            {{- include "tapdb.more" $bootstrap.args | nindent 12 }}
            {{- range $option, $value := pick .Values.bootstrap "until" "backup" }}
            {{- with $value }}
            - {{ printf "--%s=%s" $option . | quote }}
            {{- end }}
            {{- end }}
            {{- include "tapdb.more" .Values.bootstrap.args | nindent 12 }}
          env:
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: MEMBERS
              valueFrom:
                configMapKeyRef: {name: {{ quote $name }}, key: members}
            - {name: URI_OPTIONS, value: "directConnection=true&serverSelectionTimeoutMS=60000{{ include "tapdb.uriTls" . }}"}
            - {name: ROOT_USER, value: {{ quote .Values.auth.rootUser }}}
            {{- include "tapdb.more" $bootstrap.env | nindent 12 }}
            {{- include "tapdb.more" .Values.jobs.extraEnv | nindent 12 }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            {{- include "tapdb.memberMounts" . | nindent 12 }}
            {{- include "tapdb.more" $bootstrap.mounts | nindent 12 }}
        {{- end }}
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
            {{- with include "tapdb.identityProviders" . }}
            - {{ print "--setParameter=oidcIdentityProviders=" . | quote }}
            {{- end }}
            {{- if .Values.javascriptEnabled }}
            - --javascript
            {{- end }}
            {{- range .Values.extraArgs }}
            - {{ quote . }}
            {{- end }}
          env:
            - name: TAPDB_MEMBERS
              valueFrom:
                configMapKeyRef: {name: {{ quote $name }}, key: members}
            - name: TAPDB_HORIZONS
              valueFrom:
                configMapKeyRef: {name: {{ quote $name }}, key: horizons, optional: true}
            - name: TAPDB_INITDB_ROOT_USERNAME
              value: {{ quote .Values.auth.rootUser }}
            - name: TAPDB_INITDB_ROOT_PASSWORD_FILE
              value: /etc/tapdb/auth/root-password
            {{- include "tapdb.more" .Values.extraEnv | nindent 12 }}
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
            {{- include "tapdb.memberMounts" . | nindent 12 }}
            {{- if $kubernetesLogins }}
            - {name: kubernetes, mountPath: /etc/tapdb/kubernetes, readOnly: true}
            {{- end }}
        {{- include "tapdb.more" .Values.extraContainers | nindent 8 }}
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
        # whole, not by subPath, so that a renewed certificate reaches the running member
        - name: tls
          projected:
            defaultMode: 288
            sources:
              - secret:
                  name: {{ include "tapdb.caSecret" . | quote }}
                  items: [{key: ca.crt, path: ca.crt}]
              - secret:
                  name: {{ include "tapdb.tlsSecret" . | quote }}
                  items: [{key: tls-combined.pem, path: tls-combined.pem}]
        {{- end }}
        {{- if $kubernetesLogins }}
        # with these a member fetches the keys of the cluster's tokens
        - name: kubernetes
          projected:
            sources:
              - serviceAccountToken: {path: token}
              - configMap:
                  name: kube-root-ca.crt
                  items: [{key: ca.crt, path: ca.crt}]
        {{- end }}
        {{- include "tapdb.more" $bootstrap.volumes | nindent 8 }}
        {{- include "tapdb.more" .Values.extraVolumes | nindent 8 }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec: {{- include "tapdb.claim" (list "storage" .Values.storage) | nindent 8 }}
