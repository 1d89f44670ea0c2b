# shellcheck shell=bash
# The steps that run under sanitizers.

readonly FUZZ_SECONDS=${KIMBERLITE_FUZZ_SECONDS:-10}
# A sanitizer stops the program at its first finding, and prints a stack trace with line numbers.
export ASAN_OPTIONS=detect_stack_use_after_return=1:strict_string_checks=1
export LSAN_OPTIONS=suppressions=$PWD/tests/lsan.supp:print_suppressions=0
export UBSAN_OPTIONS=print_stacktrace=1:halt_on_error=1
export TSAN_OPTIONS=halt_on_error=1:second_deadlock_stack=1:suppressions=$PWD/tests/tsan.supp
export LLVM_SYMBOLIZER_PATH=/usr/lib/llvm-22/bin/llvm-symbolizer
export ASAN_SYMBOLIZER_PATH=$LLVM_SYMBOLIZER_PATH TSAN_SYMBOLIZER_PATH=$LLVM_SYMBOLIZER_PATH

readonly UNSANITIZABLE_TESTS=(
  # These tests scan all mapped memory for a secret, and a sanitizer maps terabytes.
  '*LeavesNoCopyInMemory'
  # This test sends SIGSEGV to a daemon. A sanitizer catches that signal, reports it and exits normally.
  Secrets.ACrashLeavesNoCoreDump
  # This test measures a daemon's memory, and a sanitizer keeps freed memory.
  DocumentHttp.MemoryDoesNotGrowWithAFilesSize
)
# UBSan needs a free file descriptor to check a virtual call, and reports a false error without one.
readonly NOT_UNDER_UBSAN=PartialFailure.TheGrpcPortRecoversAfterRunningOutOfFileDescriptors
# gRPC's threads share OpenSSL buffers in uninstrumented code. A suppression for OpenSSL would also hide races in the peer
# network, so the tests of gRPC over TLS are excluded instead.
readonly NOT_UNDER_TSAN='ClientTls.*'
# The unit tests, which include whole nodes in one process, and the tests with real daemons.
readonly SANITIZED_TARGETS=(tests/unit/all cluster_tests durability_tests recovery_tests)
readonly SANITIZED_TESTS='^(unit_|cluster_tests|durability_tests|recovery_tests)'

# run_sanitized PRESET EXCLUDED_CASE CTEST_OPTION...
# Runs the tests that the options select. Sanitizers write their reports to files, so that a finding in a daemon fails
# the step even if the test that started the daemon passes. The repetitions of a full run would take hours here.
run_sanitized() {
  local reports filter status=0
  filter=-$(printf '%s:' "${UNSANITIZABLE_TESTS[@]}")$2
  reports=$(mktemp -d)
  chmod 1777 "$reports"  # Some tests run a program as another user.
  ASAN_OPTIONS=$ASAN_OPTIONS:log_path=$reports/report UBSAN_OPTIONS=$UBSAN_OPTIONS:log_path=$reports/report \
    TSAN_OPTIONS=$TSAN_OPTIONS:log_path=$reports/report GTEST_FILTER=$filter KIMBERLITE_FULL='' \
    tests/ctest "$1" "${@:3}" || status=$?
  # LeakSanitizer's warning that it may report false leaks is not a finding.
  if grep -rqv 'was not suspended. False leaks are possible' "$reports"; then
    head -n 60 "$reports"/*
    die "the sanitizer reported errors" "the complete reports are in $reports"
  fi
  rm -r "$reports"
  return "$status"
}

prepare_asan() {
  cmake --preset asan "-DKIMBERLITE_FUZZ_SECONDS=$FUZZ_SECONDS" >/dev/null
  build asan "${SANITIZED_TARGETS[@]}" node_simulation tests/fuzz/all
}

step_asan() {
  run_sanitized asan "$NOT_UNDER_UBSAN" -R "$SANITIZED_TESTS|^node_simulation\.determinism"
}

# The fuzz targets are part of the asan build.
step_fuzz() {
  prepare_asan
  tests/ctest asan -L fuzz
}

prepare_tsan() { build tsan "${SANITIZED_TARGETS[@]}"; }

step_tsan() {
  # Consensus and the rules are pure functions, and their tests start no threads.
  run_sanitized tsan "$NOT_UNDER_TSAN" -R "$SANITIZED_TESTS" \
    -E '^unit_(consensus|ledger|rules_3|rules_[45]|hostile_actor|repairability|partial_adoption|confidential)\.'
}
