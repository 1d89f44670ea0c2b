// Fuzzes the requests for an office's private records. Each line of the input is one request: a digit for the user, the
// target, and for a POST a space and the body. No request may fail in the store, and a trader must never get the name
// of another trader's company.
#include <boost/json.hpp>
#include <sstream>

#include "edits.h"
#include "node/office/requests.h"
#include "proto/base/assert.h"
#include "proto/base/json_object.h"

namespace {

using namespace kimberlite;
using namespace kimberlite::office;

constexpr int kRequestsMax = 8;
constexpr std::string_view kPrivateName = "Sample Private Gems 5d0c1e7a";

class EmptyLedger : public StateReader {
 public:
  [[nodiscard]] std::optional<std::string> get(std::string_view /*key*/) const override { return std::nullopt; }
};

User user_of(char digit) {
  if (digit == '0') return {User::Role::kOfficer, "BW-AUTHORITY"};
  return digit == '1' ? User{User::Role::kTrader, "BW-TRADER-01"} : User{};
}

/// Returns a store with the company of a trader who makes no requests. SQLite makes a temporary one for an empty path.
Store store_with_private_company() {
  Store store = Store::create({}).value();
  store.execute("INSERT INTO companies VALUES ('BW-TRADER-02', ?, '', '', '', 0)", {kPrivateName}).value();
  return store;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string input = fuzz::text_of(data, size);
  if (input.contains(kPrivateName)) return 0;
  Store store = store_with_private_company();
  const EmptyLedger ledger;
  std::istringstream lines(input);
  std::string line;
  for (int count = 0; count < kRequestsMax && std::getline(lines, line) && !line.empty(); ++count) {
    const std::string_view text = std::string_view(line).substr(1);
    const std::size_t space = text.find(' ');
    const bool is_post = space != std::string_view::npos;
    Session session{store, ledger, "BW", TimeMs{kDayMs}, user_of(line.front())};
    const auto response =
        respond(session, {text.substr(0, space), is_post, is_post ? text.substr(space) : ""}, nullptr);
    if (!response) {
      KIMBERLITE_ASSERT(error_for_user(response.error()).reason != Reason::UNAVAILABLE, "no request breaks the store");
      continue;
    }
    const std::string sent = boost::json::serialize(*response);
    KIMBERLITE_ASSERT(parse_object(sent, "response").has_value(), "every response is valid JSON in UTF-8");
    KIMBERLITE_ASSERT(session.user.is_officer() || !sent.contains(kPrivateName), "only officers see other companies");
  }
  return 0;
}
