# shellcheck shell=bash
# Creates a minimal Debian 12 with the package installed, and runs steps of the runbooks on it. Source this file after
# common.sh.

# bootstrap_machine FOLDER FILE.deb: installs Debian and the package in a new root file system.
#
# The other packages that the runbooks name are downloaded to /optional, but not installed, so that they cannot hide a
# missing dependency.
bootstrap_machine() {
  local sources log="$KIMBERLITE_ROOT/build/bare-machine.log"
  # Use the host's apt sources.
  mapfile -t sources < <(find /etc/apt/sources.list /etc/apt/sources.list.d -type f -size +0 2>/dev/null)
  mmdebstrap --quiet --variant=minbase --include=systemd-sysv \
    --customize-hook="cp '$2' \"\$1/kimberlite.deb\"" \
    --customize-hook="chroot \"\$1\" apt-get install --yes --quiet --quiet --no-install-recommends /kimberlite.deb" \
    --customize-hook="mkdir -p \"\$1/optional/partial\"" \
    --customize-hook="chroot \"\$1\" apt-get install --yes --quiet --quiet --no-install-recommends --download-only \
      --option Dir::Cache::archives=/optional age nginx curl ca-certificates exim4-daemon-light tinyproxy-bin \
      prometheus-node-exporter" \
    bookworm "$1" "${sources[@]}" >"$log" 2>&1 ||
    { tail -n 20 "$log" >&2 && die "the package could not be installed" "see the output of apt above"; }
}

# make_machine FOLDER FILE.deb: creates the machine's root file system. To save a minute on later runs, set
# KIMBERLITE_MACHINE_CACHE to a folder in which to keep a copy.
make_machine() {
  local cache=${KIMBERLITE_MACHINE_CACHE:-}
  if [ -n "$cache" ] && [ -d "$cache/optional" ]; then
    cp -aT "$cache" "$1"
    cp "$2" "$1/kimberlite.deb"
    chroot "$1" dpkg --install /kimberlite.deb >/dev/null
    return
  fi
  bootstrap_machine "$@"
  [ -z "$cache" ] || cp -aT "$1" "$cache"
}

# make_debian_13 FOLDER: creates a minimal Debian 13.
make_debian_13() {
  local log="$KIMBERLITE_ROOT/build/debian-13.log"
  mmdebstrap --quiet --variant=minbase trixie "$1" >"$log" 2>&1 ||
    { tail -n 20 "$log" >&2 && die "Debian 13 could not be installed" "see the output of mmdebstrap above"; }
  cp /etc/hosts /etc/resolv.conf "$1/etc/"
}

# install_tools FOLDER: gives that system GCC, CMake and Node.js from conda-forge, because Debian's are too old.
install_tools() {
  local package prefix tool
  command -v micromamba >/dev/null || die "the test machine's tools come from conda-forge" "install micromamba"
  for package in gxx_impl_linux-64=16 cmake=4.4 nodejs=26; do
    prefix=/opt/${package%%[_=]*}
    micromamba create -qy --prefix "$1$prefix" --relocate-prefix "$prefix" --channel conda-forge "$package"
  done
  ln -s /opt/cmake/bin/{cmake,cpack,ctest} /opt/nodejs/bin/{node,npm} "$1/usr/local/bin/"
  # This GCC must build against Debian's libraries, and not against those that came with it.
  micromamba remove -qy --prefix "$1/opt/gxx" --force sysroot_linux-64 kernel-headers_linux-64 libzlib zstd
  rm "$1"/opt/gxx/lib/gcc/*/*/specs
  for tool in cc gcc c++ g++; do
    printf '#!/bin/sh\nexec /opt/gxx/bin/x86_64-conda-linux-gnu-%s --sysroot=/ "$@"\n' $tool >"$1/usr/local/bin/$tool"
    chmod +x "$1/usr/local/bin/$tool"
  done
  echo /opt/gxx/lib >"$1/etc/ld.so.conf.d/00-gcc.conf"
  ldconfig -r "$1"
}

# in_chroot FOLDER COMMANDS: runs the commands in /root of that system. Its mounts and processes end with them.
in_chroot() {
  # shellcheck disable=SC2016 # The inner shell expands the arguments.
  unshare --mount --pid --fork --kill-child bash -euc '
    mount --bind "$1" "$1"
    mount -t proc proc "$1/proc"
    for shared in dev sys; do mount --rbind "/$shared" "$1/$shared"; done
    cd "$1" && mount --move . /
    chroot . env -i HOME=/root LANG=C.UTF-8 PATH=/usr/local/bin:/usr/sbin:/usr/bin bash -euc "cd /root; $2"' - "$@"
}

# new_tls_certificate HOST PATH [OPENSSL_OPTION...]: writes PATH.pem and PATH.key. By default, it is self-signed.
new_tls_certificate() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 -subj "/CN=$1" \
    -addext "subjectAltName=DNS:$1" -keyout "$2.key" -out "$2.pem" "${@:3}" 2>/dev/null
}

readonly RUNBOOKS="$KIMBERLITE_ROOT/deploy/manual/operations" RETRY_SECONDS_MAX=60
manual() { "$KIMBERLITE_ROOT/tests/manual/manual.py" "$@"; }

# read_step PAGE HEADING N: prints a line with the step's test directive, such as "retry" or "exit 4", and its commands.
read_step() {
  PYTHONPATH="$KIMBERLITE_ROOT/tests/manual" python3 -B -c '
import sys, manual
step = manual.numbered_steps(sys.argv[1]).get((sys.argv[2], int(sys.argv[3])))
if step is None:
    sys.exit(f"{sys.argv[1]} has no step {sys.argv[3]} under: {sys.argv[2]}")
print(step.directive, step.commands, sep="\n")' "$@"
}

# run_step CODE PAGE HEADING [N [SED_SCRIPT]]: runs the Nth step (default: the first) under HEADING of a runbook on the
# machine of participant CODE, and checks its exit status and output. A step marked `retry` is repeated until both match.
#
# The runbooks use BW as their example, so BW is replaced with CODE in the commands and the expected output. SED_SCRIPT
# is applied after that. The step's output is left in $folder/output. The caller defines `at` and $folder. It may set
# $page_edits (a sed script that is applied first), $step_umask, and $step_prologue (commands to run before the step).
# shellcheck disable=SC2154
run_step() {
  local code=$1 name=$2 title=$3 number=${4:-1} commands directive status wanted=0 deadline=0
  local scratch="$folder/step-$code"
  local place=("$scratch/${name##*/}" "$title" "$number")
  mkdir -p "$scratch"
  sed -e "${page_edits:-}" -e "s/\\bBW\\b/$code/g; s/bw\\.example/${code,,}.example/g" -e "${5:-}" \
    "$RUNBOOKS/$name" >"${place[0]}"
  commands=$(read_step "${place[@]}")
  directive=${commands%%$'\n'*} commands=${commands#*$'\n'}
  [[ $directive != exit* ]] || wanted=${directive#exit }
  [ "$directive" != retry ] || deadline=$(($(now_s) + RETRY_SECONDS_MAX))
  while true; do
    status=0
    at "$code" <<<"umask ${step_umask:-022}; set -o pipefail; ${step_prologue:-} $commands" \
      >"$scratch/output" 2>&1 || status=$?
    if [ "$status" -ne "$wanted" ]; then
      printf 'the exit status is %s instead of %s. The output was:\n%s\n' "$status" "$wanted" "$(cat "$scratch/output")"
    elif manual check "${place[@]}" <"$scratch/output" 2>&1; then
      break
    fi >"$scratch/mismatch"
    if [ "$(now_s)" -gt "$deadline" ]; then
      cat "$scratch/mismatch" >&2
      die "step $number under \"$title\" in $name failed on the machine of $code" "$commands"
    fi
    sleep 0.3
  done
  cat "$scratch/output" >"$folder/output"
  printf '%s\t%s\t%s\n' "$name" "$title" "$number" >>"$folder/steps-run"
  [ -z "${KIMBERLITE_SHOW_STEPS:-}" ] || { say "-- $code: $name, $title, step $number" && cat "$scratch/output"; }
}

# The sections of the runbooks that bare-machine runs, because they need systemd, apt or a network on rules version 2.
# Each line is a regular expression for PAGE, a tab and HEADING. artifacts runs the page on the tarball, and ministries
# runs all other sections.
readonly BARE_MACHINE_SECTIONS=$'^install.md\t
^upgrade.md\t
^log-monitor.md\t
^keys.md\tEncrypt the node key\t
^backup.md\t(Encrypt a backup|Open a backup with age alone|Back up every day|Mirror the log every hour)\t
^monitor.md\t(Check your node|Set up health checks and alerts|Prepare a home folder for services|Email overdue tasks|Read the log)\t'
readonly ARTIFACTS_SECTIONS=$'^tarball-and-image.md\t'

# require_all_steps_run bare-machine|artifacts|ministries: fails if that test has not run every step that it is responsible for.
require_all_steps_run() {
  local page missed selection
  case $1 in
    bare-machine) selection=(-e "$BARE_MACHINE_SECTIONS") ;;
    artifacts) selection=(-e "$ARTIFACTS_SECTIONS") ;;
    *) selection=(--invert-match -e "$BARE_MACHINE_SECTIONS" -e "$ARTIFACTS_SECTIONS") ;;
  esac
  for page in "$RUNBOOKS"/*.md; do manual steps "$page" | sed "s/^/${page##*/}\t/"; done >"$folder/steps"
  grep --extended-regexp "${selection[@]}" "$folder/steps" | sort >"$folder/steps-required"
  missed=$(sort --unique "$folder/steps-run" | comm -23 "$folder/steps-required" -)
  [ -z "$missed" ] || die "$1 did not run these steps of the runbooks (page, heading, number):"$'\n'"$missed" \
    "run each with run_step, or add its section to BARE_MACHINE_SECTIONS in machine.sh and run it in bare-machine"
  say "$1 ran all $(wc -l <"$folder/steps-required") of its runbook steps"
}
