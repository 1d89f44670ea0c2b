# shellcheck shell=bash
# Runs found.md with the shipped template, and counts the commands of Botswana, which is also the coordinator.
# shellcheck disable=SC2154 # ministries sources this file, and defines $folder.

readonly FOUNDER_COMMANDS_MAX=8
declare -rA NAMES=([AE]="United Arab Emirates" [BW]=Botswana [IN]=India [NA]=Namibia [ZA]="South Africa")
# Makes the shell list each command that it runs, including each part of a pipeline, a list or a substitution.
# shellcheck disable=SC2016 # The machine's shell expands the variable.
readonly LIST_COMMANDS=': >/run/typed; set -T; trap '\''echo "${BASH_COMMAND%%[[:space:]]-*}" >>/run/typed'\'' DEBUG;'

# counted_step CODE ARGUMENT...: like run_step, and adds the step's commands to $folder/typed-CODE. A step that is
# repeated while it waits counts once.
counted_step() {
  step_prologue=$LIST_COMMANDS run_step "$@"
  cat "$folder/$1/run/typed" >>"$folder/typed-$1"
}

require_few_commands() {
  local count
  at BW <<<"$LIST_COMMANDS true | cat && test \$(echo 1); (true)"
  [ "$(wc -l <"$folder/BW/run/typed")" = 5 ] || die "the test miscounts commands" "$(cat "$folder/BW/run/typed")"
  count=$(wc -l <"$folder/typed-BW")
  cat --number "$folder/typed-BW"
  [ "$count" -le $FOUNDER_COMMANDS_MAX ] || die "a founder types $count commands, but the limit is $FOUNDER_COMMANDS_MAX"
}

require_shipped_template() {
  local agreed='/^(network_name|genesis_time|chair|term) =/d'
  diff <(sed -E "$agreed" "$folder/BW/usr/share/doc/kimberlite/examples/scheme.toml") \
    <(sed -E "$agreed" "$folder/BW/root/scheme.toml") || die "the founders changed more than the name, start and Chair"
}

found_network() {
  local code today
  heading "Four ministries found a network"
  today=$(machine_date)
  for code in "${FOUNDERS[@]}"; do
    counted_step "$code" found.md "1. Write your offer" 1 "s/Botswana/'${NAMES[$code]}'/"
    counted_step "$code" found.md "2. Agree on the template" 1 "s/= 2027|/= ${today%%-*}|/; s/2027-01-01/$today/"
    send "$code.offer" "$code" BW
  done
  require_shipped_template
  counted_step BW found.md "3. Build the genesis document"
  send genesis.json BW "${ALL[@]}"
  for code in "${FOUNDERS[@]}"; do
    counted_step "$code" found.md "4. Check the genesis document"
    ! grep --ignore-case ^warning "$folder/output" || die "the shipped template causes a warning"
    counted_step "$code" found.md "5. Start your node"
  done
  # The validators are listed in alphabetical order.
  counted_step BW found.md "6. Check the network" 1 '/^NA  /{h;d}; /^IN  /G'
  counted_step BW backup.md "Back up every day"
  require_few_commands
  wait_until_all_vote
  for code in BW IN; do register_trader "$code" 01; done
}
