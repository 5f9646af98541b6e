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
      - docs/start/guarantees.md
      - docs/start/supported-systems.md
      - docs/start/installing.md
      - docs/start/migrating.md
      - docs/start/from-dolphindb.md
      - docs/start/from-nats-jetstream.md
  - Use:
      - docs/use/shell.md
      - docs/use/driver.md
      - docs/use/embedded.md
      - docs/use/collections.md
      - docs/use/indexes.md
      - docs/use/transactions.md
      - docs/use/change-streams.md
      - docs/use/time-series.md
      - docs/use/search.md
      - docs/use/text-search.md
      - docs/use/fusion.md
      - docs/use/geospatial.md
      - docs/use/collation.md
      - docs/use/javascript.md
      - docs/use/field-encryption.md
      - docs/use/integrations.md
  - Operate:
      - docs/operate/production.md
      - docs/operate/troubleshooting.md
      - docs/operate/replica-set.md
      - docs/operate/forming.md
      - docs/operate/kubernetes.md
      - docs/operate/kubernetes-access.md
      - docs/operate/security.md
      - docs/operate/users.md
      - docs/operate/single-sign-on.md
      - docs/operate/tls.md
      - docs/operate/audit.md
      - docs/operate/backup.md
      - docs/operate/object-storage.md
      - docs/operate/object-lock.md
      - docs/operate/encryption.md
      - docs/operate/copying.md
      - docs/operate/operations.md
      - docs/operate/failover.md
      - docs/operate/syncing.md
      - docs/operate/upgrading.md
      - docs/operate/search.md
      - docs/operate/damage.md
      - docs/operate/disk-and-memory.md
      - docs/operate/slow-queries.md
      - docs/operate/logs.md
      - docs/operate/console.md
      - docs/operate/metrics.md
  - Replicate:
      - docs/replicate/links.md
      - docs/replicate/cluster-replication.md
  - Reference:
      - docs/reference/compatibility.md
      - docs/reference/commands.md
      - docs/reference/search-indexes.md
      - docs/reference/search-operators.md
      - docs/reference/configuration.md
      - docs/reference/vector-search.md
      - docs/reference/migrate.md
      - docs/reference/privileges.md
      - docs/reference/log-messages.md
      - docs/reference/performance.md
      - docs/reference/measurements.md
      - docs/reference/glossary.md
  - Contribute:
      - CONTRIBUTING.md
      - docs/contribute/developing.md
      - ARCHITECTURE.md
      - docs/contribute/testing.md
      - docs/contribute/testing-the-chart.md
      - docs/contribute/releasing.md
      - SECURITY.md
      - Decisions: docs/adr/
