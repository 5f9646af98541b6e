# SPDX-License-Identifier: Apache-2.0
# The values of a platform team that uses all that the chart offers.
fullnameOverride: orders
commonLabels: {team: shop}
commonAnnotations: {owner: "shop: #1"}
podLabels: {tier: data}
image:
  digest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
global: {imageRegistry: mirror.example.com, imagePullSecrets: [mirror]}
resources: {limits: {memory: 4G}}
serviceAccount: {create: true, annotations: {example.com/role: backups}}
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: In, values: [data]}]}]
topologySpreadConstraints:
  - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway}
schedulerName: careful
dnsConfig: {options: [{name: ndots, value: "2"}]}
hostAliases: [{ip: 10.1.1.1, hostnames: [s3.example.com]}]
containerSecurityContext: {runAsNonRoot: true}
extraVolumes: [{name: links, secret: {secretName: links}}]
extraVolumeMounts: [{name: links, mountPath: /etc/links, readOnly: true}]
initContainers:
  - name: prepare
    image: prepare
    securityContext: &restricted {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
extraContainers: [{name: logs, image: logs, securityContext: *restricted}]
extraObjects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: notes, labels: {team: shop}}}]
jobs:
  podLabels: {sidecar.istio.io/inject: "false"}
  extraEnv: [{name: NO_PROXY, value: .svc}]
service: {annotations: {example.com/purpose: members}}
networkPolicy:
  enabled: true
  clients: [{ipBlock: {cidr: 10.0.0.0/8}}]
  webClients: [{namespaceSelector: {matchLabels: {name: monitoring}}}]
  egress: [{ports: [{port: 443}]}]
external:
  enabled: true
  domain: db.example.com
  addresses: ["First.example.com:443"]
  memberAnnotations: [{example.com/address: one}]
  loadBalancerSourceRanges: [10.0.0.0/8]
  externalTrafficPolicy: Local
tls:
  extraHosts: [orders.example.com]
auth:
  oidc:
    providers:
      - {issuer: "https://login.example.com", audience: tapdb, authNamePrefix: staff, clientId: tapdb,
         authorizationClaim: groups, matchPattern: "@example.com$"}
    kubernetes: {enabled: true}
roles: [{name: staff/analysts, roles: [{role: read, db: shop}]}]
users:
  - {name: shop, database: shop, passwordSecret: {name: shop-login}, roles: [readWrite]}
  - {name: "k8s/system:serviceaccount:shop:web", database: $external, roles: [{role: read, db: shop}]}
databases: [{name: shop, collections: [orders]}]
s3: {endpoint: "https://s3.example.com", region: eu-1, roleArn: "arn:aws:iam::1:role/backups", caSecret: company-ca}
backup:
  url: s3://backups/orders-2
  encryptionKeySecret: backup-key
  follow: {enabled: true, intervalSeconds: 30}
  drill: {enabled: true}
bootstrap: {url: s3://backups/orders, encryptionKeySecret: backup-key, until: "2026-12-21T15:20:00Z"}
monitoring: {repositoryUrl: "https://git.example.com/tapdb/blob/main"}
