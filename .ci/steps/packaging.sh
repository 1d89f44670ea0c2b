# shellcheck shell=bash
# The steps that install dependencies, and that build and check the files of a release.

step_packages() { deploy/install-packages --ci; }

prepare_package() { KIMBERLITE_SKIP_PACKAGES=1 deploy/package/build && build release shifted_clock; }

# Builds the Debian package, installs it on a bare machine, and follows the manual with it.
step_package() {
  lintian --fail-on error,warning build/package/*.deb
  # Each test gets a copy of one machine. Building the package has emptied this folder.
  local -x KIMBERLITE_MACHINE_CACHE=${KIMBERLITE_MACHINE_CACHE:-$PWD/build/package/machine}
  [ -d "$KIMBERLITE_MACHINE_CACHE/optional" ] ||
    (source tests/package/machine.sh && bootstrap_machine "$KIMBERLITE_MACHINE_CACHE" "$PWD"/build/package/*.deb)
  # The tests have private networks and mostly wait, so they run side by side.
  tests/package/bare-machine build/package/*.deb >build/package/bare-machine.txt 2>&1 &
  local bare_machine=$! status=0
  tests/package/ministries build/package/*.deb || status=$?
  wait "$bare_machine" || status=$?
  cat build/package/bare-machine.txt
  [ "$status" -eq 0 ] || die "a test of the package failed" "see the output of both tests above"
  rm -rf build/package/machine
}

# Builds a release, signs it with a throwaway key, and tests its files as a ministry would use them.
step_artifacts() {
  deploy/install-packages --release
  mkdir -p build/test-key
  minisign -G -W -f -s build/test-key/minisign.key -p build/test-key/minisign.pub >/dev/null
  deploy/release/build build/test-key/minisign.key
  tests/package/artifacts build/artifacts build/test-key/minisign.pub
}

# Builds the same commit in a second folder, with another umask, time zone and locale, and without the compiler cache.
step_reproducible() {
  local copy=$PWD/build/second-checkout
  git diff --quiet HEAD || die "the source has uncommitted changes, which a second checkout would lack" "commit them"
  deploy/release/build >/dev/null
  rm -rf "$copy"
  (umask 077 && git clone --quiet . "$copy" && CCACHE_DISABLE=1 TZ=Africa/Gaborone LC_ALL=C "$copy/deploy/release/build" >/dev/null)
  diff build/artifacts/SHA256SUMS "$copy/build/artifacts/SHA256SUMS" || die "two builds of one commit differ" "the second is in $copy"
  rm -rf "$copy"
  say "both builds have the same $(wc -l <build/artifacts/SHA256SUMS) digests"
}

step_debian13() { tests/package/debian-13; }

# A release needs every console text in every language. Between releases, English is the fallback.
step_release() {
  build release
  KIMBERLITE_REQUIRE_WORDS=1 tests/browser/run build/release tests/browser/words.test.mjs
}
