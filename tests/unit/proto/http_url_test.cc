#include "proto/base/http_url.h"

#include <gtest/gtest.h>

namespace kimberlite {
namespace {

TEST(HttpUrl, Authorities) {
  EXPECT_EQ(parse_http_authority("node.example:7300"), (HttpAuthority{"node.example", "7300"}));
  EXPECT_EQ(parse_http_authority("192.0.2.7"), (HttpAuthority{"192.0.2.7", ""}));
  EXPECT_EQ(parse_http_authority("[2001:db8::1]:7300"), (HttpAuthority{"2001:db8::1", "7300"}));
  EXPECT_EQ(parse_http_authority("[::1]"), (HttpAuthority{"::1", ""}));
  for (const char* other : {"::1:7300", "[::1", "[::1]7300", "host:x", "host:65536", "host:0", "user@host", "host/path",
                            "two words", "http://host"}) {
    EXPECT_EQ(parse_http_authority(other), std::nullopt) << other;
  }
}

TEST(HttpUrl, AuthoritiesRoundTrip) {
  for (const char* text : {"node.example:7300", "192.0.2.7", "[2001:db8::1]:7300", "[::1]"})
    EXPECT_EQ(parse_http_authority(text)->to_string(), text);
}

TEST(HttpUrl, Urls) {
  EXPECT_EQ(parse_http_url("http://[::1]:7300/logs/kp?x=1"), (HttpUrl{"http", {"::1", "7300"}, "/logs/kp?x=1"}));
  EXPECT_EQ(parse_http_url("HTTPS://node.example"), (HttpUrl{"https", {"node.example", ""}, "/"}));
  EXPECT_EQ(parse_http_url("http://node.example?x"), (HttpUrl{"http", {"node.example", ""}, "/?x"}));
  for (const char* other : {"", "node.example:7300", "ftp://node.example/", "http:/path", "http://", "http:///path",
                            "http://node.example/#part", "http://node example/", "http://user@node.example/"}) {
    EXPECT_EQ(parse_http_url(other), std::nullopt) << other;
  }
}

}  // namespace
}  // namespace kimberlite
