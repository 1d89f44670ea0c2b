# shellcheck shell=bash
# The first part of bare-machine, which sources this file. Tests `kimberlited setup` under a real systemd, and leaves a
# members-only network of one node, with TLS at ledger.example.
# shellcheck disable=SC2154 # bare-machine defines $machine and $folder.

readonly BACKUP_TIMERS=(kimberlite-backup.timer kimberlite-backup-quick.timer)

# Prints everything that the setup may change. Leaves out the data of a running node, and what the timers write.
describe_machine() {
  find "$machine"/{root,etc/kimberlite,etc/systemd/system} -printf '%p %U:%G %m %i %C@\n' | sort
  find "$machine"/var/{lib,backups} -maxdepth 1 -name kimberlite -printf '%p %U:%G %m\n'
  inside systemctl show --property Id,ActiveState,UnitFileState,InvocationID kimberlited "${BACKUP_TIMERS[@]}"
}

# require_no_change COMMAND PATTERN: the command must succeed, print the pattern, and neither change nor restart anything.
require_no_change() {
  describe_machine >"$folder/before"
  at BW <<<"$1" >"$folder/output" 2>&1 || die "\`$1\` failed" "$(cat "$folder/output")"
  grep --quiet "$2" "$folder/output" || die "\`$1\` did not print \"$2\"" "$(cat "$folder/output")"
  describe_machine | diff "$folder/before" - || die "\`$1\` changed the machine"
}

# require_access "OWNER MODE" PATH...
require_access() {
  [ "$(inside stat -c '%U %a' "${@:2}" | sort --unique)" = "$1" ] ||
    die "the owner and the mode are not $1" "$(inside stat -c '%U %a %n' "${@:2}")"
}

issue_tls_certificate() {
  new_tls_certificate ledger.example "$machine/root/tls" -CA "$folder/authority.pem" -CAkey "$folder/authority.key" \
    -addext basicConstraints=CA:FALSE
}

heading "Set up a node"
run_step BW found.md "1. Write your offer"
# The upgrade runbook needs a network on rules version 2. ministries uses the shipped template.
cat >"$machine/root/scheme.toml" <<TOML
network_name = "kp.example/2027"
genesis_time = $(date --utc +%F)
log_readers = "members"
development = true
chair = { chair = "BW", term = 2027 }
TOML
run_step BW found.md "3. Build the genesis document" 1 "s/AE.offer .*/BW.offer/"
require_no_change "! kimberlited setup BW" '\bage\b'
at BW <<<"dpkg --install /optional/age_*.deb" >/dev/null
require_no_change "kimberlited setup BW --dry-run" "^to do: start the node"

step_umask=077 run_step BW found.md "5. Start your node"
wait_ready
[ ! -e "$machine/root/keys/BW/node.key" ] || die "the setup left a copy of the node key"
require_access "kimberlite 600" /etc/kimberlite/node.key
require_access "kimberlite 700" /var/lib/kimberlite
require_access "root 644" "$CONFIGURATION" /etc/kimberlite/{genesis.json,backup-recipients.txt}
require_access "root 600" /root/backup-identity.txt
for unit in kimberlited "${BACKUP_TIMERS[@]}"; do
  for state in enabled active; do inside systemctl "is-$state" --quiet "$unit" || die "$unit is not $state"; done
done
run_step BW backup.md "Back up every day"
require_no_change "kimberlited setup BW" "^Nothing needs to change"

heading "Add TLS, and renew the certificate"
new_tls_certificate authority.example "$folder/authority"
# Installing ca-certificates makes the machine trust this authority.
install -D -m 644 "$folder/authority.pem" "$machine/usr/local/share/ca-certificates/authority.crt"
echo "127.0.0.1 localhost bw.example ledger.example $(inside hostname)" >"$machine/etc/hosts"
at BW <<<"DEBIAN_FRONTEND=noninteractive dpkg --install /optional/*.deb; systemctl start nginx" >"$folder/output" 2>&1 ||
  { cat "$folder/output" >&2 && die "the optional packages could not be installed" "see the output of dpkg above"; }
issue_tls_certificate
require_no_change "kimberlited setup BW --dry-run" "^to do: restart the node"
for step in 1 2; do step_umask=077 run_step BW install.md "Use TLS on the node" "$step"; done
require_access "kimberlite 600" /etc/kimberlite/tls.key
! inside curl --silent --fail http://127.0.0.1:7300/livez || die "the node still responds without TLS"
at BW <<<"curl -sS https://ledger.example:7300/v1/certificates" | grep members-only >/dev/null ||
  die "a visitor without a key can read the ledger"
require_no_change "kimberlited setup BW" "^Nothing needs to change"

before=$(main_pid)
issue_tls_certificate
run_step BW install.md "Use TLS on the node" 1
at BW <<<"openssl s_client -connect ledger.example:7300 </dev/null 2>/dev/null | openssl x509 | cmp - tls.pem" ||
  die "the node does not use the renewed certificate"
[ "$(main_pid)" = "$before" ] || die "renewing the certificate restarted the node"
