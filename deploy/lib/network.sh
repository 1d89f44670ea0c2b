# Starts, monitors and stops the daemons of a network on this machine. Source this file after common.sh.
#
# DIR is a folder that `kimberlite network create --out DIR` created. These functions write kimberlited.log and
# kimberlited.pid next to each nodes/NODE/kimberlited.toml. Before they signal a process, they check in /proc that the
# recorded PID still belongs to that node's daemon. Functions that loops call use only the shell's built-in commands,
# because starting a program for each poll would take the CPU from the nodes.

KIMBERLITED="${KIMBERLITED:-$KIMBERLITE_ROOT/build/release/node/kimberlited}"
KIMBERLITE_CLI="${KIMBERLITE_CLI:-$KIMBERLITE_ROOT/build/release/cli/kimberlite}"

readonly KIMBERLITE_STOP_SECONDS=15

# node_names DIR: prints the names of the network's nodes, sorted by peer port.
node_names() {
  local file peer folder
  for file in "$1"/nodes/*/kimberlited.toml; do
    [ -f "$file" ] || continue
    peer=$(setting "$file" peer) folder=${file%/*}
    printf '%s %s\n' "${peer##*:}" "${folder##*/}"
  done | sort -n | cut -d' ' -f2
}

# setting FILE KEY: prints the string value of KEY, which must be unique in the node's configuration FILE.
setting() {
  local line pattern="^$2 *= *\"(.*)\"\$"
  while IFS= read -r line || [ -n "$line" ]; do
    [[ $line == "$2"* && $line =~ $pattern ]] || continue
    printf '%s\n' "${BASH_REMATCH[1]}"
    break
  done <"$1"
}
node_http() { setting "$1/nodes/$2/kimberlited.toml" http; }
node_grpc() { setting "$1/nodes/$2/kimberlited.toml" grpc; }

# node_pid DIR NODE: prints the PID of the node's daemon. Fails if the daemon is not running.
node_pid() {
  local folder="$1/nodes/$2" pid words
  { read -r pid <"$folder/kimberlited.pid" && mapfile -d '' words <"/proc/${pid:-0}/cmdline"; } 2>/dev/null || return 1
  [[ ${words[0]:-} != setsid && ${words[*]} == *"$folder/kimberlited.toml"* ]] || return 1
  printf '%s' "$pid"
}

# start_node DIR NODE: starts the node's daemon, unless it is running. Returns once node_pid finds it, or it has exited.
start_node() {
  local dir=$1 node=$2 folder="$1/nodes/$2" pid
  node_pid "$dir" "$node" >/dev/null && return 0
  # Run the daemon in its own session, so that Ctrl-C reaches only this script, which then stops the daemons cleanly.
  setsid "$KIMBERLITED" run --config "$folder/kimberlited.toml" >>"$folder/kimberlited.log" 2>&1 </dev/null &
  pid=$!
  printf '%s\n' "$pid" >"$folder/kimberlited.pid"
  disown
  while ! node_pid "$dir" "$node" >/dev/null && kill -0 "$pid" 2>/dev/null; do sleep 0.01; done
}

# signal_node DIR NODE SIGNAL: signals the node's daemon. Fails if the daemon is not running.
signal_node() {
  local pid
  pid=$(node_pid "$1" "$2") || return 1
  kill -s "$3" "$pid"
}

http_get() { curl --silent --fail --max-time 5 --noproxy '*' "http://$1"; }

# node_ready DIR NODE: succeeds if the node's /readyz reports that it is making progress.
node_ready() {
  local address status
  address=$(node_http "$1" "$2")
  (
    exec 3<>"/dev/tcp/${address%:*}/${address##*:}" &&
      printf 'GET /readyz HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n' "$address" >&3 &&
      read -r -t 5 _ status _ <&3 && [ "$status" = 200 ]
  ) 2>/dev/null
}

# wait_ready DIR NODE SECONDS: waits until the node is ready. If the daemon exits or the wait times out, prints the end
# of the node's log and exits the script.
wait_ready() {
  local dir=$1 node=$2 until
  until=$((SECONDS + $3))
  while ! node_ready "$dir" "$node"; do
    if ! node_pid "$dir" "$node" >/dev/null; then
      show_log "$dir" "$node"
      die "node $node exited before it became ready" "see the end of its log above"
    fi
    if [ "$SECONDS" -gt "$until" ]; then
      show_log "$dir" "$node"
      die "node $node was not ready within $3 s" \
        "/readyz reports: $(curl --silent --max-time 5 --noproxy '*' "http://$(node_http "$dir" "$node")/readyz" || printf 'no response')"
    fi
    sleep 0.1
  done
}

show_log() {
  printf -- '-- last lines of %s\n' "$1/nodes/$2/kimberlited.log" >&2
  tail -n 15 "$1/nodes/$2/kimberlited.log" >&2 || true # The log may not exist yet.
}

show_logs() {
  local node
  for node in $(node_names "$1"); do show_log "$1" "$node"; done
}

# check_addresses DIR NODE: exits with an error if another program listens on one of the node's addresses, because the
# readiness check would mistake that program for the node.
check_addresses() {
  local dir=$1 node=$2 file="$1/nodes/$2/kimberlited.toml" key address
  node_pid "$dir" "$node" >/dev/null && return 0
  for key in peer grpc http; do
    address=$(setting "$file" "$key")
    ! port_taken "$address" ||
      die "node $node cannot start: another program answers at $address" "stop that program, or change the address in $file"
  done
}

start_network() {
  local dir=$1 node names
  names=$(node_names "$dir")
  for node in $names; do check_addresses "$dir" "$node"; done
  for node in $names; do start_node "$dir" "$node"; done
  for node in $names; do wait_ready "$dir" "$node" 60; done
}

# stop_network DIR: sends SIGTERM to all daemons, and SIGKILL to any that still run after KIMBERLITE_STOP_SECONDS.
# Prints the names of the nodes that were running.
stop_network() {
  local dir=$1 node until stopped=""
  for node in $(node_names "$dir"); do
    signal_node "$dir" "$node" TERM 2>/dev/null && stopped="$stopped $node"
  done
  until=$((SECONDS + KIMBERLITE_STOP_SECONDS))
  for node in $stopped; do
    while node_pid "$dir" "$node" >/dev/null && [ "$SECONDS" -le "$until" ]; do sleep 0.1; done
    if signal_node "$dir" "$node" KILL 2>/dev/null; then
      warn "node $node did not stop within $KIMBERLITE_STOP_SECONDS s and was killed; see $dir/nodes/$node/kimberlited.log"
    fi
    rm -f "$dir/nodes/$node/kimberlited.pid"
  done
  printf '%s' "${stopped# }"
}

network_runs() {
  local node
  for node in $(node_names "$1"); do node_pid "$1" "$node" >/dev/null && return 0; done
  return 1
}

# port_taken HOST:PORT: succeeds if a program accepts TCP connections at that address.
port_taken() { (exec 3<>"/dev/tcp/${1%:*}/${1##*:}") 2>/dev/null; }

# print_network DIR: prints one line per node with its addresses and its state, and the reason if it is not ready.
print_network() {
  local dir=$1 node state
  printf '  %-5s %-22s %-22s %s\n' node gRPC HTTP state
  for node in $(node_names "$dir"); do
    if ! node_pid "$dir" "$node" >/dev/null; then
      state="stopped"
    elif node_ready "$dir" "$node"; then
      state="ready, process $(node_pid "$dir" "$node")"
    else
      state="not ready, process $(node_pid "$dir" "$node"): $(curl --silent --max-time 5 --noproxy '*' "http://$(node_http "$dir" "$node")/readyz" || printf 'no response')"
    fi
    printf '  %-5s %-22s %-22s %s\n' "$node" "$(node_grpc "$dir" "$node")" "http://$(node_http "$dir" "$node")" "$state"
  done
}
