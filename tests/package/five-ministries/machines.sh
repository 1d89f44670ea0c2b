# shellcheck shell=bash
# Creates the ministries' machines, and acts on them. They share one clock, which the test can move forward.
# shellcheck disable=SC2154 # ministries sources this file, and defines $folder.

readonly FOUNDERS=(AE BW IN NA) ALL=(AE BW IN NA ZA)
readonly MACHINES=("${ALL[@]}" SPARE)
readonly DAY_SECONDS=86400
# Namibia plays the European Union's part in the runbooks, so that the Union's certificates arrive on paper.
# shellcheck disable=SC2034 # run_step reads it.
page_edits='s/\bEC\b/NA/g; s/ledger\.example/bw.example/g'

# issue_tls_certificate CODE: puts a certificate from the governments' private authority into the home folder.
issue_tls_certificate() {
  local home="$folder/$1/root"
  new_tls_certificate "${1,,}.example" "$home/tls" -CA "$folder/tls-ca.pem" -CAkey "$folder/tls-ca.key" \
    -addext basicConstraints=CA:FALSE
  cp "$folder/tls-ca.pem" "$home/"
}

create_machines() {
  local code shared number=0
  # apt would have installed this recommended package.
  chroot "$folder/bare" sh -c 'dpkg --install /optional/age_*.deb' >/dev/null
  cp "$KIMBERLITE_ROOT/tests/package/five-ministries/systemctl" "$folder/bare/usr/local/bin/"
  install -m 644 "$SHIFTED_CLOCK" "$folder/bare/usr/local/lib/shifted_clock.so"
  truncate --size 8 "$folder/bare/etc/clock-offset"
  # The machines start at the beginning of the next day, so that midnight never passes during a step.
  advance_clock $((DAY_SECONDS - $(date +%s) % DAY_SECONDS))
  echo "127.0.0.1 localhost" >"$folder/bare/etc/hosts"
  new_tls_certificate authority.example "$folder/tls-ca"
  # These mounts exist only in the test's namespace.
  mount --bind "$folder/bare/etc/hosts" /etc/hosts
  mount -t tmpfs tmpfs /run
  ip link add name ministries type bridge
  ip link set ministries up
  for code in "${MACHINES[@]}"; do
    number=$((number + 1))
    # The machines share their files through hard links. Only the host names and the clock are modified in place.
    cp -al "$folder/bare" "$folder/$code"
    echo "10.43.0.$number ${code,,}.example" >>"$folder/bare/etc/hosts"
    ip netns add "$code"
    ip link add "to-$code" type veth peer name eth0 netns "$code"
    ip link set "to-$code" master ministries up
    ip -n "$code" address add "10.43.0.$number/24" dev eth0
    ip -n "$code" link set eth0 up
    ip -n "$code" link set lo up
    mount -t proc proc "$folder/$code/proc"
    # Without /sys, the C library fails to count processors, and gRPC misreads that as a connection error.
    for shared in dev sys; do mount --rbind "/$shared" "$folder/$code/$shared"; done
    issue_tls_certificate "$code"
  done
}

# advance_clock SECONDS
advance_clock() {
  python3 -c '
import mmap, sys
with open(sys.argv[1], "r+b") as file:
    memoryview(mmap.mmap(file.fileno(), 8)).cast("q")[0] += int(sys.argv[2]) * 1000' \
    "$folder/bare/etc/clock-offset" "$1"
}

# A motion stays open for ten days and an hour.
# shellcheck disable=SC2034
readonly MOTION_DAYS=11
# skip_days DAYS: moves the clock of all machines, so that the network can keep its real waiting periods. The nodes
# are stopped meanwhile, because a running node takes such a jump for a fault of its own clock.
skip_days() {
  local code running=()
  for code in "${MACHINES[@]}"; do [ ! -f "$folder/$code/run/kimberlited.pid" ] || running+=("$code"); done
  for code in "${running[@]}"; do at "$code" <<<"systemctl stop kimberlited"; done
  advance_clock $(($1 * DAY_SECONDS))
  for code in "${running[@]}"; do at "$code" <<<"systemctl --no-block start kimberlited"; done
  for code in "${running[@]}"; do
    wait_ready "$code"
    # Clients refuse proofs from an old block.
    wait_for_output "$code" "kimberlite status --json" "\"block_time\":\"$(machine_date 0)"
  done
}
# with_machine_clock COMMAND...: runs one of the host's programs.
with_machine_clock() { LD_PRELOAD=$SHIFTED_CLOCK KIMBERLITE_CLOCK_FILE=$folder/bare/etc/clock-offset "$@"; }
# machine_date [DAYS]: prints the machines' date, or the date that many days later.
machine_date() { with_machine_clock date --utc --date "${1:-0} days" +%F; }

# at CODE: runs the commands on standard input in /root of that ministry's machine.
at() {
  ip netns exec "$1" chroot "$folder/$1" /usr/bin/env -i HOME=/root PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
    LD_PRELOAD=/usr/local/lib/shifted_clock.so KIMBERLITE_CLOCK_FILE=/etc/clock-offset \
    LANG=C.UTF-8 bash -euc "cd /root; $(cat)"
}
# run_step_privately ARGUMENT...: like run_step, but with a umask that hides root's new files from the service. Fails if
# the step leaves a file that root owns in the data folder.
run_step_privately() {
  step_umask=077 run_step "$@"
  [ -z "$(find "$folder/$1/var/lib/kimberlite" -uid 0)" ] || die "the data folder of $1 contains files that root owns"
}
# send FILE FROM TO...: copies a file from one ministry's machine to the others.
send() {
  local to
  for to in "${@:3}"; do [ "$to" = "$2" ] || cp "$folder/$2/root/$1" "$folder/$to/root/$1"; done
}
# wait_ready CODE: waits until `kimberlite status` reports that the network can finalize events.
wait_ready() {
  local until=$(($(now_s) + 60))
  until at "$1" <<<"kimberlite status" >"$folder/status" 2>&1; do
    [ "$(now_s)" -le "$until" ] || { cat "$folder/status" "$folder/$1/var/log/kimberlited" >&2 && die "the node of $1 did not become ready"; }
    sleep 0.3
  done
}
# register_trader CODE NUMBER: registers a trader's key, which shows that the network finalizes events.
register_trader() {
  local key="keys/$1/trader-$1-TRADER-$2.key"
  at "$1" <<<"kimberlite keys new $key >/dev/null; kimberlite key register $key --as $1 --kind trader --holder $1-TRADER-$2"
}

# wait_for_output CODE COMMAND PATTERN: repeats the command until its output, which is left in $folder/output, matches.
wait_for_output() {
  local deadline=$(($(now_s) + RETRY_SECONDS_MAX))
  until { at "$1" <<<"$2" >"$folder/output" 2>&1 || true; } && grep -qE "$3" "$folder/output"; do
    [ "$(now_s)" -le "$deadline" ] || die "\`$2\` did not print \"$3\" at $1" "$(cat "$folder/output")"
    sleep 0.3
  done
}

height_at() {
  at "$1" <<<"kimberlite status --json" | python3 -c 'import json, sys; print(json.load(sys.stdin)[0]["final_height"])'
}
has_height() { [ "$(height_at "$1")" -ge "$2" ]; }

# catch_up_with FROM TO...: waits until the other nodes have the first one's newest block. A block is final before the
# slowest node has it, and the next ministry acts through its own node.
catch_up_with() {
  local code height deadline=$(($(now_s) + RETRY_SECONDS_MAX))
  height=$(height_at "$1")
  for code in "${@:2}"; do
    until has_height "$code" "$height"; do
      [ "$(now_s)" -le "$deadline" ] || die "the node of $code did not reach the height $height of $1"
      sleep 0.3
    done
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

# erase_node CODE: leaves only the package and the home folder on a machine whose node is not running.
erase_node() {
  rm -rf "$folder/$1"/{var/{lib,backups}/kimberlite,etc/kimberlite/{*.*,data-ids,viewing-keys/*},{run,var/log}/kimberlite*}
}

# as_office CODE PATH [JSON]: sends a request to that ministry's node with its office's key, as the web console does. Set
# $machine if the node is not on the ministry's own machine.
as_office() {
  local host=${machine:-$1}
  SSL_CERT_FILE=$folder/tls-ca.pem with_machine_clock ip netns exec "$host" \
    "$KIMBERLITE_ROOT/tests/cluster/operations/office_request.py" "https://${host,,}.example:7300" \
    "$folder/$1/root/keys/$1/body-$1-AUTHORITY.key" "${@:2}"
}
