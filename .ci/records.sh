# shellcheck shell=bash
# Records each passed step of the full run, with a digest of the files that it checked. Only a committed tree has records,
# because some steps test a clone of the commit instead of the working files.
#
# A machine keeps its results in build/passed/DIGEST/STEP. keep_passes copies the passes into the message of an empty
# commit, from which every clone reads them.

# With one of these variables, a step may check less than a release needs.
readonly NARROWING_VARIABLES=(
  GTEST_FILTER KIMBERLITE_FUZZ_SECONDS KIMBERLITE_NODE_SIMULATION_SECONDS KIMBERLITE_PRESET KIMBERLITE_REQUIRE_FAULTS
  KIMBERLITE_SIMULATION_SECONDS RC_PARAMS
)
# These steps judge only the code, so their records outlast an edit of the files below. The few sanitized tests that read
# a document also run in the step tests.
readonly CODE_STEPS=(model simulation includes tidy browsers upgrade asan fuzz tsan)
readonly NOT_CODE='\.md$|\sdeploy/manual/pictures/|\s(\.ci|tests/lint)/baseline\.txt$'
readonly PASS_TRAILER=Passed-step
is_recording=""
checked_commit=HEAD
stamps_at_start=""

is_committed() {
  local changes
  changes=$(git status --porcelain --untracked-files=normal) && [ -z "$changes" ]
}

# digest_for STEP: prints the digest of the committed files that the step checks.
digest_for() {
  if is_among "$1" "${CODE_STEPS[@]}"; then
    git ls-tree -r "$checked_commit" | grep -vE "$NOT_CODE" | git hash-object --stdin
  else
    git rev-parse "$checked_commit^{tree}"
  fi
}

result_file_of() { say "build/passed/$(digest_for "$1")/$1"; }

trailer_of() { say "$PASS_TRAILER: $1 $(digest_for "$1")"; }

is_kept() { [ -n "$(git log -1 --format=%H --grep="^$(trailer_of "$1")\$")" ]; }

# is_recorded STEP: this machine's latest result overrules a pass in the history.
is_recorded() {
  local file
  file=$(result_file_of "$1")
  if [ -e "$file" ]; then grep -qx passed "$file"; else is_kept "$1"; fi
}

# Prints the time of each file's last change, which also reveals an edit that was undone.
change_stamps() { git ls-files -z --cached --others --exclude-standard | xargs -0 stat --format='%n %z'; }

# Enables has_passed, forget_pass and record_pass, or warns that this run cannot count towards a release.
start_recording() {
  local variable
  for variable in "${NARROWING_VARIABLES[@]}"; do
    if [ -n "${!variable:-}" ]; then
      warn "this run records no step, because $variable is set; unset it to record and resume"
      return
    fi
  done
  if stamps_at_start=$(change_stamps) && is_committed; then
    is_recording=1
    checked_commit=$(git rev-parse HEAD)
  else
    warn "this run records no step, because the source has uncommitted changes; commit them to record and resume"
  fi
}

has_passed() { [ -n "$is_recording" ] && is_recorded "$1"; }

# write_result STEP RESULT
write_result() {
  local file
  file=$(result_file_of "$1")
  mkdir -p "$(dirname "$file")"
  say "$2" >"$file"
}

forget_pass() { [ -z "$is_recording" ] || write_result "$1" begun; }

# record_pass STEP: exits if the source has changed at any time in the run, since steps are prepared before they begin.
record_pass() {
  [ -n "$is_recording" ] || return 0
  diff <(say "$stamps_at_start") <(change_stamps) ||
    die "the files above changed during the run, so the step $1 does not count" \
      "commit or undo the changes, and run .ci/run full again"
  write_result "$1" passed
}

# keep_passes STEP...: commits the passes of these steps that only this machine knows.
keep_passes() {
  local name trailers=()
  is_committed || die "the source has uncommitted changes" "commit or undo them, and run this command again"
  for name in "$@"; do
    if is_recorded "$name" && ! is_kept "$name"; then trailers+=("$(trailer_of "$name")"); fi
  done
  if [ "${#trailers[@]}" -eq 0 ]; then
    say "this machine has no new pass for this tree"
    return
  fi
  git commit --allow-empty --message="Record passed steps of the full run" \
    --message="Another machine can then resume the run." --message="$(printf '%s\n' "${trailers[@]}")"
}

# require_passed STEP...: exits unless all these steps are recorded for the tree.
require_passed() {
  local name missing=()
  is_committed || die "the source has uncommitted changes" "commit them, and run .ci/run full"
  for name in "$@"; do
    is_recorded "$name" || missing+=("$name")
  done
  [ "${#missing[@]}" -eq 0 ] ||
    die "these steps of the full run have not passed on this tree: ${missing[*]}" "run .ci/run full, which resumes with them"
}
