#include "node/tables/connection_pool.h"

#include <sys/stat.h>

#include <algorithm>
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

  /// The fields of a reader that determine its row filter.
  struct FilterKey {
    access::AccessScope scope;
    std::string participant;
    std::string trader;
    friend bool operator==(const FilterKey&, const FilterKey&) = default;
  };

  /// An open connection, with its row filter and the file that it refers to.
  struct Connection {
    std::unique_ptr<Database> database;
    FilterKey filter_key;
    FileIdentity file;
    Clock::time_point opened;
  };

  static std::optional<FileIdentity> identity_of(const std::filesystem::path& file) {
    struct stat found{};
    if (::stat(file.c_str(), &found) != 0) return std::nullopt;
    return FileIdentity{found.st_dev, found.st_ino};
  }

  std::optional<Connection> take(const FilterKey& filter_key, const FileIdentity& file) {
    const std::lock_guard lock(mutex);
    std::erase_if(connections, [&](const Connection& one) {
      return one.file != file || Clock::now() - one.opened > kConnectionAgeMax;
    });
    const auto found = std::ranges::find(connections, filter_key, &Connection::filter_key);
    if (found == connections.end()) return std::nullopt;
    std::optional<Connection> taken = std::move(*found);
    connections.erase(found);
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
                                                     const access::Reader& reader) {
  const IdleConnections::FilterKey filter_key{reader.scope, reader.participant, reader.trader};
  const bool everything = reader.scope == access::AccessScope::kEverything;
  const auto identity = IdleConnections::identity_of(file);
  auto connection = identity ? idle_->take(filter_key, *identity) : std::nullopt;
  if (!connection) {
    const auto now = IdleConnections::Clock::now();
    TRY_ASSIGN(auto opened, Database::open(file, Database::Mode::kRead));
    connection = {std::make_unique<Database>(std::move(opened)), filter_key,
                  identity.value_or(IdleConnections::FileIdentity{}), now};
    if (!everything) TRY(apply_row_filter(*connection->database, reader));
  }
  if (everything) TRY(add_refusals(*connection->database, refusals));
  // If the file was replaced while it was being opened, the connection may refer to either file, so do not reuse it.
  const bool known = identity && IdleConnections::identity_of(file) == identity;
  Database* const lent = connection->database.release();
  return Lease(lent, [shelf = idle_, filter_key, file = connection->file, opened = connection->opened, known,
                      everything](Database* returned) {
    std::unique_ptr<Database> own(returned);
    own->cancel_when([] { return false; });
    if (known && (!everything || remove_refusals(*own))) shelf->put({std::move(own), filter_key, file, opened});
  });
}

}  // namespace kimberlite::tables
