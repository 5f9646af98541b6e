# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Sourced by run.sh: chooses the locale of Java. Java decodes arguments, environment and file names by the locale,
# and silently replaces what it cannot decode. Without a locale, or if any category names one that is not installed,
# it knows only ASCII.

# Locales with UTF-8, of which nearly every system has one; tests name others instead.
utf8_locales=(C.UTF-8 en_US.UTF-8)

# Whether a locale is installed and has UTF-8: then two bytes are one letter.
has_utf8() {
  local LC_ALL=C letter=$'\xc3\xa4'
  LC_ALL=$1
  ((${#letter} == 1))
}

# Keeps the user's locale if it works and knows more than ASCII, and otherwise takes one with UTF-8. Sets encoding to
# the one that Java will use.
choose_locale() {
  local name
  # about a category that is not installed, locale writes a warning
  encoding=$(locale charmap 2>&1) || encoding=
  case $encoding in
    '' | *[[:space:]]* | ANSI_X3.4-1968 | *ASCII) encoding=ASCII ;;
    *) return 0 ;;
  esac
  for name in "${utf8_locales[@]}"; do
    if (has_utf8 "$name") 2>/dev/null; then
      export LC_ALL=$name
      encoding=UTF-8
      return 0
    fi
  done
}

# Whether a text is valid in the chosen encoding. The sequences of UTF-8 are those of RFC 3629.
is_decodable() {
  local LC_ALL=C more=$'[\x80-\xbf]' letter
  [[ $1 == *[$'\x80'-$'\xff']* ]] || return 0
  [[ $encoding != ASCII ]] || return 1
  [[ $encoding == UTF-8 ]] || return 0
  letter=$'[\x02-\x7f]|[[:cntrl:]]|[\xc2-\xdf]'$more
  letter+=$'|(\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|[\xe1-\xec\xee\xef]'"$more)$more"
  letter+=$'|(\xf0[\x90-\xbf]|\xf4[\x80-\x8f]|[\xf1-\xf3]'"$more)$more$more"
  [[ $1 =~ ^($letter)*$ ]]
}

# Exits because of a text that Java would damage. The message names only its place, because it may be a password.
refuse_text() {
  if [[ $encoding == ASCII ]]; then
    say "$1 has characters outside ASCII, and no locale with UTF-8 was found; install ${utf8_locales[0]}, or name another in LC_ALL"
  else
    say "$1 is not valid UTF-8; convert it, or name an installed locale with its encoding in LC_ALL"
  fi
  exit 2
}

# Exits unless Java can decode these arguments and the variables of TapDB.
check_texts() {
  local text name count=0
  for text; do
    count=$((count + 1))
    is_decodable "$text" || refuse_text "argument $count"
  done
  for name in ${!TAPDB_*}; do
    is_decodable "${!name:-}" || refuse_text "$name"
  done
}

# Has the operating system give its messages in English, whatever the user's language, because the log expects that.
# The other categories stay as they are.
speak_english() {
  if [[ -n ${LC_ALL:-} ]]; then
    export LANG=$LC_ALL
    # shellcheck disable=SC2086 # names of variables
    unset ${!LC_*}
  fi
  unset LANGUAGE
  export LC_MESSAGES=C
} 2>/dev/null
