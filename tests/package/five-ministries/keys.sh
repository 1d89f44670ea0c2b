# shellcheck shell=bash
# Runs keys.md, viewing-keys.md and lost-keys.md on the four founders' machines.
# shellcheck disable=SC2154 # ministries sources this file, and defines $folder.

# A sed script that supplies the passphrase that a reader would type.
readonly WITH_PASSPHRASE='s/^ *kimberlite /&--passphrase-file passphrase /'

# Prints the public key that the last step created.
created_key() { grep -m 1 -oP '^public key +\K[0-9a-f]{64}' "$folder/output"; }
# Prints the proof of possession that the last step created.
created_proof() { grep -m 1 -oE '[0-9a-f]{128}' "$folder/output"; }
# public_key CODE FILE
public_key() { at "$1" <<<"kimberlite keys show $2" | grep -oE '[0-9a-f]{64}' | sed -n 1p; }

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

install_viewing_keys() { run_step_privately "$1" viewing-keys.md "Install the keys on a node"; }

test_viewing_keys() {
  local page=viewing-keys.md step
  local without_home_keys="mkdir -p none; kimberlite show BW-0002601 --viewing-keys none"
  heading "Botswana rotates, loses and erases viewing keys"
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
    run_step BW lost-keys.md "Root key" 3 \
      "$WITH_PASSPHRASE; s/TIME/$(with_machine_clock date --utc --date '+1 second' +%FT%TZ)/"
  done
  wait_for_output BW "kimberlite show key/$key" '^ *revoked'
  at BW <<<"kimberlite --passphrase-file passphrase keys unprotect keys/BW/root.key; rm keys/BW/replaced-*.key"
}

test_assigned_root_key() {
  local new proof old code
  heading "The participants assign a new root key"
  at AE <<<"umask 077; echo 'seven quiet rivers at dawn' >passphrase"
  run_step AE lost-keys.md "Both keys" 1 "$WITH_PASSPHRASE"
  new=$(created_key)
  proof=$(created_proof)
  old=$(public_key AE keys/AE/root.key)
  run_step NA lost-keys.md "Both keys" 2 \
    "s/assign NA/assign AE/; s/OLD_PUBLIC_KEY/$old/; s/NEW_PUBLIC_KEY/$new/; s/PROOF/$proof/"
  for code in BW NA IN; do run_step "$code" lost-keys.md "Both keys" 3 "s/--as IN/--as $code/"; done
  skip_days "$MOTION_DAYS"
  run_step IN lost-keys.md "Both keys" 4
}

test_node_keys() {
  local step
  heading "Node keys are replaced"
  replace_node_key BW
  register_trader NA 01

  # NA keeps its original key throughout. Without such a peer, each new node needs ten seconds to find the current keys.
  run_step BW keys.md "Replace the node key manually" 1
  register_node_offline BW
  for step in 2 3 4; do run_step BW keys.md "Replace the node key manually" "$step"; done
  wait_until_all_vote
}
