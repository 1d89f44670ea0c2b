// A sample genesis document, envelope and events. Their bytes must never change, because the golden vectors, the fuzz
// corpora and proto/README.md depend on them.
#pragma once

#include <string>
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/crypto/digest.h"
#include "proto/genesis/genesis.h"
#include "proto/log/checkpoint.h"
#include "tests/world/keys.h"

namespace kimberlite::test {

/// Returns a chain id of 32 bytes of 0xc1.
Digest sample_chain_id();

/// Returns a valid replay network of four participants (AE, BW, EC, IN), whose nodes have the sample keys 1 to 4.
v1::Genesis sample_genesis();
/// Returns sample_genesis() as a parsed document.
GenesisDocument sample_genesis_document();
/// Returns the checkpoint as a note signed by the sample keys with these numbers.
std::string sample_checkpoint_note(const Checkpoint& checkpoint, const std::vector<unsigned char>& signers);

/// Returns one well-formed event of every kind in rules version 1, in order of field number.
std::vector<v1::Event> sample_events();
/// Returns a well-formed cert.issue event.
v1::Event sample_issue();
/// Returns a well-formed envelope that contains sample_issue().
v1::Envelope sample_envelope();

}  // namespace kimberlite::test
