# Helpers for the scripts in deploy/, tests/ and .ci/: the repository root, messages, timing and build parallelism.
# Source this file from bash, after `set -Eeuo pipefail`.

# shellcheck disable=SC2034
KIMBERLITE_ROOT="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"

say() { printf '%s\n' "$*"; }
heading() { printf '\n== %s\n' "$*"; }
warn() { printf 'warning: %s\n' "$*" >&2; }

# die MESSAGE [REMEDY]: prints an error and exits with status 1.
die() {
  printf 'error: %s\n' "$1" >&2
  [ $# -lt 2 ] || printf '       %s\n' "$2" >&2
  exit 1
}

# now_s prints the Unix time in seconds. span SECONDS formats a duration, such as "2 min 05 s".
now_s() { printf '%s\n' "$EPOCHSECONDS"; }
span() {
  local seconds=$1
  if [ "$seconds" -lt 60 ]; then printf '%d s' "$seconds"; else printf '%d min %02d s' $((seconds / 60)) $((seconds % 60)); fi
}

# with_progress DESCRIBE COMMAND...: runs the command and returns its status. Every minute until then, prints the time
# and the output of the function DESCRIBE.
with_progress() {
  local describe=$1 owner=$BASHPID begin=$SECONDS minutes=0 reporter status=0
  shift
  # The loop also ends if the caller is killed.
  while sleep 1 >&- 2>&- && kill -0 "$owner" 2>/dev/null; do
    if ((SECONDS - begin >= 60 * (minutes + 1))); then
      minutes=$(((SECONDS - begin) / 60))
      say "after $minutes min: $("$describe")"
    fi
  done &
  reporter=$!
  "$@" || status=$?
  kill "$reporter" 2>/dev/null || true
  return "$status"
}

# Prints this system's name and version, such as "debian 12".
# shellcheck source=/dev/null
system_release() { (. /etc/os-release && printf '%s %s' "$ID" "${VERSION_ID:-}"); }

# usage_of SCRIPT: prints the comment at the top of SCRIPT, which is its help text.
usage_of() { awk 'NR > 1 { if (!/^#/) exit; sub(/^# ?/, ""); print }' "$1"; }

# Prints the number of parallel compile jobs: KIMBERLITE_JOBS if set, otherwise one per core, limited by the available
# memory (the largest files need 3 GiB each).
build_jobs() {
  if [ -n "${KIMBERLITE_JOBS:-}" ]; then
    printf '%s' "$KIMBERLITE_JOBS"
    return
  fi
  local cores memory_kib by_memory
  cores=$(nproc)
  memory_kib=$(awk '/^MemAvailable:/ { print $2 }' /proc/meminfo)
  by_memory=$((memory_kib / (3 * 1024 * 1024)))
  [ "$by_memory" -ge 1 ] || by_memory=1
  printf '%s' $((cores < by_memory ? cores : by_memory))
}

# use_system_python FOLDER: puts Debian's Python first on the PATH, through a link in FOLDER. A version manager's Python
# lacks the tests' libraries, and its wrapper can take ten times as long to start.
use_system_python() {
  [ -x /usr/bin/python3 ] && [[ $PATH != "$1":* ]] || return 0
  mkdir -p "$1" && ln -sf /usr/bin/python3 "$1/"
  PATH=$1:$PATH
}
