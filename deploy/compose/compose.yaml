# A trial network of four nodes on one machine. All secret keys are in one volume, so never use it for real certificates.
# See "Try four nodes with Compose" in manual/operations/tarball-and-image.md.
x-kimberlite: &kimberlite
  image: localhost/kimberlite:0.6.0
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  tmpfs: [/tmp]
  volumes:
    - ledger:/var/lib/kimberlite
    - ./:/etc/kimberlite:ro

services:
  # Creates the network. Run it once: docker compose run --rm setup
  setup:
    <<: *kimberlite
    profiles: [tools]
    command: [kimberlite, network, create, --nodes, "4", --out, network]

  # Runs a command of the client: docker compose run --rm kimberlite status
  kimberlite:
    <<: *kimberlite
    profiles: [tools]
    entrypoint: [kimberlite, --home, network, --node, "bw:7200", --http, "bw:7300"]

  bw:
    <<: *kimberlite
    command: [kimberlited, run, --config, /etc/kimberlite/BW.toml]
    ports: ["127.0.0.1:7300:7300"]

  ec:
    <<: *kimberlite
    command: [kimberlited, run, --config, /etc/kimberlite/EC.toml]
    ports: ["127.0.0.1:7301:7300"]

  in:
    <<: *kimberlite
    command: [kimberlited, run, --config, /etc/kimberlite/IN.toml]
    ports: ["127.0.0.1:7302:7300"]

  ae:
    <<: *kimberlite
    command: [kimberlited, run, --config, /etc/kimberlite/AE.toml]
    ports: ["127.0.0.1:7303:7300"]

volumes:
  ledger:
