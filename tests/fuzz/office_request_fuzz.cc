// Fuzzes the requests for an office's private records. Each line of the input is one request: a digit for the user, the
// target, and for a POST a space and the body. No request may fail in the store, and a trader must never get the name
// of another trader's company or employee. $ID stands for the latest link's token or attachment's id, and $KEY for the
// user's key.
#include <absl/strings/str_replace.h>

#include <boost/json.hpp>
#include <filesystem>
#include <sstream>

#include "edits.h"
#include "node/office/requests.h"
#include "proto/base/assert.h"
#include "proto/base/json_object.h"
#include "proto/text/message_json.h"
#include "tests/world/ledger.h"
#include "tests/world/temporary_folder.h"

namespace {

using namespace kimberlite;
using namespace kimberlite::office;

constexpr int kRequestsMax = 8;
constexpr std::string_view kPrivateName = "Sample Private Gems 5d0c1e7a";

/// Returns a ledger on which BW has issued one certificate to BW-TRADER-01.
test::World world_with_certificate() {
  test::World world = test::new_world();
  test::accept(world, test::office_key("BW"), test::production(world, test::kNumber, "EC"));
  return world;
}

User user_of(char digit) {
  if (digit == '0') return {User::Role::kOfficer, "BW-AUTHORITY", test::office_key("BW").public_key().hex()};
  if (digit == '1') return {User::Role::kTrader, "BW-TRADER-01", test::trader("BW").public_key().hex()};
  if (digit == '3') return {User::Role::kAdministrator, "BW-ADMIN-1"};
  return digit == '4' ? User{User::Role::kOfficer, "BW", test::root("BW").public_key().hex(), true} : User{};
}

Session session_of(const User& user, Store& store, Store& notes, const std::filesystem::path& data_dir) {
  static const test::World kWorld = world_with_certificate();
  Session session{store, kWorld.state(), "BW", kWorld.now(), user, std::string(test::world_chain_id().view())};
  session.position.block_time = kWorld.now();
  session.deletion_time = kWorld.now();
  session.data_dir = data_dir;
  session.count_signatures = [](const auto& keys, TimeMs /*since*/) { return std::ssize(keys); };
  session.use_notes = [&notes](bool /*is_write*/, const auto& work) { return work(notes); };
  session.visit_all_records = [](std::string_view prefix, const auto& visit) -> Result<void> {
    for (const auto& [key, value] : kWorld.state().records())
      if (key.starts_with(prefix)) TRY(visit(value));
    return {};
  };
  session.visit_new_records = session.visit_all_records;
  return session;
}

/// Returns a store with the company of a trader who makes no requests. SQLite makes a temporary one for an empty path.
Store store_with_private_company() {
  Store store = Store::create({}).value();
  store.execute("INSERT INTO companies VALUES ('BW-TRADER-02', ?, '', '', '', 0)", {kPrivateName}).value();
  store
      .execute("INSERT INTO people (kind, holder, name, email) VALUES ('trader', 'BW-TRADER-02', ?, '')",
               {kPrivateName})
      .value();
  return store;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string input = fuzz::text_of(data, size);
  if (input.contains(kPrivateName)) return 0;
  Store store = store_with_private_company();
  Store notes = Store::create({}, StoreKind::kNotes).value();
  const test::TemporaryFolder folder;
  std::string random_id;
  std::istringstream lines(input);
  std::string line;
  for (int count = 0; count < kRequestsMax && std::getline(lines, line) && !line.empty(); ++count) {
    const User user = user_of(line.front());
    const std::string filled = absl::StrReplaceAll(line.substr(1), {{"$ID", random_id}, {"$KEY", user.public_key}});
    const std::string_view text = filled;
    const std::size_t space = text.find(' ');
    const bool is_post = space != std::string_view::npos;
    Session session = session_of(user, store, notes, folder.path());
    const auto response =
        respond(session, {text.substr(0, space), is_post, is_post ? text.substr(space) : ""}, nullptr);
    if (!response) {
      KIMBERLITE_ASSERT(error_for_user(response.error()).reason != Reason::UNAVAILABLE, "no request breaks the store");
      continue;
    }
    for (const char* field : {"token", "id"})
      if (const auto* value = response->if_contains(field); value != nullptr && value->is_string())
        random_id = text_at(*response, field);
    const std::string sent = boost::json::serialize(*response);
    KIMBERLITE_ASSERT(parse_object(sent, "response").has_value(), "every response is valid JSON in UTF-8");
    const bool has_link = text.starts_with(kEnrolmentResource);
    KIMBERLITE_ASSERT(user.is_officer() || user.administers() || has_link || !sent.contains(kPrivateName),
                      "only the office and the holder of a link see other companies");
  }
  return 0;
}
