// A slow, recursive reference implementation of RFC 6962 section 2.1. Tests compare proto/merkle_log with it.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "proto/crypto/digest.h"
#include "proto/log/merkle_log.h"

namespace kimberlite::test {

using Leaves = std::vector<std::string>;

/// Returns the Merkle tree hash MTH(D[begin:end]).
Digest naive_root(const Leaves& leaves, std::size_t begin, std::size_t end);
/// Returns the inclusion proof PATH(index, D[begin:end]). `index` is relative to `begin`.
std::vector<Digest> naive_path(const Leaves& leaves, std::size_t index, std::size_t begin, std::size_t end);
/// Returns the consistency proof PROOF(old_size, D[0:new_size]).
std::vector<Digest> naive_proof(const Leaves& leaves, std::size_t old_size, std::size_t new_size);
/// Returns a NodeReader that computes the hashes of perfect subtrees from `leaves`.
NodeReader naive_reader(const Leaves& leaves);
/// Returns `count` distinct leaves.
Leaves numbered_leaves(std::size_t count);

}  // namespace kimberlite::test
