# shellcheck shell=bash
# The steps that check the source without running it.

sources() { git ls-files -- '*.cc' '*.h' '*.ts' '*.mjs'; }
python_sources() { { git ls-files -- '*.py' && git grep -l '^#!/usr/bin/env python'; } | sort -u; }

step_format() {
  sources | xargs clang-format-22 --dry-run -Werror || die "files are not formatted" "git ls-files '*.cc' '*.h' '*.ts' '*.mjs' | xargs clang-format-22 -i"
  python_sources | xargs black --check --line-length 120 || die "Python files are not formatted" "black --line-length 120 FILE"
  say "$({ sources && python_sources; } | wc -l) files are formatted"
}

step_scripts() {
  local -a scripts
  mapfile -t scripts < <(git ls-files | xargs grep -lE '^#!.*(/|ba)sh|^# shellcheck shell=bash')
  shellcheck -x -P SCRIPTDIR "${scripts[@]}"
  python_sources | xargs pyflakes3
  python_sources | grep -v ^tests/ |
    MYPYPATH=tests/lint xargs mypy --scripts-are-modules --ignore-missing-imports --cache-dir build/mypy
  node/console/generate_types
  tsc -p node/console
  python3 tests/lint/long_functions_test.py
  { python_sources && git ls-files -- '*.ts'; } | xargs python3 tests/lint/long_functions.py
  say "the linters and type checkers found no problems in shell, Python and TypeScript"
}

# Every other step uses unity builds or precompiled headers, which hide a missing include.
prepare_includes() {
  if can_skip lint; then return; fi
  build dev kimberlite_generated
  tests/lint/includes ${KIMBERLITE_FULL:+--all} ||
    die "a source does not compile alone" "add the missing include, and check with tests/lint/includes FILE"
}

# The whole check runs in the background.
step_includes() { :; }

prepare_tidy() {
  if can_skip lint; then return; fi
  build tidy kimberlite_generated computing_headers coordinating_headers test_headers
  KIMBERLITE_JOBS=$(build_jobs) tests/lint/tidy clang-tidy-22 ${KIMBERLITE_FULL:+--all} ||
    die "clang-tidy found problems" "fix them, and check with tests/lint/tidy clang-tidy-22 FILE"
}

# The whole check runs in the background.
step_tidy() { :; }
