# shellcheck shell=bash
# Port allocation for the shell tests. Sourced after deploy/lib/common.sh.

# reserve_ports BUILD: sets BASE_PORT to the first port of a range (tests/world/ports.h) that no other test uses until
# this shell exits.
reserve_ports() {
  read -r BASE_PORT < <(exec "$1/tests/cluster/reserve_ports") ||
    die "could not reserve ports" "build the target reserve_ports in $1"
  # shellcheck disable=SC2034 # The caller reads it.
  readonly BASE_PORT
}
