# Builds a CMake preset, and describes the source. Source this file after common.sh.

# These two functions use the variables of build.
logged_ninja() { NINJA_STATUS='[%f/%t] ' ninja -C "$KIMBERLITE_ROOT/build/$preset" -j "$(build_jobs)" "$@" >>"$log" 2>&1; }
build_progress() {
  awk -F '[][/]' '/^\[[0-9]+\/[0-9]+\] / { steps = $2 " of " $3 } END { print "building, " (steps ? steps : "no") " steps done" }' "$log"
}

# build PRESET [TARGET...]: configures build/PRESET if necessary and builds the targets (default: all). On a terminal,
# ninja shows its progress. Otherwise the output goes to build/PRESET.log, and only a line of progress each minute and
# the errors are printed.
build() {
  local preset=$1 log begin status=0
  shift
  log="$KIMBERLITE_ROOT/build/$preset.log"
  begin=$(now_s)
  mkdir -p "$KIMBERLITE_ROOT/build"
  : >"$log"
  if [ ! -f "$KIMBERLITE_ROOT/build/$preset/build.ninja" ]; then
    (cd "$KIMBERLITE_ROOT" && cmake --preset "$preset") >>"$log" 2>&1 || status=$?
  fi
  if [ "$status" -eq 0 ]; then
    if [ -t 1 ]; then
      ninja -C "$KIMBERLITE_ROOT/build/$preset" -j "$(build_jobs)" "$@" || status=$?
    else
      with_progress build_progress logged_ninja "$@" || status=$?
    fi
  fi
  if [ "$status" -ne 0 ]; then
    [ -t 1 ] || { grep -E 'FAILED|error|Error' -A 12 "$log" || tail -n 20 "$log"; } | tail -n 60 >&2
    [ ! -s "$log" ] || die "the $preset build failed" "fix the error and run the command again; the build log is $log"
    die "the $preset build failed" "fix the error shown above and run the command again"
  fi
  say "the $preset build finished in $(span $(($(now_s) - begin)))"
}

# Prints the release's version, such as 0.4.0.
project_version() { sed -n 's/^project(kimberlite VERSION \([0-9.]*\) .*/\1/p' "$KIMBERLITE_ROOT/CMakeLists.txt"; }

# Prints the date of the changelog's newest entry in Unix seconds. Every file of a release gets this date, so that two
# builds are identical.
source_date() { date --date "$(sed -n '/^ -- /{s/.*>  //p;q}' "$KIMBERLITE_ROOT/deploy/package/changelog")" +%s; }
