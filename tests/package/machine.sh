# shellcheck shell=bash
# Creates a minimal Debian 12 root file system with the package installed. Source this file after common.sh.

# make_machine FOLDER FILE.deb
make_machine() {
  local sources
  # Use the host's apt sources.
  mapfile -t sources < <(find /etc/apt/sources.list /etc/apt/sources.list.d -type f -size +0 2>/dev/null)
  mmdebstrap --quiet --variant=minbase --include=systemd-sysv \
    --customize-hook="cp '$2' \"\$1/kimberlite.deb\"" \
    --customize-hook="chroot \"\$1\" apt-get install --yes --quiet --quiet --no-install-recommends /kimberlite.deb" \
    bookworm "$1" "${sources[@]}" >"$KIMBERLITE_ROOT/build/bare-machine.log" 2>&1 ||
    { tail -n 20 "$KIMBERLITE_ROOT/build/bare-machine.log" >&2 && die "the package was not installed" "apt's words are above"; }
}
