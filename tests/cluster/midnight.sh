# shellcheck shell=bash
# For tests that compare a date of their own with the ledger's, and so must run within one day.

# Waits for the next day if midnight UTC is at most five minutes away.
wait_out_midnight() {
  local -r day_s=86400 margin_s=300
  local -r left_s=$((day_s - EPOCHSECONDS % day_s))
  [ "$left_s" -gt "$margin_s" ] || sleep "$left_s"
}
