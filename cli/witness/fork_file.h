// The file that proves a fork to anybody, offline. It has only public data. cli/witness/README.md specifies it.
// Thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "cli/witness/fork.h"
#include "cli/witness/signed_log.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// Name of the subfolder for evidence of forks. Beside each fork file, it has both signed notes, which other
/// transparency-log tools can read, as "<size>-<first digits of the root>".
inline constexpr std::string_view kSplitViewFolder = "split-view";
inline constexpr std::string_view kForkExtension = ".kimberlite-fork";
/// The most fork files in one folder. Whoever holds retired keys can sign any number of forks.
inline constexpr std::size_t kForkFilesMax = 100;

struct ProvenFork {
  GenesisDocument genesis;  ///< the file's own copy, whose chain id the reader must compare
  Fork fork;
};

std::string encode_fork_file(const GenesisDocument& genesis, const Fork& fork);
/// Returns whether the bytes claim to be a fork file.
bool is_fork_file(std::string_view bytes);
/// Fails with MALFORMED, PROOF_INVALID or the errors of verify_signed_log. The error's field names the step.
Result<ProvenFork> verify_fork_file(std::string_view bytes);

/// Returns the fork files in `beside`/kSplitViewFolder, unverified and sorted by name.
std::vector<std::filesystem::path> fork_files(const std::filesystem::path& beside);
/// Fails with LOG_INCONSISTENT if there is such a file. The log in that folder may then be the wrong side of the fork.
Result<void> check_no_known_fork(const std::filesystem::path& beside);
/// Saves the evidence in `beside`/kSplitViewFolder, and returns the fork file's path. Fails with STORE_IO, or with
/// FIELD_OUT_OF_RANGE if the folder has kForkFilesMax files.
Result<std::filesystem::path> save_fork(const GenesisDocument& genesis, const Fork& fork,
                                        const std::filesystem::path& beside);
/// Saves only the signed note there, and returns its path. Fails with STORE_IO.
Result<std::filesystem::path> save_note(const SignedLog& log, const std::filesystem::path& beside);

/// Returns "<size>-<first digits of the root>".
std::string file_name_of(const Checkpoint& checkpoint);
/// Returns one side of a fork file.
boost::json::object signed_log_to_json(const SignedLog& log);
/// Verifies one side of a fork file. Fails with MALFORMED, or like verify_signed_log.
Result<SignedLog> signed_log_from_json(const boost::json::object& object, const GenesisDocument& genesis);

}  // namespace kimberlite::cli
