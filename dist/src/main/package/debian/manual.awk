# SPDX-License-Identifier: Apache-2.0
#
# Fills in the manual page. Its first input is what tapdb --help prints, and its second tapdb.1.

function escaped(text) {
  gsub(/\\/, "\\e", text)
  gsub(/-/, "\\-", text)
  return text
}

NR == FNR {
  if (/^  [^ ]/) {
    text = $0
    sub(/^ +[^ ]+ +/, "", text)
    list = $1 ~ /^-/ ? "@options@" : "@commands@"
    lists[list] = lists[list] ".TP\n.B " escaped($1) "\n" escaped(text) "\n"
  }
  next
}
$0 in lists { printf "%s", lists[$0]; next }
{ sub(/@version@/, version); sub(/@date@/, date); print }
