# shellcheck shell=bash
# Creates a minimal Debian 12 with the package installed, and runs steps of the runbooks on it. Source this file after
# common.sh.

# make_machine FOLDER FILE.deb: creates the machine's root file system. To save a minute on later runs, set
# KIMBERLITE_MACHINE_CACHE to a folder in which to keep a copy.
make_machine() {
  local sources cache=${KIMBERLITE_MACHINE_CACHE:-} log="$KIMBERLITE_ROOT/build/bare-machine.log"
  if [ -d "$cache/usr" ] && [ -n "$cache" ]; then
    cp -aT "$cache" "$1"
    cp "$2" "$1/kimberlite.deb"
    chroot "$1" dpkg --install /kimberlite.deb >"$log"
    return
  fi
  # Use the host's apt sources.
  mapfile -t sources < <(find /etc/apt/sources.list /etc/apt/sources.list.d -type f -size +0 2>/dev/null)
  mmdebstrap --quiet --variant=minbase --include=systemd-sysv \
    --customize-hook="cp '$2' \"\$1/kimberlite.deb\"" \
    --customize-hook="chroot \"\$1\" apt-get install --yes --quiet --quiet --no-install-recommends /kimberlite.deb" \
    bookworm "$1" "${sources[@]}" >"$log" 2>&1 ||
    { tail -n 20 "$log" >&2 && die "the package could not be installed" "see the output of apt above"; }
  [ -z "$cache" ] || cp -aT "$1" "$cache"
}

readonly RUNBOOKS="$KIMBERLITE_ROOT/deploy/manual/operations" RETRY_SECONDS_MAX=60
manual() { "$KIMBERLITE_ROOT/tests/manual/manual.py" "$@"; }

# directive_of PAGE HEADING N: prints the step's test directive, such as "retry" or "exit 4".
directive_of() {
  PYTHONPATH="$KIMBERLITE_ROOT/tests/manual" python3 -B -c '
import sys, manual
print(manual.numbered_steps(sys.argv[1])[sys.argv[2], int(sys.argv[3])].directive)' "$@"
}

# run_step CODE PAGE HEADING [N [SED_SCRIPT]]: runs the Nth step (default: the first) under HEADING of a runbook on the
# machine of participant CODE, and checks its exit status and output. A step marked `retry` is repeated until both match.
#
# The runbooks use BW as their example, so BW is replaced with CODE in the commands and the expected output. SED_SCRIPT
# is applied after that. The step's output is left in $folder/output. The caller defines `at` and $folder.
# shellcheck disable=SC2154
run_step() {
  local code=$1 name=$2 title=$3 number=${4:-1} page="$folder/page/$2" commands directive status wanted=0 deadline=0
  mkdir -p "$folder/page"
  sed -e "s/\\bBW\\b/$code/g; s/bw\\.example/${code,,}.example/g" -e "${5:-}" "$RUNBOOKS/$name" >"$page"
  commands=$(manual commands "$page" "$title" "$number")
  directive=$(directive_of "$page" "$title" "$number")
  [[ $directive != exit* ]] || wanted=${directive#exit }
  [ "$directive" != retry ] || deadline=$(($(now_s) + RETRY_SECONDS_MAX))
  while true; do
    status=0
    at "$code" <<<"umask ${step_umask:-022}; set -o pipefail; $commands" >"$folder/output" 2>&1 || status=$?
    [ "$status" -ne "$wanted" ] || ! manual check "$page" "$title" "$number" <"$folder/output" 2>"$folder/mismatch" || break
    if [ "$(now_s)" -gt "$deadline" ]; then
      if [ "$status" -eq "$wanted" ]; then cat "$folder/mismatch" >&2; else cat "$folder/output" >&2; fi
      die "step $number under \"$title\" in $name failed at $code (exit status $status, expected $wanted)" "$commands"
    fi
    sleep 0.3
  done
  printf '%s\t%s\t%s\n' "$name" "$title" "$number" >>"$folder/steps-run"
  [ -z "${KIMBERLITE_SHOW_STEPS:-}" ] || printf -- '-- %s: %s, %s, step %s\n%s\n' "$code" "$name" "$title" "$number" "$(cat "$folder/output")"
}
