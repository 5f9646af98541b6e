# SPDX-License-Identifier: Apache-2.0
#
# Prints the highlights of a version from CHANGELOG.md, each on one line and without Markdown.

function flush() {
  gsub(/\]\([^)]*\)|\*\*|[[`]/, "", item)
  if (item != "") print item
  item = ""
}

/^## / { release = $2 }
/^#/ { wanted = release == version && $0 == "### Highlights" }
wanted && /^  / { item = item substr($0, 2); next }
{ flush() }
wanted && /^- / { item = substr($0, 3) }
END { flush() }
