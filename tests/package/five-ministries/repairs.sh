# shellcheck shell=bash
# Repairs and upgrades nodes that stay on their machines, with recover.md, monitor.md and upgrade.md.
# shellcheck disable=SC2154 # ministries sources this file, and defines $folder.

test_single_node_recovery() {
  local step
  heading "Single nodes are repaired"
  run_step_privately NA backup.md "Make a backup"
  at NA <<<"systemctl stop kimberlited; printf damaged >/var/lib/kimberlite/store/CURRENT"
  wait_for_output NA "timeout 10 runuser -u kimberlite -- kimberlited run --config /etc/kimberlite/kimberlited.toml" \
    STORE_CORRUPT
  for step in 1 2 3 4 5; do run_step_privately NA recover.md "Rebuild the store" "$step"; done
  wait_until_all_vote

  at IN <<<"systemctl stop kimberlited; rm /var/lib/kimberlite/votes-*.journal; systemctl start kimberlited"
  run_step IN recover.md "Fix a journal error"
  replace_node_key IN
}

resolve_stall() {
  local code title="If the network stalls"
  heading "Two of four nodes stop, and are started again"
  for code in "${FOUNDERS[@]}"; do wait_ready "$code"; done
  run_step BW monitor.md "Check the network"
  for code in AE IN; do at "$code" <<<"systemctl stop kimberlited"; done
  wait_for_output BW "kimberlite status" "waiting for AE, IN"
  run_step BW monitor.md "$title" 1
  for code in AE IN; do
    run_step "$code" monitor.md "$title" 2
    run_step "$code" monitor.md "$title" 3
  done
  for code in "${FOUNDERS[@]}"; do run_step "$code" monitor.md "$title" 4; done
}

upgrade_all_nodes() {
  local code
  heading "All nodes are upgraded, one at a time"
  for code in "${ALL[@]}"; do
    at "$code" <<<"dpkg --install /kimberlite.deb >/dev/null; systemctl restart kimberlited"
    run_step "$code" upgrade.md "Install a new release" 1
  done
  at ZA <<<"kimberlite audit" | grep "^Audit passed"
}
