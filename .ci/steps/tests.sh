# shellcheck shell=bash
# The steps that test the product's behaviour.

# Model-checks the voting rules for four validators.
step_model() { can_skip model || consensus/model/check; }

# Installs the tests' accessibility checker (axe-core), oracle for ristretto255 (@noble/curves) and OpenAPI generator.
# Debian packages none of them, so they come from the npm registry, at the versions in tests/browser/package-lock.json.
install_npm_packages() {
  mkdir -p build/browser
  cp tests/browser/package{,-lock}.json build/browser/
  npm ci --prefix build/browser --ignore-scripts --no-audit --no-fund --loglevel=error
  export KIMBERLITE_REQUIRE_AXE=1
}

prepare_tests() { build release; }

last_totals() { awk -f tests/report.awk build/release-tests.log | tail -n 1; }

# Adds up lines such as "tests: 7 passed, 0 failed, 1 skipped".
add_totals() {
  awk '{ passed += $2; failed += $4; skipped += $6 }
    END { printf "tests: %d passed, %d failed, %d skipped\n", passed, failed, skipped }'
}

# Runs the README's second command, and then the tests that it leaves out.
step_tests() {
  local suite excluded="" daily_totals rest_totals
  install_npm_packages
  # Root can inject every fault of the chaos tests, so a skipped fault is an error.
  if [ "$(id -u)" -eq 0 ]; then export KIMBERLITE_REQUIRE_FAULTS=${KIMBERLITE_REQUIRE_FAULTS:-1}; fi
  KIMBERLITE_SKIP_PACKAGES=1 tests/run
  daily_totals=$(last_totals)
  cp build/release-tests.log build/release-daily-tests.log
  for suite in chaos bounds twins; do
    if can_skip "$suite"; then excluded+=${excluded:+|}$suite; fi
  done
  KIMBERLITE_SKIP_PACKAGES=1 tests/run --rest ${excluded:+-E "^($excluded)[.]"}
  rest_totals=$(last_totals)
  printf '%s\n' "$daily_totals" "$rest_totals" | add_totals >"$TEST_TOTALS"
}

# Tests the console's main tasks in Firefox and WebKit. The step tests uses only Chromium.
step_browsers() {
  deploy/install-packages --browsers
  build release kimberlite kimberlited reserve_ports
  tests/browser/run build/release tests/browser/other_browsers/main_tasks.mjs
}

# This fails without the Git history of the last release.
prepare_upgrade() { tests/cluster/previous-daemon; }

# Upgrades a network from the last release, which is built from the Git history, to this build.
step_upgrade() {
  local previous
  previous=$(tests/cluster/previous-daemon)
  build release upgrade_tests chaos script_programs
  tests/cluster/upgrade/attachments_test build/release "$previous"
  tests/cluster/upgrade/producer_test build/release "$previous"
  KIMBERLITE_PREVIOUS=$previous build/release/tests/cluster/upgrade_tests
  build/release/tests/cluster/chaos/chaos --previous "$previous" --seed 5 --cycles 8 --hold-seconds-max 2 --kinds upgrade,kill
}

# fresh_seeds PROGRAM SECONDS FIRST_SEED [OPTION...]
# Runs one simulator process on each core with all faults enabled, and prints the faults that each injected.
fresh_seeds() {
  local program=$1 seconds=$2 first=$3 core status=0 processes=()
  shift 3
  for ((core = 0; core < $(nproc); core++)); do
    "build/release/tests/simulation/$program" --seconds "$seconds" --seed $((first + core * 1000000000000000)) "$@" \
      >"build/simulation-$core.log" 2>&1 &
    processes+=($!)
  done
  for core in "${!processes[@]}"; do
    wait "${processes[$core]}" || status=1
    cat "build/simulation-$core.log"
  done
  return "$status"
}

# Tries new seeds in the consensus simulator and the whole-node simulator. The archived seeds run in the tests step.
step_simulation() {
  local first=${KIMBERLITE_SIMULATION_SEED:-$(date +%s)000}
  build release tests/simulation/simulation tests/simulation/whole_node/node_simulation
  say "seeds from $first; to repeat them: KIMBERLITE_SIMULATION_SEED=$first .ci/run simulation"
  fresh_seeds simulation "${KIMBERLITE_SIMULATION_SECONDS:-30}" "$first" ||
    die "a seed failed" "replay it as printed above, then keep it in tests/simulation/archive.txt"
  # A seed of 47 to 85 whole nodes can take half an hour, so larger networks are left to manual runs.
  fresh_seeds whole_node/node_simulation "${KIMBERLITE_NODE_SIMULATION_SECONDS:-30}" "$first" --replicas-max 22 ||
    die "a seed failed" "replay it as printed above, then keep it in tests/simulation/whole_node/archive.txt"
}

# Runs the README's first command, and the same month with only four participants connected.
step_quickstart() {
  KIMBERLITE_SKIP_PACKAGES=1 deploy/quickstart/run --keep
  deploy/quickstart/run stop
  KIMBERLITE_SKIP_PACKAGES=1 deploy/quickstart/run --partial
  KIMBERLITE_SKIP_PACKAGES=1 deploy/quickstart/run --confidential
}
