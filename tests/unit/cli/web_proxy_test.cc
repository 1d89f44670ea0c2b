#include "cli/nodes/web_proxy.h"

#include <gtest/gtest.h>

namespace kimberlite::cli {
namespace {

TEST(WebProxy, ReadsTheUsualFormsOfTheVariable) {
  for (const char* text : {"http://proxy.example:3128", "http://proxy.example:3128/", "proxy.example:3128"})
    EXPECT_EQ(parse_web_proxy(text).value().server.to_string(), "proxy.example:3128") << text;
  EXPECT_EQ(parse_web_proxy("http://proxy.example").value().server.port, "80");
  EXPECT_EQ(parse_web_proxy("http://[2001:db8::1]:8080").value().server.host, "2001:db8::1");
  EXPECT_EQ(parse_web_proxy("http://officer:p%40ss%2F@proxy.example:3128").value().authorization,
            "Basic b2ZmaWNlcjpwQHNzLw==");
  for (const char* text :
       {"socks5://proxy.example:1080", "https://proxy.example", "http://", "http://proxy.example/path"})
    EXPECT_FALSE(parse_web_proxy(text)) << text;
}

TEST(WebProxy, IsNeverUsedForLoopback) {
  for (const char* host : {"127.0.0.1", "127.8.9.10", "::1", "localhost", "bw.localhost"})
    EXPECT_TRUE(bypasses_proxy(host, "")) << host;
  for (const char* host : {"192.0.2.7", "ledger.example", "notlocalhost"})
    EXPECT_FALSE(bypasses_proxy(host, "")) << host;
}

TEST(WebProxy, NoProxyListsDomainsAndAddresses) {
  for (const char* list : {"*", "example", ".example", "*.example", "other.test, Ledger.Example"})
    EXPECT_TRUE(bypasses_proxy("ledger.example", list)) << list;
  for (const char* list : {"ample", "edger.example", "www.ledger.example", ",."})
    EXPECT_FALSE(bypasses_proxy("ledger.example", list)) << list;
  EXPECT_TRUE(bypasses_proxy("192.0.2.7", "192.0.2.7"));
  EXPECT_FALSE(bypasses_proxy("192.0.2.7", "2.7"));
}

}  // namespace
}  // namespace kimberlite::cli
