// Guards against accidental format changes: the vectors that this build computes must equal
// tests/data/vectors/golden.txt.
#include "golden.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "vector_file.h"

namespace kimberlite {
namespace {

TEST(Golden, ComputedVectorsMatchTheFile) {
  const std::string computed = test::golden_vectors();
  if (std::getenv("KIMBERLITE_WRITE_VECTORS") != nullptr)
    std::ofstream(test::vector_path("golden.txt"), std::ios::binary) << computed;
  const std::vector<std::string> expected = test::split(test::read_vector_file("golden.txt"), '\n');
  const std::vector<std::string> found = test::split(computed, '\n');
  ASSERT_EQ(found.size(), expected.size());
  for (std::size_t i = 0; i < found.size(); ++i) {
    EXPECT_EQ(found[i].substr(0, 2'000), expected[i].substr(0, 2'000)) << "line " << i + 1;
    EXPECT_TRUE(found[i] == expected[i]) << "line " << i + 1;
  }
}

TEST(Golden, CoversEveryRule) {
  const std::string text = test::golden_vectors();
  for (const char* kind :
       {"\ntagged|kimberlite/v1/vector/Event/incident_report|", "\nsignature|", "\nsigned-envelope|",
        "\naccepted-leaf|", "\nleaf|", "\nlog-root|", "\nmap-leaf|", "\nmap-root|", "\ncheckpoint|", "\nnote-key|",
        "\nvalidators|", "\ntagged|kimberlite/v1/genesis|", "\ntagged|kimberlite/v1/envelope|"}) {
    EXPECT_NE(text.find(kind), std::string::npos) << kind;
  }
}

// Every digest, key and root that proto/README.md shows must be in the golden vectors.
TEST(Golden, ExamplesOfTheReadmeAreVectors) {
  const std::string vectors = test::read_vector_file("golden.txt");
  const std::string readme = test::read_vector_file("../../../proto/README.md");
  constexpr std::size_t kDigits = 64;
  std::size_t shown = 0;
  for (std::size_t at = 0; at < readme.size(); ++at) {
    const std::size_t end = std::min(readme.find_first_not_of("0123456789abcdef", at), readme.size());
    if (end - at == kDigits) {
      EXPECT_NE(vectors.find(readme.substr(at, kDigits)), std::string::npos) << readme.substr(at, kDigits);
      ++shown;
    }
    at = end;
  }
  EXPECT_GE(shown, 10U);
}

/// Runs check.py on `file`, and returns its status. The lines that it rejects are written to the file `wrong`.
int run_check(const std::string& file, const std::string& wrong) {
  const std::string command =
      "python3 '" + test::vector_path("check.py") + "' '" + file + "' >/dev/null 2>'" + wrong + "'";
  return std::system(command.c_str());  // NOLINT(concurrency-mt-unsafe): a test of one thread
}

TEST(Golden, AnotherProgramAgrees) {
  EXPECT_EQ(run_check(test::vector_path("golden.txt"), "/dev/null"), 0);
}

TEST(Golden, TheOtherProgramDetectsAlteredLines) {
  std::string text = test::read_vector_file("golden.txt");
  const std::vector<std::string> kinds{"tagged|", "signature|", "map-root|", "checkpoint|"};
  for (const std::string& kind : kinds) {
    char& last = text[text.find('\n', text.find("\n" + kind) + 1) - 1];
    last = last == '0' ? '1' : '0';
  }
  const std::string file = ::testing::TempDir() + "kimberlite_altered_vectors.txt";
  std::ofstream(file, std::ios::binary) << text;
  EXPECT_NE(run_check(file, file + ".wrong"), 0);
  std::ifstream stream(file + ".wrong");
  const std::string wrong(std::istreambuf_iterator<char>(stream), {});
  for (const std::string& kind : kinds) EXPECT_NE(wrong.find("wrong: " + kind), std::string::npos) << kind;
}

}  // namespace
}  // namespace kimberlite
