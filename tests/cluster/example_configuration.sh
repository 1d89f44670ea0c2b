# shellcheck shell=bash
# Adapts the packaged example configuration for the shell tests. Sourced after deploy/lib/common.sh.

# example_configuration CODE PEER_PORT GRPC_PORT HTTP_PORT: prints the example for a participant that listens on the
# loopback address and keeps its data beside the file. The lines are selected by their keys, because a reserved port
# such as 27300 can contain the digits of a default port.
example_configuration() {
  sed -e "s/^participant = .*/participant = \"$1\"/" -e 's/^data_dir = .*/data_dir = "data"/' \
    -e "s/^peer = .*/peer = \"127.0.0.1:$2\"/" -e "s/^grpc = .*/grpc = \"127.0.0.1:$3\"/" \
    -e "s/^http = .*/http = \"127.0.0.1:$4\"/" "$KIMBERLITE_ROOT/deploy/package/kimberlited.toml"
}
