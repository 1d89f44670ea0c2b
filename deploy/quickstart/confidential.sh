# shellcheck shell=bash
# The steps that `deploy/quickstart/run --confidential` adds. Sourced by that script, whose variables and functions it
# uses. Each step fails if the network does not behave as its text says.

readonly PRICED_CERTIFICATE=BW-0002601 PRICE=7049168.36 # From Botswana to the EC.
readonly OBSERVER=WDC

# Prints the template on standard input with a members-only log, which has confidential values by default.
members_only_template() { sed 's/^log_readers = .*/log_readers = "members"/'; }

# Prints the scenario on standard input without the dollars in its reports of trade. Some reports cover a single
# certificate, so their dollars would reveal its price.
without_reported_dollars() { sed -E '/"action": ?"stats\.trade"/ s/"usd": ?"[0-9.]+"/"usd":"0.00"/g'; }

# shown ARGUMENT...: prints the command, runs it, and keeps both of its output streams in $output. Returns its status.
shown() {
  say "\$ kimberlite $*"
  output=$(kimberlite "$@" 2>&1 </dev/null)
}

# expect_lines PATTERN: prints the lines of $output that match, and fails if there are none.
expect_lines() { grep -E -- "$1" <<<"$output" || die "the output has no line that matches '$1'" "$output"; }

show_who_reads_a_price() {
  local reader
  heading "Reading a certificate from Botswana to the EC as the exporter, a third government and an observer"
  shown show "$PRICED_CERTIFICATE" --read-as BW || die "the exporter cannot read its certificate" "$output"
  expect_lines "^usd +$PRICE"
  for reader in AE "$OBSERVER"; do
    shown show "$PRICED_CERTIFICATE" --read-as "$reader" || die "$reader cannot read the certificate" "$output"
    [[ $output != *"$PRICE"* ]] || die "$reader can read the price" "$output"
    expect_lines "^usd +Confidential: known to"
  done
}

prove_totals() {
  local proof
  heading "Proving the EC's totals for the first quarter"
  # A total can be proven once its quarter accepts no more late entries. With --year, that time has passed.
  [ -n "$year" ] || kimberlite clock advance 2007-05-01T00:00:00Z >/dev/null
  proof=$(kimberlite --json stats publish 2007Q1 --as EC --dry-run | python3 "$HERE/summary.py" one-cent-off)
  say "First, the EC submits its exports with one cent too few:"
  ! shown send "$proof" --as EC || die "the ledger accepted a wrong total" "$output"
  expect_lines TOTAL_DIFFERS
  say
  shown stats publish 2007Q1 --as EC || die "the EC could not publish its totals" "$output"
  say "$output"
  expect_lines '^exports .* proven$' >/dev/null
  say
  say "Botswana ships almost everything to the EC, which could subtract its own prices from Botswana's total:"
  shown stats publish 2007Q1 --as BW || die "Botswana could not publish its totals" "$output"
  say "$output"
  [ -n "$year" ] || expect_lines '^exports .* held back$' >/dev/null
}
