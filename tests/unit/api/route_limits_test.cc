// Tests that requests which are stuck delay only the routes that share their limit, and how further requests queue.
#include "node/api/http/route_limits.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <cstddef>
#include <future>
#include <list>
#include <memory>
#include <semaphore>
#include <set>
#include <string>
#include <vector>

#include "node/api/http/http_handler.h"
#include "node/api/http/internal/request_queue.h"
#include "tests/unit/api/http_client.h"
#include "tests/unit/api/log_fixture.h"

namespace kimberlite::api {
namespace {

/// A server in whose backend all requests with an access token, and all submissions, wait until they are released.
class StuckRoutes : public testing::Test {
 protected:
  StuckRoutes() {
    HttpBackend backend = log_.backend();
    const auto stick = [this, released = release_.get_future().share()] {
      stuck_.release();
      released.wait();
      return fail(Reason::NOT_FOUND, "test", "released");
    };
    backend.authorize = [stick](const access::Caller& caller, const auto&) -> Result<access::Reader> {
      if (!caller.access_token.empty()) return stick();
      return access::Reader{.scope = access::AccessScope::kEverything, .is_local = true};
    };
    backend.submit = [stick](const std::string&) { return stick(); };
    server_ = HttpServer::start("127.0.0.1:0", std::move(backend)).value();
  }

  /// Sends one request more than the route may run, and waits until the others are stuck.
  void fill(const std::string& target, bool is_post = false) {
    const RouteLimit& limit = limit_of({.target = target, .is_post = is_post});
    filled_.insert(&limit);
    for (std::size_t count = 0; count <= limit.running_max; ++count)
      clients_.emplace_back(server_->port())
          .send((is_post ? "POST " : "GET ") + target + " HTTP/1.1\r\nHost: n\r\nAuthorization: Bearer AAAA\r\n\r\n");
    for (std::size_t count = 0; count < limit.running_max; ++count)
      ASSERT_TRUE(stuck_.try_acquire_for(std::chrono::minutes(1))) << target;
  }

  LogFixture log_{1};
  std::counting_semaphore<> stuck_{0};
  std::unique_ptr<HttpServer> server_;
  std::promise<void> release_;  // destroyed before the server, which releases its threads
  std::list<HttpClient> clients_;
  std::set<const RouteLimit*> filled_;
};

TEST_F(StuckRoutes, LeaveThreadsForAllOtherRoutes) {
  for (const char* target :
       {"/v1/office/companies", "/v1/office-notes", "/v1/parcels", "/v1/parcels?wait_for=9",
        "/v1/concerns?number=BW-0000001", "/v1/custody/BW-0000001", "/v1/trade-draft", "/v1/proof/network"})
    fill(target);
  fill("/v1/origin_flows?year=2007");
  EXPECT_EQ(&limit_of({.target = "/v1/holdings?origin=ZW"}), &limits::kWholeTrade);
  fill("/v1/document/BW-" + std::string(64, 'a'));
  fill("/v1/office/companies", true);
  fill("/v1/envelope", true);

  for (const char* target : {"/livez", "/readyz", "/metrics", "/checkpoint", "/tile/0/000.p/1", "/v1/blocks", "/",
                             "/v1/check?number=BW-0000001"}) {
    const auto reply = HttpClient(server_->port()).send_request("GET", target);
    EXPECT_EQ(reply.value_or(HttpReply()).status, 200U) << target;
  }
  EXPECT_FALSE(stuck_.try_acquire()) << "no route runs more requests than its limit";
  EXPECT_FALSE(filled_.contains(&limit_of({.target = "/v1/status"})));
  release_.set_value();
  for (HttpClient& client : clients_) EXPECT_TRUE(client.read());
}

/// Runs requests on one thread. A request that is submitted from within another one finds that one running.
class QueuedRequests : public testing::Test {
 protected:
  void submit(RequestQueue& queue, const std::string& name) {
    queue.run(
        context_.get_executor(), [this, name] { outcomes_.push_back(name + " ran"); },
        [this, name] { outcomes_.push_back(name + " refused"); });
  }

  boost::asio::io_context context_;
  std::vector<std::string> outcomes_;
};

TEST_F(QueuedRequests, RunInOrderUnlessTheQueueIsFull) {
  RequestQueue queue({.running_max = 1, .waiting_max = 2}, std::chrono::hours(1));
  queue.run(context_.get_executor(), [&] {
    for (const char* name : {"a", "b", "c"}) submit(queue, name);
    queue.run(context_.get_executor(), [&] { outcomes_.emplace_back("transfer ran"); });
  });
  context_.run();
  submit(queue, "d");
  EXPECT_THAT(outcomes_, testing::ElementsAre("c refused", "a ran", "b ran", "transfer ran", "d ran"));
}

TEST_F(QueuedRequests, AreRefusedIfTheirTurnComesTooLate) {
  RequestQueue queue({.running_max = 1, .waiting_max = 1}, std::chrono::milliseconds(1));
  queue.run(context_.get_executor(), [&] {
    submit(queue, "a");
    context_.run();
  });
  submit(queue, "b");
  EXPECT_THAT(outcomes_, testing::ElementsAre("a refused", "b ran"));
}

}  // namespace
}  // namespace kimberlite::api
