# SPDX-License-Identifier: Apache-2.0
#
# The site of the manual, which .ci/site builds. Paths of pages begin at the top of the repository: see repository.py.
site_name: TapDB
site_description: A replicated document database in Java that works with MongoDB's drivers and tools
docs_dir: ../../docs
site_dir: ../../target/site
use_directory_urls: false
hooks: [repository.py]
plugins: [search]

theme:
  name: material
  # the theme's fonts would come from another host
  font: false
  icon:
    logo: material/database
  features: [navigation.tabs, navigation.footer, navigation.top, content.code.copy, search.highlight]
extra:
  generator: false

markdown_extensions:
  - tables
  - sane_lists
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      # the anchors that git hosts make
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

nav:
  - Overview:
      - README.md
      - docs/index.md
      - CHANGELOG.md
  - Start:
      - docs/start/first-steps.md
      - docs/start/concepts.md
      - docs/start/writes.md
      - docs/start/reads.md
      - docs/start/guarantees.md
      - docs/start/supported-systems.md
      - docs/start/installing.md
      - docs/start/container.md
      - Coming from another database:
          - docs/start/migrating.md
          - docs/start/migrating-live.md
          - docs/start/migrating-back.md
          - docs/start/from-dolphindb.md
          - docs/start/from-nats-jetstream.md
  - Use:
      - Connect:
          - docs/use/shell.md
          - docs/use/import-export.md
          - docs/use/driver.md
          - docs/use/embedded.md
          - docs/use/integrations.md
      - Store:
          - docs/use/collections.md
          - docs/use/reports.md
          - docs/use/tenants.md
          - docs/use/views.md
          - docs/use/validation.md
          - docs/use/retention.md
          - docs/use/in-memory.md
          - docs/use/time-series.md
          - docs/use/field-encryption.md
      - Query:
          - docs/use/queries.md
          - docs/use/indexes.md
          - docs/use/query-plans.md
          - docs/use/transactions.md
          - docs/use/change-streams.md
          - docs/use/geospatial.md
          - docs/use/collation.md
          - docs/use/javascript.md
      - Search:
          - docs/use/search.md
          - docs/use/text-search.md
          - docs/use/fusion.md
  - Operate:
      - Fix an incident:
          - docs/operate/runbooks.md
          - docs/operate/troubleshooting.md
          - docs/operate/replace-machine.md
          - docs/operate/undo.md
          - docs/operate/rollback.md
          - docs/operate/damage.md
          - docs/operate/disk-and-memory.md
          - docs/operate/syncing.md
      - Set up:
          - docs/operate/production.md
          - docs/operate/replica-set.md
          - docs/operate/zones.md
          - docs/operate/forming.md
          - docs/operate/kubernetes.md
          - docs/operate/kubernetes-access.md
          - docs/operate/checklist.md
      - Secure:
          - docs/operate/security.md
          - docs/operate/securing-a-running-set.md
          - docs/operate/users.md
          - docs/operate/single-sign-on.md
          - docs/operate/tls.md
          - docs/operate/member-authentication.md
          - docs/operate/audit.md
      - Back up and restore:
          - docs/operate/backup.md
          - docs/operate/restore.md
      - Watch:
          - docs/operate/console.md
          - docs/operate/metrics.md
          - docs/operate/slow-queries.md
          - docs/operate/logs.md
          - docs/operate/search.md
      - Maintain:
          - docs/operate/operations.md
          - docs/operate/members.md
          - docs/operate/failover.md
          - docs/operate/upgrading.md
          - docs/operate/definitions.md
  - Replicate:
      - docs/operate/copying.md
      - docs/replicate/links.md
      - docs/replicate/cluster-replication.md
      - docs/replicate/takeover.md
  - Reference:
      - For applications:
          - docs/reference/compatibility.md
          - docs/reference/commands.md
          - docs/reference/cursors.md
          - docs/reference/query-planner.md
          - docs/reference/query-statistics.md
          - docs/reference/change-streams.md
          - docs/reference/time-series.md
          - docs/reference/search-indexes.md
          - docs/reference/search-operators.md
          - docs/reference/vector-search.md
          - docs/reference/java-driver.md
      - Tools:
          - docs/reference/tools.md
          - docs/reference/shell.md
          - docs/reference/csv.md
          - docs/reference/migrate.md
          - docs/reference/backups.md
          - docs/reference/backup-storage.md
          - docs/reference/copies.md
          - docs/reference/helm-chart.md
      - Nodes and sets:
          - docs/reference/configuration.md
          - docs/reference/replica-sets.md
          - docs/reference/healing.md
          - docs/reference/data-directory.md
          - docs/reference/links.md
          - docs/reference/cluster-replication.md
          - docs/reference/metrics.md
          - docs/reference/slow-requests.md
          - docs/reference/log-messages.md
      - Access:
          - docs/reference/authentication.md
          - docs/reference/single-sign-on.md
          - docs/reference/roles.md
          - docs/reference/privileges.md
          - docs/reference/audit-events.md
      - Figures and terms:
          - docs/reference/performance.md
          - docs/reference/measurements.md
          - docs/reference/glossary.md
  - Contribute:
      - CONTRIBUTING.md
      - docs/contribute/developing.md
      - ARCHITECTURE.md
      - docs/contribute/terms.md
      - docs/contribute/protocol.md
      - docs/contribute/testing.md
      - docs/contribute/simulator.md
      - docs/contribute/process-tests.md
      - docs/contribute/testing-the-chart.md
      - docs/contribute/platform-tests.md
      - docs/contribute/releasing.md
      - SECURITY.md
      - Decisions: docs/adr/
