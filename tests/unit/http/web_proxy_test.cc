#include "cli/http/web_proxy.h"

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
    EXPECT_TRUE(bypasses_proxy({host, "443"}, "")) << host;
  for (const char* host : {"192.0.2.7", "ledger.example", "notlocalhost"})
    EXPECT_FALSE(bypasses_proxy({host, "443"}, "")) << host;
}

TEST(WebProxy, NoProxyListsDomainsAndAddresses) {
  for (const char* list : {"*", "example", ".example", "*.example", "other.test, Ledger.Example"})
    EXPECT_TRUE(bypasses_proxy({"ledger.example", "443"}, list)) << list;
  for (const char* list : {"ample", "edger.example", "www.ledger.example", ",."})
    EXPECT_FALSE(bypasses_proxy({"ledger.example", "443"}, list)) << list;
  EXPECT_TRUE(bypasses_proxy({"192.0.2.7", "443"}, "192.0.2.7"));
  EXPECT_FALSE(bypasses_proxy({"192.0.2.7", "443"}, "2.7"));
}

TEST(WebProxy, NoProxyListsRangesAndPorts) {
  for (const char* list : {"192.0.2.0/24", "10.0.0.0/8,192.0.0.0/16", "192.0.2.7:443", "*:443"})
    EXPECT_TRUE(bypasses_proxy({"192.0.2.7", "443"}, list)) << list;
  for (const char* list : {"192.0.2.8/29", "192.0.2.0/33", "192.0.2.0/", "192.0.2.7:80", "2001:db8::/32", "*:80"})
    EXPECT_FALSE(bypasses_proxy({"192.0.2.7", "443"}, list)) << list;
  for (const char* list : {"2001:db8::/32", "2001:DB8:0::7", "[2001:db8::7]", "[2001:db8::7]:443"})
    EXPECT_TRUE(bypasses_proxy({"2001:db8::7", "443"}, list)) << list;
  for (const char* list : {"2001:db9::/32", "[2001:db8::7]:80", "0.0.0.0/0"})
    EXPECT_FALSE(bypasses_proxy({"2001:db8::7", "443"}, list)) << list;
  EXPECT_TRUE(bypasses_proxy({"ledger.example", "443"}, ".example:443"));
  EXPECT_FALSE(bypasses_proxy({"ledger.example", "443"}, ".example:80,0.0.0.0/0"));
}

}  // namespace
}  // namespace kimberlite::cli
