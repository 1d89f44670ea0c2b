// A fixture for the tests of the office's records: BW's real store and an in-memory ledger, reached through the same
// JSON requests as over HTTP.
#pragma once

#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <ostream>
#include <string>
#include <vector>

#include "node/office/requests.h"
#include "tests/world/ledger.h"
#include "tests/world/temporary_folder.h"

namespace boost::json {
/// Makes failed assertions print an object as JSON instead of as bytes.
inline void PrintTo(const object& value, std::ostream* out) {
  *out << value;
}
}  // namespace boost::json

namespace kimberlite::office {

namespace json = boost::json;

inline const User kOfficer{User::Role::kOfficer, "BW-AUTHORITY"};
inline const User kSecondOfficer{User::Role::kOfficer, "BW-AIRPORT"};
/// The trader that the certificates of the test world name.
inline const User kTrader{User::Role::kTrader, "BW-TRADER-01"};
inline const User kOtherTrader{User::Role::kTrader, "BW-TRADER-02"};
inline const User kAdministrator{User::Role::kAdministrator, "BW-ADMIN-1"};
inline const User kAnonymous{};

/// Returns `object` with the fields of `changes`.
json::object changed(json::object object, const json::object& changes);
/// Returns "ok", or the reason code and the field, such as "NOT_FOUND id".
std::string outcome(const Result<json::object>& response);
/// Returns the response. Throws if it is an error.
json::object accepted(const Result<json::object>& response);

class OfficeFixture : public testing::Test {
 protected:
  OfficeFixture();

  [[nodiscard]] std::filesystem::path file() const { return folder_.path() / kStoreFileName; }
  Session session_of(Store& store, const User& user);
  /// Answers a request with the given store. Thread-safe if each thread has its own store and `send_notice_` is null.
  Result<json::object> request(Store& store, const User& user, const Request& sent);
  Result<json::object> get(const User& user, const std::string& target);
  /// Fails the test if the request changes a record without an entry in the activity log.
  Result<json::object> post(const User& user, const std::string& resource, const json::object& body);
  /// Returns the array that a GET of `target` returns under the resource's name.
  json::array list(const User& user, const std::string& target);
  /// Posts each body from its own thread and connection, and returns how many requests succeeded.
  std::size_t post_concurrently(const User& user, const std::string& resource, const std::vector<json::object>& bodies);
  /// Runs "INSERT INTO `insertion`" for `count` rows. The row's number is `i`, from 1.
  void insert_rows(std::int64_t count, const std::string& insertion);
  /// Copy the store, and put that copy in its place. The ledger stays as it is.
  void back_up();
  void restore();
  void save_sample_company(const std::string& trader, const std::string& name = "Sample Gems NV");
  void advance_ms(std::int64_t time_ms) { now_.value += time_ms; }

  test::TemporaryFolder folder_;
  Store store_ = Store::create(file()).value();
  Store notes_ = Store::create(folder_.path() / kNotesFileName, StoreKind::kNotes).value();
  test::World world_ = test::new_world();
  TimeMs now_ = parse_time("2027-01-04T09:00:00Z").value();
  std::int64_t clock_ahead_ms_ = 0;  ///< how far the machine's clock is ahead of the network's time, `now_`
  std::int64_t recent_signatures_ = 0;
  bool is_ledger_current_ = true;
  std::vector<Notice> notices_;
  SendNotice send_notice_ = [this](const Notice& notice) {
    notices_.push_back(notice);
    return !notice.company.email.empty();
  };
};

}  // namespace kimberlite::office
