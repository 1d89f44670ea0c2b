# shellcheck shell=bash
# The start of a shell test with a local network. It takes the build folder from $1, puts both programs on the PATH, and
# enters a temporary folder. On exit it stops the network in $net, and the processes in $children.
source "$(dirname "${BASH_SOURCE[0]}")/../../../deploy/lib/common.sh"
build=$(realpath "$1")
KIMBERLITED="$build/node/kimberlited"
source "$KIMBERLITE_ROOT/deploy/lib/network.sh"
source "$KIMBERLITE_ROOT/tests/cluster/expect.sh"
source "$KIMBERLITE_ROOT/tests/cluster/ports.sh"

reserve_ports "$build"
folder=$(mktemp -d)
net=$folder/net
children=()
export PATH="$build/cli:$build/node:/usr/bin:$PATH" KIMBERLITE_HOME=$net
trap 'kill "${children[@]}" 2>/dev/null || true; stop_network "$net" >/dev/null || true; rm -rf "$folder"' EXIT
cd "$folder" || exit

readonly WAIT_SECONDS_MAX=90

# create_network OPTION...: creates a network in $net, without starting it.
create_network() { kimberlite network create --out "$net" --base-port "$BASE_PORT" "$@" >/dev/null; }

# start_one_node: creates and starts a network in which only BW runs a node.
start_one_node() {
  create_network --template "$KIMBERLITE_ROOT/tests/cluster/operations/one-node.toml"
  start_network "$net"
}

# eventually PATTERN COMMAND...: repeats the command until a line of its output matches, whatever its exit status.
eventually() {
  local pattern=$1 deadline=$(($(now_s) + WAIT_SECONDS_MAX))
  shift
  last_command=$*
  until { output=$("$@" 2>&1 </dev/null) || true; } && grep -qE -- "$pattern" <<<"$output"; do
    [ "$(now_s)" -le "$deadline" ] || die "no line matches '$pattern': $last_command" "$output"
    sleep 0.2
  done
}

# stop_node NODE [SIGNAL]
stop_node() {
  signal_node "$net" "$1" "${2:-TERM}"
  while node_pid "$net" "$1" >/dev/null; do sleep 0.05; done
}

# issue NUMBER [OPTION...]: BW issues a certificate for 8 carats, worth US$ 1,200.
issue() {
  kimberlite issue "$(printf 'BW-%07d' "$1")" --importer IN --basis production --origin BW --carats 8.00 --usd 1200.00 \
    --parcels 1 --hs 710231:8.00:1200.00 --exporter-trader BW-TRADER-01 --importer-trader IN-TRADER-01 "${@:2}"
}

# issue_many FIRST LAST: BW issues the certificates with these numbers, each in its own envelope.
issue_many() {
  local number
  for ((number = $1; number <= $2; number++)); do
    printf '{"action":"cert.issue","actor":"BW","number":"BW-%07d","importer":"IN","basis":"production","origin":"BW",' "$number"
    printf '"carats":"1.00","usd":"100.00","parcels":1,"hs":[{"hs":"710231","carats":"1.00","usd":"100.00"}],'
    printf '"exporter_trader":"BW-TRADER-01","importer_trader":"IN-TRADER-01"}\n'
  done >"issues-$1.ndjson"
  kimberlite import "issues-$1.ndjson" >"issues-$1.log" 2>&1 || die "the import failed" "$(tail "issues-$1.log")"
}

# attach FILE...: BW's trader applies for a certificate with these files.
# attached: prints the lines of sha256sum(1) for the files of all applications, as an officer of BW downloads them.
attach() { attached_files trader-BW-TRADER-01 "$@"; }
attached() { attached_files body-BW-AUTHORITY; }
attached_files() {
  /usr/bin/python3 -B "$KIMBERLITE_ROOT/tests/cluster/operations/attached_files.py" "http://$(node_http "$net" BW)" \
    "$net/keys/BW/$1.key" "${@:2}"
}

# as_office NODE PATH [JSON]: sends a request to a node with the key of that node's own office, and prints the response.
as_office() {
  "$KIMBERLITE_ROOT/tests/cluster/operations/office_request.py" "http://$(node_http "$net" "$1")" \
    "$net/keys/$1/body-$1-AUTHORITY.key" "${@:2}"
}
