# shellcheck shell=bash
# Runs on the machine of bare-machine, whose node is behind the packaged nginx.conf at ledger.example. Sends streams and
# large files through nginx, and runs the client through the web proxy tinyproxy.
cd /root || exit
trap 'echo "failed: $BASH_COMMAND" >&2' ERR

# grpc METHOD: sends standard input as a stream of messages, and prints the response.
grpc() {
  curl --silent --show-error --fail --http2 --header 'content-type: application/grpc' --header 'te: trailers' \
    --request POST --upload-file - "https://ledger.example/$1"
}

# One stream with 3,000 invalid envelopes of 1,000 bytes is three times as large as nginx's default limit.
for ((count = 0; count < 3000; count++)); do printf '\0\0\0\3\356\12\353\7\12\350\7%1000s' ''; done >requests
[ "$(grpc kimberlite.v1.Ledger/SubmitMany <requests | grep --text --only-matching MISSING_FIELD | wc -l)" = 3000 ]
# An empty request gets the status SERVING, which is the last byte of the response.
[ "$(printf '\0\0\0\0\0' | grpc grpc.health.v1.Health/Check | od -An -tu1 | xargs)" = "0 0 0 0 2 8 1" ]
printf '\0\0\0\0\2\72\0' | grpc grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo | grep --text kimberlite.v1.Ledger >/dev/null
[ "$(curl --silent --output /dev/null --write-out '%{http_code}' https://ledger.example/metrics)" = 403 ]

printf 'Listen 127.0.0.1\nPort 3128\nConnectPort 443\nBasicAuth officer secret\nLogLevel Connect\n' >tinyproxy.conf
tinyproxy -d -c tinyproxy.conf >tinyproxy.log 2>&1 &
trap 'kill $!' EXIT
for _ in {1..30}; do (: </dev/tcp/127.0.0.1/3128) 2>/dev/null || sleep 0.1; done
export https_proxy=http://officer:secret@127.0.0.1:3128

# The largest possible document goes through both proxies, in both directions.
{ echo '%PDF-1.7' && head -c 40M /dev/urandom; } >report.pdf
truncate --size 32M report.pdf
kimberlite document add report.pdf --as BW --audience members >/dev/null 2>&1
kimberlite document get "BW-$(sha256sum <report.pdf | cut -c 1-64)" --out copy.pdf >/dev/null
cmp report.pdf copy.pdf
grep --quiet 'CONNECT ledger.example:443' tinyproxy.log
