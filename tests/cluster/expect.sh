# shellcheck shell=bash
# Assertions on a command's exit status and output, for the shell tests. Sourced after deploy/lib/common.sh.

# exits STATUS COMMAND...: runs the command without input, and keeps both of its output streams for the checks below.
exits() {
  local wanted=$1 status=0
  shift
  last_command=$*
  output=$("$@" 2>&1 </dev/null) || status=$?
  [ "$status" = "$wanted" ] || die "exit status $status instead of $wanted: $last_command" "$output"
}

# prints PATTERN...: each extended regular expression matches a line of the last output.
prints() {
  local pattern
  for pattern; do grep -qE -- "$pattern" <<<"$output" || die "no line matches '$pattern': $last_command" "$output"; done
}

# prints_times COUNT PATTERN: exactly COUNT lines of the last output match.
prints_times() {
  [ "$(grep -cE -- "$2" <<<"$output")" = "$1" ] || die "expected $1 lines that match '$2': $last_command" "$output"
}

# succeeds_soon COMMAND...: repeats the command until it succeeds, and keeps its output.
succeeds_soon() {
  local -r seconds_max=90 began=$SECONDS
  last_command=$*
  until output=$("$@" 2>&1 </dev/null); do
    ((SECONDS - began < seconds_max)) || die "the command never succeeded: $last_command" "$output"
    sleep 0.2
  done
}

# on_terminal PROMPT ANSWER PROGRAM...: runs the program on a terminal, and answers each prompt.
on_terminal() { python3 "$KIMBERLITE_ROOT/tests/cluster/keys/on_terminal.py" "$@"; }
