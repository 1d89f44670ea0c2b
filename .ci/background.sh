# shellcheck shell=bash
# Most steps leave a core idle at times, so the CPU-bound part of each step, the function prepare_STEP, runs ahead in the
# background at the lowest priority. It leaves its output in STEP.log, and then its exit status in STEP.status.

readonly PREPARED=build/prepared
readonly WAIT_REPORT_SECONDS=60
background_pid=""

has_preparation() { declare -F "prepare_$1" >/dev/null; }

run_preparations() {
  local name status
  renice -n 19 "$BASHPID" >/dev/null
  for name in "$@"; do
    has_preparation "$name" || continue
    # If the function were called as a condition, bash would continue after a command in it has failed.
    "prepare_$name" >"$PREPARED/$name.log" 2>&1 &
    status=0
    wait $! || status=$?
    say "$status" >"$PREPARED/$name.status"
  done
}

# start_preparing STEP...: starts the background job, unless it has been started before.
start_preparing() {
  [ -z "$background_pid" ] || return 0
  rm -rf "$PREPARED"
  mkdir -p "$PREPARED"
  set -m  # Gives the job its own process group, so that stop_preparing can stop all of it.
  (set +m && run_preparations "$@") </dev/null &
  background_pid=$!
  set +m
}

stop_preparing() { [ -z "$background_pid" ] || kill -- "-$background_pid" 2>/dev/null || true; }

# await_prepared STEP: waits for the step's background part, if it has one, and prints its output. Exits if it failed.
await_prepared() {
  local log=$PREPARED/$1.log status_file=$PREPARED/$1.status begin=$SECONDS reported=$SECONDS latest
  has_preparation "$1" || return 0
  while [ ! -s "$status_file" ] && kill -0 "$background_pid" 2>/dev/null; do
    sleep 1
    if ((SECONDS - reported >= WAIT_REPORT_SECONDS)); then
      reported=$SECONDS
      latest=$(tail -n 1 "$log")
      say "the step $1 has waited $(span $((SECONDS - begin))) for its background work${latest:+: $latest}"
    fi
  done
  cat "$log"
  grep -qsx 0 "$status_file" || die "the background work of the step $1 failed" "its output is above, and in $log"
}
