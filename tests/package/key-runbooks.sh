# shellcheck shell=bash
# Runs the runbooks keys.md, viewing-keys.md, lost-keys.md, backup.md, recover.md and disaster-recovery.md on the four founders'
# machines. Sourced by ministries, which defines $folder and the functions that act on a machine.
# shellcheck disable=SC2154

# The runbooks change some participants' nodes more than once.
template_parameters+=("node_change_rest_hours = 0")

# A sed script that supplies the passphrase that a reader would type.
readonly WITH_PASSPHRASE='s/^ *kimberlite /&--passphrase-file passphrase /'

# Prints the public key that the last step created.
created_key() { grep -m 1 -oP '^public key +\K[0-9a-f]{64}' "$folder/output"; }
# Prints the proof of possession that the last step created.
created_proof() { grep -m 1 -oE '[0-9a-f]{128}' "$folder/output"; }
# public_key CODE FILE
public_key() { at "$1" <<<"kimberlite keys show $2" | grep -oE '[0-9a-f]{64}' | sed -n 1p; }

# wait_for_output CODE COMMAND PATTERN: repeats the command until its output, which is left in $folder/output, matches.
wait_for_output() {
  local deadline=$(($(now_s) + RETRY_SECONDS_MAX))
  until { at "$1" <<<"$2" >"$folder/output" 2>&1 || true; } && grep -qE "$3" "$folder/output"; do
    [ "$(now_s)" -le "$deadline" ] || die "\`$2\` did not print \"$3\" at $1" "$(cat "$folder/output")"
    sleep 0.3
  done
}

wait_until_all_vote() {
  local code
  for code in "${FOUNDERS[@]}"; do
    wait_ready "$code"
    wait_for_output "$code" "kimberlite status | grep -c ' voting$'" '^4$'
  done
}

crash_node() { kill -9 "$(cat "$folder/$1/run/kimberlited.pid")" && rm "$folder/$1/run/kimberlited.pid"; }

# register_node_offline CODE [OPTIONS]: registers the key that the last step created. Signs on ZA's machine, which needs
# no node for that, and submits on BW's node.
register_node_offline() {
  local offline="$folder/ZA/root/offline"
  mkdir -p "$offline/keys/$1"
  cp "$folder/$1/root/genesis.json" "$offline/"
  cp "$folder/$1/root/keys/$1/root.key" "$offline/keys/$1/"
  run_step ZA keys.md "Sign with an offline root key" 1 \
    "s/\\bZA\\b/$1/g; s/node register PUBLIC_KEY/--home offline node register $(created_key)/; s/PROOF/$(created_proof) ${2:-}/"
  rm -r "$offline"
  send "$1.registration" ZA BW
  run_step BW keys.md "Sign with an offline root key" 2 "s/BW.registration/$1.registration/"
}

replace_node_key() {
  local step
  for step in 1 2 3; do run_step "$1" keys.md "Replace the node key" "$step"; done
  wait_until_all_vote
}

# start_with_new_node_key CODE: gives a new key to a node that is not running, and starts it.
start_with_new_node_key() {
  run_step "$1" recover.md "Without a backup" 1
  register_node_offline "$1"
  run_step "$1" recover.md "Without a backup" 2
  start_registered_node "$1"
}

start_registered_node() {
  run_step "$1" recover.md "Replace a lost machine" 2
  run_step "$1" recover.md "Replace a lost machine" 3
}

# install_viewing_keys CODE: the exit status of doctor also depends on the host's clock and disk, so ignore it.
install_viewing_keys() {
  run_step_privately "$1" viewing-keys.md "Install the keys on a node" 1
  run_step "$1" viewing-keys.md "Install the keys on a node" 2 's/^ *kimberlited doctor.*/& || true/'
}

test_viewing_keys() {
  local page=viewing-keys.md step
  local without_home_keys="mkdir -p none; kimberlite show BW-0002601 --viewing-keys none"
  heading "Botswana rotates, loses and erases viewing keys"
  install_viewing_keys BW
  register_trader IN 01
  at BW <<<"kimberlite issue BW-0002601 --importer IN --basis production --origin BW --carats 8.00 --usd 1200.00 \
    --parcels 1 --hs 710231:8.00:1200.00 --exporter-trader BW-TRADER-01 --importer-trader IN-TRADER-01"
  run_step_privately BW $page "Rotate the key"
  run_step BW $page "With an offline root key"
  run_step BW keys.md "Sign with an offline root key" 2 "s/accepted node.register/accepted key.viewing/"
  install_viewing_keys BW
  for step in 1 2; do run_step BW $page "Export values" "$step"; done
  rm "$folder/BW/root/BW.registration"

  # Erasure also stands for the loss of the key that opens the certificate.
  wait_for_output BW "$without_home_keys" '^usd +1200\.00'
  run_step_privately BW $page "Erase a year's values"
  wait_ready BW
  at BW <<<"kimberlite show BW-0002601" >"$folder/output"
  ! grep --quiet --extended-regexp '^usd +1200\.00' "$folder/output" || die "the erased value is still shown"
  run_step BW $page "If a key is lost" 1
  run_step IN $page "If a key is lost" 2 's/--partner IN/--partner BW/'
  send from-IN.values IN BW
  run_step BW $page "If a key is lost" 3
  install_viewing_keys BW
  wait_for_output BW "$without_home_keys" '^usd +1200\.00'
  for step in 1 2; do run_step BW $page "If a key is stolen" "$step"; done
}

test_office_and_root_keys() {
  local key
  heading "Botswana protects its keys, and replaces stolen ones"
  at BW <<<"umask 077; echo 'seven quiet rivers at dawn' >passphrase"
  run_step BW keys.md "Register an office or a trader" 1 "$WITH_PASSPHRASE"
  key=$(created_key)
  run_step BW keys.md "Register an office or a trader" 2 "s/PUBLIC_KEY/$key/; s/PROOF/$(created_proof)/"
  run_step BW keys.md "Set a passphrase" 1 "$WITH_PASSPHRASE"
  run_step BW keys.md "Secure the recovery key" 1
  [ "$(grep -c "$(awk '/next.key/ { print $3 }' "$folder/output")" "$folder/output")" -eq 2 ] ||
    die "the ledger does not show the digest of the recovery key"
  run_step BW keys.md "Secure the recovery key" 2 "$WITH_PASSPHRASE"

  run_step BW lost-keys.md "Office or trader key" 1
  run_step BW lost-keys.md "Office or trader key" 2 "$WITH_PASSPHRASE; s/PUBLIC_KEY/$key/"
  run_step BW lost-keys.md "Office or trader key" 3 "s/PUBLIC_KEY/$key/"
  rm "$folder/BW/root/keys/BW/body-BW-GABORONE.key"

  # Registering another recovery key must not disable the current one at once. Two rounds must then revoke it.
  key=$(public_key BW keys/BW/next.key)
  run_step BW lost-keys.md "Recovery key" 1 "$WITH_PASSPHRASE"
  rm "$folder/BW/root/new-recovery.key"
  for _ in 1 2; do
    run_step BW lost-keys.md "Root key" 1 "$WITH_PASSPHRASE"
    run_step BW lost-keys.md "Root key" 2 "$WITH_PASSPHRASE"
    run_step BW lost-keys.md "Root key" 3
  done
  wait_for_output BW "kimberlite show key/$key" '^ *revoked'
  at BW <<<"kimberlite --passphrase-file passphrase keys unprotect keys/BW/root.key; rm keys/BW/replaced-*.key"
}

# propose_root_key DEADLINE: opens a motion that assigns a new root key to AE, and supports it.
propose_root_key() {
  local new proof old closes=$1 code
  heading "The participants propose a new root key"
  at AE <<<"umask 077; echo 'seven quiet rivers at dawn' >passphrase"
  run_step AE lost-keys.md "Both keys" 1 "$WITH_PASSPHRASE"
  new=$(created_key)
  proof=$(created_proof)
  old=$(public_key AE keys/AE/root.key)
  run_step EC lost-keys.md "Both keys" 2 \
    "s/assign EC/assign AE --closes $closes/; s/OLD_PUBLIC_KEY/$old/; s/NEW_PUBLIC_KEY/$new/; s/PROOF/$proof/"
  for code in BW EC IN; do run_step "$code" lost-keys.md "Both keys" 3 "s/--as IN/--as $code/"; done
}

test_node_keys() {
  local step
  heading "Node keys are replaced"
  replace_node_key BW
  register_trader EC 01

  # EC keeps its original key throughout. Without such a peer, each new node needs ten seconds to find the current keys.
  run_step BW keys.md "Replace the node key manually" 1
  register_node_offline BW
  for step in 2 3 4; do run_step BW keys.md "Replace the node key manually" "$step"; done
  wait_until_all_vote
}

# as_office CODE PATH [JSON]: sends a request to that ministry's node, with its office's key. Set $machine if the node
# is not on the ministry's own machine.
as_office() {
  ip netns exec "${machine:-$1}" "$KIMBERLITE_ROOT/tests/cluster/operations/office_request.py" http://127.0.0.1:7300 \
    "$folder/$1/root/keys/$1/body-$1-AUTHORITY.key" "${@:2}"
}

# Loses AE's machine. Only its backup and its signing keys survive, but not the viewing keys in its home folder.
test_restore() {
  heading "A machine is lost, and is restored from its backup"
  install_viewing_keys AE
  register_trader AE 01
  at BW <<<"kimberlite issue BW-0002602 --importer AE --basis production --origin BW --carats 3.00 --usd 4321.00 \
    --parcels 1 --hs 710231:3.00:4321.00 --exporter-trader BW-TRADER-01 --importer-trader AE-TRADER-01"
  as_office AE /v1/office-notes '{"about": "BW-0002602", "text": "Expected on the evening flight."}'
  as_office AE /v1/office/companies '{"trader": "AE-TRADER-01", "name": "Creek Diamonds", "address": "Dubai"}'
  run_step_privately AE backup.md "Make a backup"
  run_step AE backup.md "Verify a backup"
  register_trader EC 02

  crash_node AE
  rm -r "$folder"/AE/var/lib/kimberlite "$folder"/AE/etc/kimberlite/{*.*,viewing-keys/*} "$folder"/AE/root/viewing-keys
  run_step_privately AE recover.md "Replace a lost machine" 1
  register_node_offline AE
  start_registered_node AE
  wait_for_output AE "kimberlite show BW-0002602" '^usd +4321\.00'
  as_office AE '/v1/office-notes?about=BW-0002602' | grep "evening flight" || die "the note was not restored"
  as_office AE /v1/office/companies | grep "Creek Diamonds" || die "the company was not restored"
  run_step_privately AE recover.md "Restore the notes" 1
  # The exit status of doctor also depends on the host's clock and disk, so check only its output.
  run_step_privately AE recover.md "Restore the notes" 2 's/^kimberlited doctor.*/& || true/'
  at AE <<<"systemctl stop kimberlited; rm /var/lib/kimberlite/notes.sqlite*; systemctl start kimberlited"
  run_step_privately AE private-data.md "Get the data back"
  run_step_privately AE private-data.md "Accept a loss"
  wait_until_all_vote
  as_office AE /v1/office-notes '{"about": "BW-0002602", "text": "Arrived."}'
}

test_single_node_recovery() {
  local step
  heading "Single nodes are repaired"
  run_step_privately EC backup.md "Make a backup"
  at EC <<<"systemctl stop kimberlited; printf damaged >/var/lib/kimberlite/store/CURRENT"
  wait_for_output EC "timeout 10 runuser -u kimberlite -- kimberlited run --config /etc/kimberlite/kimberlited.toml" \
    STORE_CORRUPT
  for step in 1 2 3 4 5; do run_step_privately EC recover.md "Rebuild the store" "$step"; done
  wait_until_all_vote

  at IN <<<"systemctl stop kimberlited; rm /var/lib/kimberlite/votes-*.journal; systemctl start kimberlited"
  run_step IN recover.md "Fix a journal error"
  replace_node_key IN
}

readonly DISASTER=disaster-recovery.md STATEMENT="1. Make a statement on each surviving node"
readonly REGISTER="2. Register each new node" PROPOSE="3. Propose the recovery" SIGN="4. Check and sign the proposal"

remove_recovery_files() { rm -f "$folder"/??/root/{*.statement,*.registration,proposal*,node.key}; }

test_drill() {
  local dry_run='s/recovery statement --config/recovery statement --dry-run --config/'
  heading "A drill"
  run_step_privately EC $DISASTER "$STATEMENT" 1 "$dry_run"
  wait_ready EC
  run_step_privately BW $DISASTER "$STATEMENT" 1 "$dry_run; /^systemctl start/d"
  run_step AE $DISASTER "$REGISTER"
  send EC.statement EC BW
  send AE.registration AE BW
  run_step_privately BW $DISASTER "$PROPOSE"
  at BW <<<"systemctl start kimberlited"
  run_step BW $DISASTER "$SIGN" 2 's/proposal --as BW/& --dry-run/; s/^ *Signed for BW.*/   Dry run: .../'
  remove_recovery_files
  wait_until_all_vote
}

# recover_network [REGISTRATION]: BW and EC recover the network, and AE starts a new node. REGISTRATION is another
# signed file on BW's machine to include in the proposal.
recover_network() {
  local code
  for code in BW EC; do run_step_privately "$code" $DISASTER "$STATEMENT"; done
  send EC.statement EC BW
  run_step AE $DISASTER "$REGISTER"
  send AE.registration AE BW
  run_step_privately BW $DISASTER "$PROPOSE" 1 "s/EC.statement AE.registration/& ${1:-}/"
  send proposal BW AE IN
  for code in AE BW IN; do
    run_step "$code" $DISASTER "$SIGN" 1
    run_step "$code" $DISASTER "$SIGN" 2
    cp "$folder/$code/root/proposal" "$folder/BW/root/proposal-$code"
  done
  run_step_privately BW $DISASTER "5. Carry out the recovery"
  run_step AE $DISASTER "6. Start the new nodes" 1
}

lose_two_nodes() {
  crash_node AE
  crash_node IN
  rm -r "$folder"/AE/var/lib/kimberlite/* "$folder/AE/etc/kimberlite/node.key"
}

test_disaster_recovery() {
  heading "Two of four nodes are lost"
  lose_two_nodes
  recover_network
  run_step BW $DISASTER "6. Start the new nodes" 2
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
  at EC <<<"systemctl stop kimberlited"
  at BW <<<"systemctl stop kimberlited; cp -a /var/lib/kimberlite /var/lib/old; systemctl start kimberlited"
  wait_ready IN
  register_trader IN 03
  lose_two_nodes
  at BW <<<"systemctl stop kimberlited; rm -r /var/lib/kimberlite; mv /var/lib/old /var/lib/kimberlite"
  run_step BW $DISASTER "$REGISTER" 1 's/\bAE\b/BW/g'
  recover_network BW.registration
  at BW <<<"systemctl stop kimberlited"
  run_step BW $DISASTER "6. Start the new nodes" 1
  run_step BW $DISASTER "6. Start the new nodes" 2

  at IN <<<"systemctl start kimberlited"
  wait_for_output IN "kimberlite status" "this node is halted"
  fingerprint=$(grep -oP 'the recovery \K[0-9a-f]{64}' "$folder/output" | sed -n 1p)
  run_step IN $DISASTER "If the participants keep the other log"
  rm "$folder/IN/etc/kimberlite/node.key"
  start_with_new_node_key IN
  # IN always has the conflict. Its peers have it only if IN showed it to them.
  for code in IN AE BW EC; do
    compgen -G "$folder/$code/var/lib/kimberlite/recovery-conflicts/*" >/dev/null || continue
    run_step_privately "$code" $DISASTER "If the participants keep your log" 1 "s/toml FINGERPRINT/toml $fingerprint/"
    wait_ready "$code"
  done
  wait_until_all_vote
  register_trader IN 03-AGAIN
  remove_recovery_files
}

run_key_runbooks() {
  local closes
  test_viewing_keys
  test_office_and_root_keys
  # The motion's deadline passes during the next tests.
  closes=$(date --utc --date "+30 seconds" +%FT%TZ)
  propose_root_key "$closes"
  test_node_keys
  test_single_node_recovery
  test_restore
  until [[ $(date --utc +%FT%TZ) > $closes ]]; do sleep 0.3; done
  run_step IN lost-keys.md "Both keys" 4
  test_drill
  test_disaster_recovery
  test_conflicting_recovery
}
