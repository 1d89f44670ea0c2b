# shellcheck shell=bash
# Restores, replaces and moves nodes with setup.md.
# shellcheck disable=SC2154 # ministries sources this file, and defines $folder.

# register_as_printed CODE HOST: runs the command that the last setup printed, and sends it to BW's node.
register_as_printed() {
  local command
  command=$(sed -n '/^ *kimberlite node register/{s/OTHER_NODE/bw.example/; s/--tls system/--tls tls-ca.pem/; p}' "$folder/output")
  at "$1" <<<"${command/HOST:PORT/$2:7100}"
}

# Loses AE's machine. Its nightly backup, the identity file and its signing keys survive, but no viewing key or TLS key.
test_restore() {
  heading "A machine is lost, and is restored from its backup"
  register_trader AE 01
  at BW <<<"kimberlite issue BW-0002602 --importer AE --basis production --origin BW --carats 3.00 --usd 4321.00 \
    --parcels 1 --hs 710231:3.00:4321.00 --exporter-trader BW-TRADER-01 --importer-trader AE-TRADER-01"
  as_office AE /v1/office-notes '{"about": "BW-0002602", "text": "Expected on the evening flight."}'
  as_office AE /v1/office/companies '{"trader": "AE-TRADER-01", "name": "Creek Diamonds", "address": "Dubai"}'
  run_step_privately AE backup.md "Make a backup"
  run_step AE backup.md "Verify a backup"
  at AE <<<"rm -r /var/backups/kimberlite/*; systemctl start kimberlite-backup.service; cp -r /var/backups/kimberlite/*Z nightly"
  register_trader NA 02

  crash_node AE
  erase_node AE
  rm -r "$folder"/AE/root/{viewing-keys,tls.pem,tls.key,client.toml,genesis.json}
  run_step_privately AE setup.md "From a backup" 1 's/--restore backup/--restore nightly --identity backup-identity.txt/'
  register_node_offline AE
  run_step AE setup.md "4. Check the node"
  wait_for_output AE "kimberlite show BW-0002602" '^usd +4321\.00'
  as_office AE '/v1/office-notes?about=BW-0002602' | grep "evening flight" || die "the note was not restored"
  as_office AE /v1/office/companies | grep "Creek Diamonds" || die "the company was not restored"
  run_step_privately AE recover.md "Restore the notes" 1
  # The exit status of doctor also depends on the host's clock and disk, so check only its output.
  run_step_privately AE recover.md "Restore the notes" 2 's/^kimberlited doctor.*/& || true/'
  at AE <<<"systemctl stop kimberlited; rm /var/lib/kimberlite/notes.sqlite*; systemctl start kimberlited"
  run_step_privately AE recover.md "Repair a node" 1 's/^MEND .*/MEND  notes .../'
  run_step_privately AE recover.md "Accept a loss"
  wait_until_all_vote
  as_office AE /v1/office-notes '{"about": "BW-0002602", "text": "Arrived."}'
}

# A sed script for the steps that ZA follows on the spare machine.
readonly AS_ZA='s/\bSPARE\b/ZA/g'

start_from_snapshot() {
  heading "The fifth ministry starts a new node on the spare machine, from a snapshot"
  # By default, the first snapshot is taken at block 10,000.
  at NA <<'SH'
printf '\n[sync]\nsnapshot_every_blocks = 1\n' >>/etc/kimberlite/kimberlited.toml
systemctl restart kimberlited
SH
  wait_ready NA
  register_trader NA 08
  wait_for_output NA "cat /var/log/kimberlited" snapshot_taken
  send genesis.json ZA SPARE
  cp -r "$folder/ZA/root/viewing-keys" "$folder/SPARE/root/"
  run_step_privately SPARE setup.md "Without a backup" 1 "$AS_ZA"
  register_as_printed ZA spare.example
  run_step SPARE setup.md "4. Check the node" 1 "$AS_ZA"
  grep --quiet snapshot_sync_done "$folder/SPARE/var/log/kimberlited" || die "the new node did not use a snapshot"
  wait_for_output ZA "kimberlite status" KEY_REVOKED
  at ZA <<<"systemctl stop kimberlited"
  register_trader NA 09
}

move_node() {
  heading "The fifth ministry moves that node back to its erased first machine"
  machine=SPARE as_office ZA /v1/office-notes '{"about": "BW-0002602", "text": "Written before the move."}'
  machine=SPARE as_office ZA /v1/office/companies '{"trader": "ZA-TRADER-01", "name": "Cape Rough", "address": "Kimberley"}'
  erase_node ZA
  run_step_privately SPARE setup.md "Move to a new machine"
  cp -r "$folder/SPARE/root/backup" "$folder/ZA/root/"
  run_step_privately ZA setup.md "From a backup" 1 's|--restore backup|& --public-address https://za.example:7300|'
  register_as_printed ZA za.example
  run_step ZA setup.md "4. Check the node"
  wait_for_output ZA "kimberlited doctor --config /etc/kimberlite/kimberlited.toml" '^ok +address .*za.example:7100'
  as_office ZA '/v1/office-notes?about=BW-0002602' | grep "before the move" || die "the note did not move"
  as_office ZA /v1/office/companies | grep "Cape Rough" || die "the company did not move"
  as_office ZA /v1/office-notes '{"about": "BW-0002602", "text": "Written after the move."}'
  register_trader ZA 02
}
