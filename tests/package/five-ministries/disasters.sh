# shellcheck shell=bash
# Runs disaster-recovery.md on the four founders' machines.
# shellcheck disable=SC2154 # ministries sources this file, and defines $folder.

readonly DISASTER=disaster-recovery.md STATEMENT="1. Make a statement on each surviving node"
readonly REGISTER="2. Register each new node" PROPOSE="3. Propose the recovery" SIGN="4. Check and sign the proposal"

# register_throwaway_key CODE: runs the registration with a key file, in place of the key that a setup prints.
register_throwaway_key() {
  at "$1" <<<"kimberlite keys new node.key" >/dev/null
  run_step "$1" $DISASTER "$REGISTER" 1 "s/PUBLIC_KEY --proof PROOF/node.key/; s/\\bAE\\b/$1/g; s/ae\\.example/${1,,}.example/"
}

remove_recovery_files() { rm -f "$folder"/??/root/{*.statement,*.registration,proposal*,node.key}; }

test_drill() {
  local dry_run='s/recovery statement --config/recovery statement --dry-run --config/'
  heading "A drill"
  run_step_privately NA $DISASTER "$STATEMENT" 1 "$dry_run"
  wait_ready NA
  run_step_privately BW $DISASTER "$STATEMENT" 1 "$dry_run; /^systemctl start/d"
  register_throwaway_key AE
  send NA.statement NA BW
  send AE.registration AE BW
  run_step_privately BW $DISASTER "$PROPOSE"
  at BW <<<"systemctl start kimberlited"
  run_step BW $DISASTER "$SIGN" 2 's/proposal --as BW/& --dry-run/; s/^ *Signed for BW.*/   Dry run: .../'
  remove_recovery_files
  wait_until_all_vote
}

# recover_network [REGISTRATION]: BW and NA recover the network, and AE starts a new node. REGISTRATION is another
# signed file on BW's machine to include in the proposal.
recover_network() {
  local code
  for code in BW NA; do run_step_privately "$code" $DISASTER "$STATEMENT"; done
  send NA.statement NA BW
  run_step_privately AE setup.md "Without a backup"
  run_step AE $DISASTER "$REGISTER" 1 "s/PUBLIC_KEY/$(created_key)/; s/PROOF/$(created_proof)/"
  send AE.registration AE BW
  run_step_privately BW $DISASTER "$PROPOSE" 1 "s/NA.statement AE.registration/& ${1:-}/"
  send proposal BW AE IN
  for code in AE BW IN; do
    run_step "$code" $DISASTER "$SIGN" 1
    run_step "$code" $DISASTER "$SIGN" 2
    cp "$folder/$code/root/proposal" "$folder/BW/root/proposal-$code"
  done
  run_step_privately BW $DISASTER "5. Carry out the recovery"
}

lose_two_nodes() {
  crash_node AE
  crash_node IN
  rm -r "$folder"/AE/var/lib/kimberlite/*
  wait_for_output AE "systemctl start kimberlited" "the data folder is empty"
  run_step AE recover.md "The data folder is gone"
}

test_disaster_recovery() {
  heading "Two of four nodes are lost"
  lose_two_nodes
  recover_network
  run_step BW $DISASTER "6. Check the network"
  at IN <<<"systemctl start kimberlited"
  wait_until_all_vote
  at BW <<<"kimberlite prove BW-0002601 --out after-recovery.proof && kimberlite verify after-recovery.proof" >/dev/null
  register_trader AE 02
  register_trader IN 02
  remove_recovery_files
}

# Breaks the runbook's second condition: BW makes its statement from a backup that lacks a final block. Only IN still
# has that block.
test_conflicting_recovery() {
  local fingerprint code
  heading "A recovery conflicts with a final block"
  at NA <<<"systemctl stop kimberlited"
  at BW <<<"systemctl stop kimberlited; cp -a /var/lib/kimberlite /var/lib/old; systemctl start kimberlited"
  wait_ready IN
  register_trader IN 03
  lose_two_nodes
  at BW <<<"systemctl stop kimberlited; rm -r /var/lib/kimberlite; mv /var/lib/old /var/lib/kimberlite"
  register_throwaway_key BW
  recover_network BW.registration
  at BW <<<"install -o kimberlite -g kimberlite -m 600 node.key /etc/kimberlite/; systemctl restart kimberlited"
  run_step BW $DISASTER "6. Check the network"

  at IN <<<"systemctl start kimberlited"
  wait_for_output IN "kimberlite status" "this node is halted"
  fingerprint=$(grep -oP 'the recovery \K[0-9a-f]{64}' "$folder/output" | sed -n 1p)
  run_step IN $DISASTER "If the participants keep the other log"
  rm "$folder/IN/etc/kimberlite/node.key"
  run_step_privately IN setup.md "Without a backup"
  register_node_offline IN
  run_step IN setup.md "4. Check the node"
  # IN always has the conflict. Its peers have it only if IN showed it to them.
  for code in IN AE BW NA; do
    compgen -G "$folder/$code/var/lib/kimberlite/recovery-conflicts/*" >/dev/null || continue
    run_step_privately "$code" $DISASTER "If the participants keep your log" 1 "s/toml FINGERPRINT/toml $fingerprint/"
    wait_ready "$code"
  done
  wait_until_all_vote
  register_trader IN 03-AGAIN
  remove_recovery_files
}
