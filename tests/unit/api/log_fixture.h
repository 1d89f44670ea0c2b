// A test fixture for the HTTP handlers: a real store with known log leaves and a network record.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "kimberlite/v1/genesis.pb.h"
#include "node/api/http/http_server.h"
#include "node/office/store.h"
#include "storage/store.h"
#include "tests/unit/storage/test_chain.h"

namespace kimberlite::api {

class LogFixture {
 public:
  /// Creates a log of `entries` leaves in blocks of up to 100. `readers` is the network's read policy.
  explicit LogFixture(std::size_t entries, v1::LogReaders readers = v1::LOG_READERS_PUBLIC);

  /// Returns the validators AE, BW, EC and IN, with keys derived from their names.
  static ValidatorSet log_validators();
  /// Returns a backend over this store. It is always ready, and serves fixed texts: checkpoint "note\n" ("note,
  /// cosigned\n" with cosignatures), metrics "figures\n" and genesis "{}".
  [[nodiscard]] HttpBackend backend() const;
  [[nodiscard]] std::filesystem::path notes_file() const { return folder_.path() / office::kNotesFileName; }
  [[nodiscard]] const std::vector<std::string>& leaves() const { return leaves_; }

 private:
  storage::testing::TemporaryFolder folder_;
  std::unique_ptr<storage::Store> store_;
  std::vector<std::string> leaves_;
};

}  // namespace kimberlite::api
