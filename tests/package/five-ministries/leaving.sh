# shellcheck shell=bash
# South Africa goes silent with goods in transit both ways, is listed as on paper, and comes back, as in leave.md.
# shellcheck disable=SC2154 # ministries sources this file, and defines $folder.

# The test's own count of the imported carats of Botswanan origin in each vault. Only move_goods changes it.
declare -A carats_in_vault

# move_goods FROM TO CARATS: FROM is "mine" for newly mined goods.
move_goods() {
  carats_in_vault[$1]=$((${carats_in_vault[$1]:-0} - $3))
  carats_in_vault[$2]=$((${carats_in_vault[$2]:-0} + $3))
}

# stock_of CODE: prints the hundredths of a carat of Botswanan origin that the ledger shows in that participant's stock.
stock_of() {
  at BW <<<"kimberlite query stock_totals participant=$1 origin=BW sums=origin --json" | columns_of left_centicarats
}

go_silent() {
  heading "South Africa goes silent with goods in transit both ways"
  # Its vault has the 540 ct of trade_before_connecting. The certificate ZA-0000200 is issued, and not shipped.
  carats_in_vault=([ZA]=540 [BW]=$(($(stock_of BW) / 100)))
  at ZA <<<"$(reexport ZA-0000201 FROM-BW 100.00); kimberlite ship ZA-0000201 --seal S-201"
  move_goods ZA BW 100
  export_to_south_africa BW-0003004 50.00 "--importer-trader ZA-TRADER-01"
  move_goods mine ZA 50
  catch_up_with BW NA
  at ZA <<<"systemctl stop kimberlited"
}

list_as_on_paper() {
  local code title="List a government as on paper"
  heading "The others list it as on paper"
  run_step NA leave.md "$title" 1
  grep --quiet "By origin: BW 400.00; ZA 1000.00" "$folder/output" || die "the warning names other stock" "$(cat "$folder/output")"
  catch_up_with NA AE BW IN
  for code in AE BW IN; do run_step "$code" leave.md "$title" 2; done
  skip_days 25
  run_step IN leave.md "$title" 3
  wait_for_output BW "kimberlite status | grep -c ' voting$'" '^4$'
}

finish_shipments() {
  local today
  heading "Its partners finish those shipments, and record its new papers"
  skip_days 1
  today=$(machine_date)
  at BW <<SH
kimberlite confirm ZA-0000201 --as BW --carats 100.00 --cause 'no acknowledgement'
kimberlite receipt record BW-0003004 --carats 50.00 --receipt-date $today
SH
  # The goods of the unshipped certificate left under its paper.
  at BW <<SH
kimberlite record ZA-0000200 --as BW $(goods 40.00) --origin BW --issue-date $(machine_date -26) \
  --importer-trader BW-TRADER-01 --duplicate-cause 'ZA did not enter the shipment'
kimberlite confirm ZA-0000200 --as BW --carats 40.00 --cause 'ZA confirmed it by letter'
SH
  move_goods ZA BW 40
  wait_for_output IN "kimberlite check ZA-0000300 --revision 1" '^NOT ON THIS LEDGER'
  import_from_paper ZA-0000300 30.00 "--origin BW --issue-date $today"
  move_goods ZA IN 30
  run_step ZA leave.md "Watch your keys while you are on paper" 1 "$THROUGH_BOTSWANA"
  require_refusal ZA NOT_A_PARTICIPANT "kimberlite show ZA-0000201 --read-as ZA --node bw.example:7200 --tls tls-ca.pem"
}

# run_step has replaced Botswana's address with that of the machine.
readonly THROUGH_BOTSWANA='s/za\.example/bw.example/; s/--tls system/--tls tls-ca.pem/'

connect_again() {
  local code title="Connect again"
  heading "South Africa connects again with its own root key"
  run_step ZA leave.md "$title" 1 "s/ZA-2028:NA:400.00/ZA-2028:BW:${carats_in_vault[ZA]}.00/"
  send ZA-again.offer ZA NA
  run_step NA leave.md "$title" 2
  grep --quiet "BW 400.00 / ${carats_in_vault[ZA]}.00" "$folder/output" || die "the warning names other stock" "$(cat "$folder/output")"
  catch_up_with NA AE BW IN
  for code in AE BW IN; do at "$code" <<<"kimberlite motion support MO-2028-01 --as $code"; done
  skip_days "$MOTION_DAYS"
  run_step IN leave.md "$title" 3
  require_refusal IN SIGNER_NOT_AUTHORISED "kimberlite motion carry-out MO-2028-01 --as IN"
  catch_up_with IN BW
  run_step ZA leave.md "$title" 4 "$THROUGH_BOTSWANA"
  at ZA <<<"rm /etc/kimberlite/node.key"
  run_step_privately ZA setup.md "Without a backup"
  register_as_printed ZA za.example
  run_step ZA setup.md "4. Check the node"
}

compare_stocks() {
  local code
  heading "Every stock equals the test's own count"
  require_refusal ZA SOURCE_FROZEN "$(reexport ZA-0000301 FROM-BW 20.00)"
  at ZA <<<"$(reexport ZA-0000301 ZA-2028 20.00); kimberlite ship ZA-0000301 --seal S-301"
  catch_up_with ZA BW
  at BW <<<"kimberlite confirm ZA-0000301 --as BW --carats 20.00 --cause 'no acknowledgement'"
  move_goods ZA BW 20
  for code in BW IN ZA; do
    require_rows BW "stock_totals participant=$code origin=BW sums=origin" left_centicarats "${carats_in_vault[$code]}00"
  done
}

leave_and_return() {
  go_silent
  list_as_on_paper
  finish_shipments
  connect_again
  compare_stocks
}
