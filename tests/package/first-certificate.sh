# shellcheck shell=bash
# Starts the sandbox with the installed programs, and issues, receives and audits a certificate. It needs only bash.
: >sandbox.log
kimberlite sandbox start --sample >>sandbox.log 2>&1 &
export KIMBERLITE_HOME=kimberlite-sandbox
for _ in {1..600}; do [[ $(<sandbox.log) == *"is running"* ]] || sleep 0.1; done
kimberlite issue BW-0000001 --importer IN --basis production --origin BW --carats 8.00 --usd 1200.00 --parcels 1 \
  --hs 710231:8.00:1200.00 --exporter-trader BW-TRADER-01 --importer-trader IN-TRADER-01
kimberlite ship BW-0000001
kimberlite confirm BW-0000001 --carats 8.00
[[ $(kimberlite show BW-0000001) == *confirmed* ]]
kimberlite audit
kill $!
wait $!
