# shellcheck shell=bash
# Trade with participants that are not connected, an embargo, and South Africa's connection. The officers' commands are
# those of the guides paper-trade.md, governance.md and stock.md.
# shellcheck disable=SC2154 # ministries sources this file, and defines $folder.

# goods CARATS: prints the options that describe a shipment.
goods() { say "--carats $1 --usd 1200.00 --parcels 1 --hs 710231:$1:1200.00"; }

# require_refusal CODE REASON COMMAND
require_refusal() {
  ! at "$1" <<<"$3" >"$folder/output" 2>&1 || die "\`$3\` was accepted"
  grep --quiet "$2" "$folder/output" || die "\`$3\` was not refused with $2" "$(cat "$folder/output")"
}

# import_from_paper NUMBER CARATS OPTIONS: India records a printed certificate, and receives the goods.
import_from_paper() {
  at IN <<SH
kimberlite record $1 --as IN $(goods "$2") --importer-trader IN-TRADER-01 $3
kimberlite acknowledge $1 --as IN --carats $2 --parcels 1 --seals-intact
kimberlite confirm $1 --as IN --carats $2
SH
}

# export_to_south_africa NUMBER CARATS [OPTIONS]
export_to_south_africa() {
  at BW <<SH
kimberlite issue $1 --importer ZA --basis production --origin BW $(goods "$2") --exporter-trader BW-TRADER-01 ${3:-}
kimberlite ship $1 --seal S-$1
SH
}

# reexport NUMBER SOURCE CARATS: prints the command for a re-export to Botswana.
reexport() {
  say "kimberlite issue $1 --importer BW --basis reexport --source $2:$3 $(goods "$3")" \
    "--exporter-trader ${1%-*}-TRADER-01 --importer-trader BW-TRADER-01"
}

record_european_certificate() {
  heading "India records a certificate of the European Union"
  # Two calendar months have up to 62 days.
  import_from_paper EU-00123456 90.00 "--origin CI --issue-date $(machine_date -2) --expiry-date $(machine_date 60)"
  wait_for_output AE "kimberlite show EU-00123456-IN" '^exporter +EC'
}

impose_embargo() {
  local code
  heading "A motion imposes an embargo on the origin of those goods"
  at BW <<<"kimberlite measure impose M-CI-1 --as BW --kind embargo_origin --target CI --imposed-by PLENARY \
    --resolution 'S/RES/1643 (2005)' --propose MO-9"
  catch_up_with BW NA IN
  for code in BW NA IN; do at "$code" <<<"kimberlite motion support MO-9 --as $code"; done
  skip_days "$MOTION_DAYS"
  at IN <<<"$(reexport IN-0000001 EU-00123456 10.00)"
  at IN <<<"kimberlite motion close MO-9 --result adopted --as IN; kimberlite motion carry-out MO-9 --as IN"
  require_refusal IN ORIGIN_EMBARGOED "kimberlite ship IN-0000001 --seal S-1"
  require_refusal IN ORIGIN_EMBARGOED "$(reexport IN-0000002 EU-00123456 10.00)"
}

# South Africa's vault ends with 1,540 ct: 1,000 from its mines, and these three shipments from Botswana.
#
#   BW-0003001  300 ct  arrives before the offer, and Botswana records the receipt
#   BW-0003002  200 ct  arrives before the offer, but the confirmation is still in the post
#   BW-0003003   40 ct  arrives after the offer, and Botswana records the receipt
trade_before_connecting() {
  local today
  heading "South Africa trades on paper, and writes its offer"
  today=$(machine_date)
  import_from_paper ZA-0000123 8.00 "--origin ZA --issue-date $today"
  cat >"$folder/ZA/root/exports.csv" <<CSV
KPC No.,Date of issue,Destination,Origin,Carats,Value (USD),Parcels,HS code,Exporter,Importer
ZA-0000123,$today,India,South Africa,8.00,1200.00,1,7102.31,ZA-TRADER-01,IN-TRADER-01
CSV
  export_to_south_africa BW-0003001 300.00
  at BW <<<"kimberlite receipt record BW-0003001 --carats 300.00 --receipt-date $today"
  export_to_south_africa BW-0003002 200.00
  run_step ZA found.md "1. Write your offer" 1 "s/Botswana/'${NAMES[ZA]}'/; s/--lot OPEN/--lot FROM-BW:BW:500.00 &/"
  export_to_south_africa BW-0003003 40.00
  at BW <<<"kimberlite receipt record BW-0003003 --carats 40.00 --receipt-date $today"
}

admit_participant() {
  local code title="Admit a new participant"
  heading "South Africa connects, and its first node finds no snapshot"
  send ZA.offer ZA NA
  run_step NA join.md "$title" 1
  for code in AE BW IN; do run_step "$code" join.md "$title" 2; done
  skip_days "$MOTION_DAYS"
  run_step IN join.md "$title" 3
  run_step ZA join.md "$title" 4
  run_step_privately ZA setup.md "With the key of your offer"
  run_step ZA setup.md "4. Check the node"
  grep --quiet snapshot_sync_skipped "$folder/ZA/var/log/kimberlited" || die "the node did not look for a snapshot"
  run_step ZA join.md "$title" 5
  register_trader ZA 01
}

# columns_of NAME,NAME: prints these columns of the JSON rows on standard input.
columns_of() {
  python3 -c '
import json, sys
for row in map(json.loads, sys.stdin):
    print(*(row[name] for name in sys.argv[1].split(",")), sep=",")' "$1"
}

# require_rows CODE QUERY COLUMNS ROWS: the query must have exactly these rows, sorted and separated by semicolons.
require_rows() {
  local rows deadline=$(($(now_s) + RETRY_SECONDS_MAX))
  while true; do
    rows=$(at "$1" <<<"kimberlite query $2 --json" | columns_of "$3" | sort | paste -sd ';')
    [ "$rows" != "$4" ] || return 0
    [ "$(now_s)" -le "$deadline" ] || die "the query \"$2\" returned $rows" "expected $4"
    sleep 0.3
  done
}

reconcile_history() {
  local history="before_connecting participant=ZA" confirm
  heading "South Africa reconciles its register and its stock with the ledger"
  require_rows ZA "$history" number,status \
    "BW-0003001,receipt_recorded;BW-0003002,to_receive;BW-0003003,receipt_recorded;ZA-0000123-IN,to_attest"
  at ZA <<<"kimberlite import --as ZA --check exports.csv; kimberlite import --as ZA exports.csv"
  at ZA <<<"kimberlite confirm BW-0003003 --as ZA --carats 40.00 --cause 'arrived after our offer'"

  # The value was encrypted before South Africa had a viewing key, so it comes from the printed certificate.
  confirm="kimberlite confirm BW-0003002 --as ZA --carats 200.00 --usd 1200.00 --cause 'no trader was enrolled' \
    --receipt-date $(machine_date "-$MOTION_DAYS") --late-cause 'arrived before we connected'"
  wait_for_output ZA "$confirm --dry-run" "opening stock"
  at ZA <<SH
$confirm
kimberlite stock write-off never_there --as ZA --carats 200.00 --source FROM-BW:200.00 --cause 'counted under BW-0003002'
SH

  require_rows ZA "$history" number,status \
    "BW-0003001,receipt_recorded;BW-0003002,received;BW-0003003,received;ZA-0000123-IN,attested"
  require_rows IN "certificates exporter=ZA" number,presented_twice "ZA-0000123-IN,0"
  require_rows ZA "stock_balances participant=ZA" origins,left_centicarats "BW,54000;ZA,100000"
  require_refusal ZA SOURCE_OVERDRAWN "$(reexport ZA-0000200 BW-0003003 40.01)"
  at ZA <<<"$(reexport ZA-0000200 BW-0003003 40.00)"
}
