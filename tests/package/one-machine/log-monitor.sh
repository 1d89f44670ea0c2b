# shellcheck shell=bash
# The last part of bare-machine, which sources this file. The machine becomes an observer's: it loses its node's files,
# and follows the runbook of the log monitor. A test network behind nginx stands in for the governments' nodes.
# shellcheck disable=SC2154 # bare-machine defines $machine and $folder.

readonly MONITOR_FOLDER=/var/lib/kimberlite-monitor
monitor_property() { inside systemctl show --property "$1" --value kimberlite-monitor; }
monitor_metric() { sed -n "s/^kimberlite_monitor_$1 //p" "$machine$MONITOR_FOLDER/kimberlite-monitor.prom"; }
metric_exceeds() { [ "$(monitor_metric "$1")" -gt "$2" ]; }
monitor_replaced() { [[ $(monitor_property MainPID) != @(0|"$1") ]]; }
monitor_waits_for_restart() { [ "$(monitor_property SubState)" = auto-restart ]; }
# require_of_monitor MESSAGE COMMAND...: waits until the command succeeds.
require_of_monitor() {
  until_true "$READY_SECONDS_MAX" "${@:2}" || die "$1" "$(inside journalctl --no-pager --unit kimberlite-monitor)"
}
require_growth() { require_of_monitor "the monitor's $1 does not grow" metric_exceeds "$1" "$(monitor_metric "$1")"; }

heading "Run the log monitor without a node"
{
  printf 'log_readers = "members"\nheartbeat_ms = 500\n'
  grep --invert-match ^log_readers "$KIMBERLITE_ROOT/tests/cluster/operations/one-node.toml"
  printf '[[observers]]\ncode = "WDC"\nname = "World Diamond Council"\nkind = "industry"\n'
} >"$machine/srv/template.toml"
at BW >/dev/null <<'SH'
systemctl stop 'kimberlite-*.timer'
rm -r /etc/kimberlite /var/lib/kimberlite
dpkg --install kimberlite_PREVIOUS_ARCH.deb
kimberlite network create --template /srv/template.toml --confidential --base-port 7100 --out /srv/remote
printf '\n[access]\nreaders = []\n' >>/srv/remote/nodes/BW/kimberlited.toml
cp /srv/remote/keys/WDC/observer.key .
systemctl start kimberlite-monitor
SH
[ "$(monitor_property ActiveState)" = inactive ] || die "the monitor started before it was configured"
fingerprint=$(inside kimberlite network check /srv/remote/genesis.json | sed -n 's/^fingerprint  *//p')

step_umask=077 run_step BW log-monitor.md "Start the service" 1 \
  "s/185b .* c066/$fingerprint/; s|NODES=.*|NODES=\"https://ledger.example http://localhost:7300\"|
   s/OPTIONS=.*/OPTIONS=\"--json --interval 0.5\"/"
require_of_monitor "systemd does not retry a monitor whose nodes are all offline" monitor_waits_for_restart
inside systemd-run --quiet --unit remote-node kimberlited run --config /srv/remote/nodes/BW/kimberlited.toml
for address in 'https:..ledger.example' 'http:..localhost:7300'; do
  require_of_monitor "the monitor does not reach $address" metric_exceeds "source_up{source=\"$address\"}" 0
done
run_step BW log-monitor.md "Start the service" 2
require_growth log_size
[ "$(monitor_metric auditing)" = 0 ] || die "the monitor claims to audit a members-only log without a key"
[ "$(inside stat -c %U "/proc/$(monitor_property MainPID)")" = kimberlite-monitor ] || die "the monitor runs as another user"
# The threshold is in tenths of systemd's exposure level.
inside systemd-analyze security --no-pager --threshold=20 kimberlite-monitor | tail -n 1

heading "Give the log monitor a key, and export its metrics"
for step in 1 2; do step_umask=077 run_step BW log-monitor.md "Add a key" "$step"; done
require_growth audited_size
inside systemctl start prometheus-node-exporter
run_step BW log-monitor.md "Set up alerts"
for private in "$MONITOR_FOLDER/state" /etc/kimberlite-monitor; do
  inside runuser -u prometheus -- test -d "$private" -a ! -x "$private" || die "other users can enter $private"
done

heading "Kill, upgrade and remove the log monitor"
for interruption in "systemctl kill --signal=KILL kimberlite-monitor" "dpkg --install kimberlite_VERSION_ARCH.deb"; do
  before=$(monitor_property MainPID)
  at BW <<<"$interruption" >/dev/null
  require_of_monitor "the monitor was not restarted after: $interruption" monitor_replaced "$before"
  require_growth audited_size
done
inside dpkg --purge kimberlite >/dev/null
[ "$(monitor_property ActiveState)" = inactive ] || die "removing the package did not stop the monitor cleanly"
[ -s "$machine$MONITOR_FOLDER/state/log/checkpoint" ] || die "removing the package deleted the monitor's memory"
inside journalctl --no-pager --output cat --unit kimberlite-monitor >"$folder/output"
grep --quiet '"mode":"auditing"' "$folder/output" || die "the journal lacks the monitor's output" "$(cat "$folder/output")"
! grep --extended-regexp '"event":"alert"|status=31/SYS' "$folder/output" ||
  die "the monitor raised a false alarm, or its sandbox ended it"
