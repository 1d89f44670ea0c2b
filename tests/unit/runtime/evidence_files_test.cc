// Tests that equivocation evidence survives the replacement of the store.
#include "node/runtime/daemon/evidence_files.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <memory>
#include <string>

#include "kimberlite/v1/consensus.pb.h"
#include "proto/messages/strict.h"
#include "tests/world/must.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::runtime {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

TEST(EvidenceFiles, RestoresEvidenceIntoANewStore) {
  const test::TemporaryFolder folder;
  const auto open = [&](const std::string& name) {
    return *test::must(storage::Store::open({folder.path() / name, sha256("network"), {}}));
  };
  v1::EvidencePair pair;
  pair.set_participant("BW");
  const std::string bytes = serialize_canonical(pair);
  const auto copies = folder.path() / "evidence";
  {
    const auto store = open("first");
    ASSERT_TRUE(restore_evidence(*store, copies)) << "there is no folder yet";
    ASSERT_TRUE(store->put_evidence(bytes));
    copy_evidence(*store, copies);
    copy_evidence(*store, copies);
  }
  std::ofstream(copies / "notes.txt") << "not evidence";
  const auto store = open("second");
  EXPECT_THAT(store->evidence(), IsEmpty());
  ASSERT_TRUE(restore_evidence(*store, copies));
  EXPECT_THAT(store->evidence(), ElementsAre(bytes));
}

}  // namespace
}  // namespace kimberlite::runtime
