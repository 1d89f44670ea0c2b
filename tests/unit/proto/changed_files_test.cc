// Tests text files, binary files and genesis documents that e-mail or Windows has changed.
#include "tests/world/changed_files.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "kimberlite/v1/rescue.pb.h"
#include "proto/base/text_file.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/messages/binary_file.h"
#include "proto/messages/envelope.h"
#include "proto/messages/strict.h"
#include "samples.h"
#include "tests/world/keys.h"
#include "tests/world/must.h"

namespace kimberlite {
namespace {

using ::testing::HasSubstr;

TEST(TextFile, UndoesEveryChange) {
  const std::string text = "Côte d’Ivoire\n\n  — indented\n";
  for (const auto& [name, copy] : test::changed_copies(text)) EXPECT_EQ(normalize_text_file(copy), text) << name;
  for (const char* blank : {"", "\n", " \r\n\t", "\xFF\xFE"}) EXPECT_EQ(normalize_text_file(blank), "");
}

TEST(TextFile, DecodingKeepsLineNumbersAndSpaces) {
  EXPECT_EQ(decode_text_file("\r\na \r\r\n\r\rb"), "\na \n\n\nb");
}

TEST(TextFile, DecodesSurrogatesAndMarksInvalidUtf16) {
  EXPECT_EQ(decode_text_file("\xFF\xFE\x3D\xD8\x8E\xDC"), "\U0001F48E");
  EXPECT_EQ(decode_text_file("\xFF\xFE\x3D\xD8"), "\uFFFD");
  EXPECT_EQ(decode_text_file(test::in_utf16("a") + "b"), "a\uFFFD");
}

TEST(BinaryFile, RestoresTransactionAndRecoveryFiles) {
  v1::RescueProposal proposal;
  proposal.add_testimonies()->set_chain_id(std::string(31, '\xC1') + "\n");
  for (const std::string& bytes : {sign_envelope(test::sample_envelope(), test::key_named("BW")),
                                   serialize_canonical(proposal.testimonies(0)), serialize_canonical(proposal)}) {
    for (const std::string& copy : {bytes, test::with_line_ends(bytes, "\r\n"), test::with_line_ends(bytes, "\r\r\n"),
                                    "\xEF\xBB\xBF" + bytes, bytes + "\n", bytes + "\r\n", "\n\n" + bytes + "\n\n"})
      EXPECT_EQ(restore_binary_file(copy, "file").value_or("failed"), bytes);
  }
}

TEST(BinaryFile, NamesDamageThatCannotBeUndone) {
  const std::string bytes = sign_envelope(test::sample_envelope(), test::key_named("BW"));
  const auto cause = [](const std::string& copy) {
    return test::error_of(restore_binary_file(copy, "file")).message.text();
  };
  EXPECT_THAT(cause("\xFF\xFE" + bytes), HasSubstr("UTF-16"));
  EXPECT_THAT(cause(test::with_line_ends(bytes, " \r\n").substr(1)), HasSubstr("line ends were converted"));
  EXPECT_EQ(restore_binary_file(bytes.substr(0, 50), "file").value_or("failed"), bytes.substr(0, 50));
}

TEST(BinaryFile, ANodeRejectsAChangedEnvelopeAndNamesTheCause) {
  const std::string bytes = sign_envelope(test::sample_envelope(), test::key_named("BW"));
  const auto cause = [](const std::string& copy) {
    return test::error_of(open_envelope(copy, test::sample_chain_id())).message.text();
  };
  EXPECT_THAT(cause(test::with_line_ends(bytes, "\r\n")), HasSubstr("line ends were converted"));
  EXPECT_THAT(cause(test::with_line_ends(bytes, "\r")), HasSubstr("line ends were converted"));
  EXPECT_THAT(cause("\xEF\xBB\xBF" + bytes), HasSubstr("byte order mark"));
  EXPECT_THAT(cause(bytes + "\r\n"), HasSubstr("blank line was added"));
  EXPECT_THAT(cause("\n" + bytes), HasSubstr("blank line was added"));
}

TEST(GenesisCopy, AFoundedNetworkKeepsItsChainId) {
  const GenesisDocument usual = test::sample_genesis_document();
  EXPECT_EQ(genesis_layout_warning(usual), "");
  for (const char* name : {"CR LF", "CR", "CR CR LF", "no final newline"}) {
    const std::string bytes = test::changed_copies(usual.bytes).at(name);
    const Digest founded = tagged_digest(kGenesisTag, bytes);
    EXPECT_EQ(parse_genesis_file(bytes).value().chain_id, founded) << name;
    EXPECT_EQ(parse_genesis_file("\xEF\xBB\xBF" + bytes).value().chain_id, founded) << name;
    EXPECT_EQ(genesis_in_layout_of(usual, founded.hex()).value_or(usual).bytes, bytes) << name;
  }
}

TEST(GenesisCopy, AChangedCopyHasTheSameChainIdOrIsExplained) {
  const GenesisDocument usual = test::sample_genesis_document();
  for (const auto& [name, bytes] : test::changed_copies(usual.bytes)) {
    const GenesisDocument copy = parse_genesis_file(bytes).value();
    EXPECT_EQ(copy.chain_id == usual.chain_id, name.starts_with("UTF-")) << name;
    if (copy.chain_id == usual.chain_id) continue;
    for (const std::string& text :
         {genesis_layout_warning(copy), explain_layout_mismatch(copy, usual.chain_id.hex()).text()})
      EXPECT_THAT(text, testing::AllOf(HasSubstr("line ends"), HasSubstr(copy.chain_id.hex()),
                                       HasSubstr(usual.chain_id.hex())));
  }
  EXPECT_EQ(explain_layout_mismatch(usual, sha256("another network").hex()).text(), "");
}

}  // namespace
}  // namespace kimberlite
