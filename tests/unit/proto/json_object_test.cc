// Tests the parsing of untrusted JSON objects. A duplicate key is rejected at any depth.
#include "proto/base/json_object.h"

#include <gtest/gtest.h>

namespace kimberlite {
namespace {

TEST(JsonObject, ParsesValidObject) {
  const auto object = parse_object(R"({"a":1,"b":{"a":[{"a":1},{"a":2}]},"c":"a"})", "EVENT");
  ASSERT_TRUE(object) << object.error().to_string();
  EXPECT_EQ(object->size(), 3U);
}

TEST(JsonObject, AByteOrderMarkIsSkipped) {
  EXPECT_TRUE(parse_object("\xEF\xBB\xBF{}", "EVENT"));
}

TEST(JsonObject, RejectsDuplicateKeys) {
  for (const char* text : {R"({"number":"BW-0000001","number":"BW-0000002"})", R"({"x":[{"number":1,"number":1}]})",
                           R"({"x":{"number":{},"y":{"number":1},"number":0}})", R"({"num\u0062er":1,"number":2})"}) {
    const auto object = parse_object(text, "EVENT");
    ASSERT_FALSE(object) << text;
    EXPECT_EQ(object.error().reason, Reason::BAD_REQUEST);
    EXPECT_EQ(object.error().field, "EVENT");
    EXPECT_EQ(object.error().message.text(), "the JSON key \"number\" appears twice") << text;
  }
}

TEST(JsonObject, RejectsInvalidJsonAndNonObjects) {
  for (const char* text : {"", "{", "[]", "1", "\"a\"", "{\"a\":1} x", "{\"a\":1,}"})
    EXPECT_FALSE(parse_object(text, "EVENT")) << text;
}

}  // namespace
}  // namespace kimberlite
