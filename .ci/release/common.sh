# shellcheck shell=bash disable=SC2034 # The scripts of this folder use these names.
ROOT="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
PYTHON="${SYNOD_PYTHON:-python3}"
SERVICES=(acceptor proposer learner client replica)

fail() {
  echo "$0: $1" >&2
  exit 1
}

# A workflow passes a variable or secret that does not exist as an empty one.
require() {
  local name missing=""
  for name; do
    [[ -n "${!name:-}" ]] || missing+=" $name"
  done
  [[ -z "$missing" ]] || fail "these variables are not set:$missing (see docs/internals/publishing.md)"
}

require RELEASE_TAG
[[ "$RELEASE_TAG" =~ ^v[0-9]+\.[0-9]+\.[0-9]+$ ]] || fail "the tag $RELEASE_TAG is not of the form v1.2.3"
VERSION="${RELEASE_TAG#v}"
