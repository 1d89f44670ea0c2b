#include "node/tables/connection_pool.h"

#include <sys/stat.h>

#include <algorithm>
#include <iterator>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "node/tables/refusals.h"
#include "node/tables/row_filter.h"

namespace kimberlite::tables {

struct ConnectionPool::IdleConnections {
  using Clock = std::chrono::steady_clock;

  /// Identifies a file by device and inode. The inode number cannot be reused while a connection keeps the file open.
  struct FileIdentity {
    dev_t device{};
    ino_t inode{};
    friend bool operator==(const FileIdentity&, const FileIdentity&) = default;
  };

  /// The files as they were when a connection was opened. A missing file has no identity.
  struct Files {
    std::optional<FileIdentity> tables;
    std::optional<FileIdentity> opened;
    std::optional<FileIdentity> refusals;
    friend bool operator==(const Files&, const Files&) = default;
  };

  /// Which decrypted values a connection shows.
  enum class Values { kNone, kOwn, kAll };

  /// The properties of a reader that determine its files and its row filter.
  struct FilterKey {
    access::AccessScope scope;
    std::string participant;
    std::string trader;
    Values values;
    bool has_refusals;
    friend bool operator==(const FilterKey&, const FilterKey&) = default;
  };

  /// An open connection, with its row filter and the files that it refers to.
  struct Connection {
    std::unique_ptr<Database> database;
    FilterKey filter_key;
    Files files;
    std::optional<std::string> schema;  ///< The result of schema_of() before the row filter was applied.
    Clock::time_point opened;
  };

  static std::optional<FileIdentity> identity_of(const std::filesystem::path& file) {
    struct stat found{};
    if (file.empty() || ::stat(file.c_str(), &found) != 0) return std::nullopt;
    return FileIdentity{found.st_dev, found.st_ino};
  }

  /// Returns a text that changes with each migration of the tables, or nothing if they are not ready. A row filter is
  /// derived from the schema, so it would not cover a table or column that a migration adds.
  static std::optional<std::string> schema_of(Database& database) {
    auto row = database.prepare("SELECT schema_version || ' ' || version FROM main.tables, pragma_schema_version");
    if (!row || !row->step().value_or(false)) return std::nullopt;
    return row->text(0);
  }

  static Values values_for(const access::Reader& reader, const Files& files) {
    if (!files.opened) return Values::kNone;
    if (access::may_open_values(reader)) return Values::kAll;
    return reader.is_local_trader ? Values::kOwn : Values::kNone;
  }

  std::optional<Connection> take(const FilterKey& filter_key, const Files& files) {
    const auto is_replaced = [&](const Connection& one) {
      return one.files.tables != files.tables ||
             (one.filter_key.values != Values::kNone && one.files.opened != files.opened) ||
             (one.filter_key.has_refusals && filter_key.has_refusals && one.files.refusals != files.refusals);
    };
    const std::lock_guard lock(mutex);
    std::erase_if(connections, [&](const Connection& one) {
      return is_replaced(one) || Clock::now() - one.opened > kConnectionAgeMax;
    });
    // The connection that was used last has the most useful caches.
    const auto found = std::ranges::find(connections.rbegin(), connections.rend(), filter_key, &Connection::filter_key);
    if (found == connections.rend()) return std::nullopt;
    std::optional<Connection> taken = std::move(*found);
    connections.erase(std::next(found).base());
    return taken;
  }

  void put(Connection one) {
    const std::lock_guard lock(mutex);
    if (connections.size() == kIdleConnectionsMax) connections.erase(connections.begin());
    connections.push_back(std::move(one));
  }

  std::mutex mutex;
  std::vector<Connection> connections;  ///< Ordered by idle time, longest first.
};

ConnectionPool::ConnectionPool() : idle_(std::make_shared<IdleConnections>()) {}

Result<ConnectionPool::Lease> ConnectionPool::borrow(const std::filesystem::path& file,
                                                     const std::filesystem::path& refusals,
                                                     const access::Reader& reader,
                                                     const std::filesystem::path& opened) {
  using Values = IdleConnections::Values;
  const auto identify = [&] {
    return IdleConnections::Files{IdleConnections::identity_of(file), IdleConnections::identity_of(opened),
                                  IdleConnections::identity_of(refusals)};
  };
  const IdleConnections::Files files = identify();
  const Values values = IdleConnections::values_for(reader, files);
  const bool has_refusals = files.refusals && access::may_read_refusals(reader);
  const IdleConnections::FilterKey filter_key{reader.scope, reader.participant, reader.trader, values, has_refusals};
  auto connection = idle_->take(filter_key, files);
  if (connection && IdleConnections::schema_of(*connection->database) != connection->schema) connection.reset();
  bool is_complete = true;
  if (!connection) {
    TRY_ASSIGN(auto database, Database::open(values == Values::kAll ? opened : file, Database::Mode::kRead));
    auto schema = IdleConnections::schema_of(database);
    TRY(apply_row_filter(database, reader, values == Values::kOwn ? opened : std::filesystem::path()));
    TRY_ASSIGN(const bool shows_refusals, has_refusals ? add_refusals(database, refusals) : false);
    is_complete = schema && shows_refusals == has_refusals;
    connection = {std::make_unique<Database>(std::move(database)), filter_key, files, std::move(schema),
                  IdleConnections::Clock::now()};
  }
  // If a file was replaced while it was being opened, the connection may refer to either file, so do not reuse it.
  const bool is_reusable = is_complete && files.tables && identify() == files;
  Database* const lent = connection->database.release();
  return Lease(lent, [idle = idle_, filter_key, files, schema = connection->schema, since = connection->opened,
                      is_reusable](Database* returned) {
    std::unique_ptr<Database> own(returned);
    own->cancel_when([] { return false; });
    if (is_reusable) idle->put({std::move(own), filter_key, files, schema, since});
  });
}

}  // namespace kimberlite::tables
