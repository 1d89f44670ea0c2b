# Reads the output of `ctest --verbose`. Prints each failed test without the cases in it that passed, names each skipped
# test, and ends with a line of totals. Each case of a GoogleTest program or of a TAP stream (the browser tests) counts as
# a test. A program reports a part that it left out with a line "skipped: WHAT: WHY". Exits with 1 if no test ran.
#
# Each array is indexed by ctest's number of the test, because programs run at the same time:
#   shown     output that is printed if the program fails
#   current   output of the case that is running, which is dropped if the case passes
#   left      GoogleTest cases that have not ended

function skip(what) {
  ++skipped
  skips = skips "skipped: " what "\n"
}

function case_ended(has_failed) {
  if (has_failed) {
    shown[test] = shown[test] current[test] line "\n"
    ++failed
    ++failed_in[test]
  }
  current[test] = ""
  has_cases[test] = 1
  if (test in left) --left[test]
}

# Returns 1 if the line belongs to GoogleTest's report.
function read_googletest(    word) {
  if (line ~ /^\[=+\] Running [0-9]+ test/) {
    split(line, word, " ")
    left[test] = word[3]
    has_cases[test] = 1
  } else if (line ~ /^\[ RUN /) {
    shown[test] = shown[test] current[test]
    current[test] = line "\n"
  } else if (line ~ /\[       OK \] /) {
    ++passed
    case_ended(0)
  } else if (line ~ /\[  SKIPPED \] .*ms\)$/) {
    skip(substr(line, index(line, "SKIPPED ] ") + 10))
    case_ended(0)
  } else if (line ~ /\[  FAILED  \] .*ms\)$/) {
    case_ended(1)
  } else {
    return line ~ /^\[(=+|-+|  PASSED  )\]/ || ((test in left) && line == "")
  }
  return 1
}

# Returns 1 if the line belongs to a TAP stream. A block of details, from "---" to "...", follows each result.
function read_tap(    name) {
  if (line ~ /^TAP version /) is_tap[test] = 1
  if (!(test in is_tap)) return 0
  if (test in details) {
    if (details[test] == "shown") shown[test] = shown[test] line "\n"
    if (line == details_end[test]) delete details[test]
  } else if (line ~ /^ *---$/) {
    details[test] = last_failed[test] ? "shown" : "dropped"
    details_end[test] = substr(line, 1, length(line) - 3) "..."
  } else if (line ~ /^ *(not )?ok [0-9]+/) {
    name = line
    sub(/^ *ok [0-9]+( - )?/, "", name)
    last_failed[test] = line ~ /^ *not ok/
    if (!last_failed[test]) {
      if (sub(/ # SKIP/, ":", name)) skip(name)
      else ++passed
    }
    case_ended(last_failed[test])
  } else {
    return line ~ /^ *(TAP version |# Subtest: |1\.\.[0-9]+$|# (tests|suites|pass|fail|cancelled|skipped|todo|duration_ms) [0-9.]+$)/
  }
  return 1
}

# "12: a line that test 12 printed"
/^[0-9]+: / {
  test = $1
  line = substr($0, length(test) + 2)
  if (read_tap() || read_googletest()) next
  if (line ~ /^skipped: /) skip(substr(line, 10))
  else if (line ~ /^Test command: /) shown[test] = shown[test] line "\n"
  else if (line !~ /^(Working Directory|Environment variables|Test timeout computed to be): /) current[test] = current[test] line "\n"
  next
}

# "  3/40 Test #12: name ....   Passed    1.20 sec"
/^ *[0-9]+\/[0-9]+ Test +#[0-9]+: / {
  match($0, /#[0-9]+: /)
  test = substr($0, RSTART + 1, RLENGTH - 2)
  split(substr($0, RSTART + RLENGTH), word, " ")
  if (/ Passed +[0-9.]+ sec/) {
    if (!(test in has_cases)) ++passed
  } else if (/\*\*\*(Skipped|Not Run \(Disabled\))/) {
    skip(word[1])
  } else {
    printf "%s\n%s%s", $0, shown[test], current[test]
    fflush()
    # A program that crashes or times out fails without a failed case.
    if (!failed_in[test]) {
      ++failed
      if ((test in left) && left[test] > 0) --left[test]
    }
  }
  if (test in left) not_run += left[test]
  shown[test] = current[test] = ""
  next
}

/^(Total Test time|Repeating the tests)/ { print }

END {
  if (not_run) others = ", " not_run " not run"
  printf "%stests: %d passed, %d failed, %d skipped%s\n", skips, passed, failed, skipped, others
  if (passed + failed == 0) exit 1
}
