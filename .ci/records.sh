# shellcheck shell=bash
# Records each passed step of the full run as the file build/passed/TREE/STEP, where TREE is Git's hash of the content.
# Only a committed tree has records, because some steps test a clone of the commit instead of the working files.

# With one of these variables, a step may check less than a release needs.
readonly NARROWING_VARIABLES=(
  GTEST_FILTER KIMBERLITE_FUZZ_SECONDS KIMBERLITE_NODE_SIMULATION_SECONDS KIMBERLITE_PRESET KIMBERLITE_REQUIRE_FAULTS
  KIMBERLITE_SIMULATION_SECONDS RC_PARAMS
)
records=""  # This run's folder of records. It is empty if the run records nothing.
stamps_at_start=""

# Prints the tree's folder of records. Fails if a file is modified or untracked.
records_of_tree() {
  local changes tree
  changes=$(git status --porcelain --untracked-files=normal) && [ -z "$changes" ] &&
    tree=$(git rev-parse 'HEAD^{tree}') && say "build/passed/$tree"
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
  if stamps_at_start=$(change_stamps) && records=$(records_of_tree); then
    mkdir -p "$records"
  else
    warn "this run records no step, because the source has uncommitted changes; commit them to record and resume"
  fi
}

has_passed() { [ -n "$records" ] && [ -e "$records/$1" ]; }

forget_pass() { [ -z "$records" ] || rm -f "$records/$1"; }

# record_pass STEP: exits if the source has changed at any time in the run, since steps are prepared before they begin.
record_pass() {
  [ -n "$records" ] || return 0
  diff <(say "$stamps_at_start") <(change_stamps) ||
    die "the files above changed during the run, so the step $1 does not count" \
      "commit or undo the changes, and run .ci/run full again"
  touch "$records/$1"
}

# require_passed STEP...: exits unless all these steps are recorded for the tree.
require_passed() {
  local folder name missing=()
  folder=$(records_of_tree) || die "the source has uncommitted changes" "commit them, and run .ci/run full"
  for name in "$@"; do
    [ -e "$folder/$name" ] || missing+=("$name")
  done
  [ "${#missing[@]}" -eq 0 ] ||
    die "these steps of the full run have not passed on this tree: ${missing[*]}" "run .ci/run full, which resumes with them"
}
