#include "tests/unit/api/log_fixture.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "kimberlite/v1/state.pb.h"
#include "node/tables/sqlite.h"
#include "proto/messages/strict.h"

namespace kimberlite::api {
namespace {

/// The tests write the tables themselves, so the file counts as current at whatever height it states.
runtime::TablesState state_of_handwritten(const std::filesystem::path& file) {
  auto database = tables::Database::open(file, tables::Database::Mode::kRead);
  auto row = database ? database->prepare("SELECT height FROM tables") : std::unexpected(database.error());
  const bool has_height = row && row->step().value_or(false);
  return {.file = file, .height = Height{has_height ? static_cast<std::uint64_t>(row->number(0)) : 0}};
}

}  // namespace

LogFixture::LogFixture(std::size_t entries, v1::LogReaders readers) {
  v1::NetworkRecord network;
  network.set_network_name("diamonds & <friends>");
  network.set_log_readers(readers);
  auto options = storage::testing::test_options(folder_.path());
  options.genesis_state["network"] = serialize_canonical(network);
  auto opened = storage::Store::open(options);
  EXPECT_TRUE(opened.has_value()) << opened.error().to_string();
  store_ = *std::move(opened);
  storage::testing::ChainBuilder chain(store_->snapshot());
  constexpr std::size_t kBlockEntries = 100;
  while (chain.leaves().size() < entries) {
    const std::size_t envelopes = std::min(kBlockEntries, entries - chain.leaves().size()) - 1;
    const storage::FinalBlock block = chain.next(envelopes);
    EXPECT_TRUE(store_->commit({&block, 1}, "finalization").has_value());
    chain.rebase(store_->snapshot());
  }
  leaves_ = chain.leaves();
}

ValidatorSet LogFixture::log_validators() {
  std::vector<Validator> validators;
  for (const char* code : {"AE", "BW", "EC", "IN"})
    validators.push_back({code, PublicKey::from_bytes(sha256(code).view()).value()});
  return ValidatorSet(validators);
}

HttpBackend LogFixture::backend() const {
  return {.snapshot = [this] { return store_->snapshot(); },
          .checkpoint = [] { return ServedCheckpoint{"note\n", "note, cosigned\n", log_validators()}; },
          .metrics = [] { return std::string("figures\n"); },
          .readiness = [] { return Readiness{true, ""}; },
          .genesis = [] { return std::string("{}"); },
          .authorize = [](const auto&, const auto&) { return access::Reader{access::AccessScope::kEverything}; },
          .tables = [this] { return state_of_handwritten(folder_.path() / "tables.sqlite"); },
          .refusals = [this] { return folder_.path() / "refusals.sqlite"; },
          .report_table_error = [](const Error&) {},
          .use_notes = [this](bool /*is_write*/, const auto& work) -> Result<void> {
            TRY_ASSIGN(auto notes, office::Store::create(notes_file(), office::StoreKind::kNotes));
            return work(notes);
          }};
}

}  // namespace kimberlite::api
