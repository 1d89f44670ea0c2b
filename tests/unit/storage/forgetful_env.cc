#include "tests/unit/storage/forgetful_env.h"

#include <rocksdb/file_system.h>

#include <mutex>
#include <utility>

#include "proto/base/assert.h"

namespace kimberlite::storage::testing {

// Tracks how much of each written file would survive a power cut. Each file operation holds the mutex throughout, so
// that no other thread changes a file while step() reads the folder.
struct ForgetfulEnv::State {
  struct File {
    std::uint64_t size{};
    std::uint64_t synced{};
    bool named{};  // the file's directory entry is durable
  };

  std::mutex mutex;
  std::map<std::string, File> files;
  bool ignores_syncs{};
  std::filesystem::path folder;
  std::vector<PowerCut> cuts;
  std::function<void(FolderImage)> report;

  void step(const std::string& current_file) const {
    for (const PowerCut& cut : cuts) report(left_by(cut, current_file));
  }

  [[nodiscard]] FolderImage left_by(const PowerCut& cut, const std::string& current_file) const {
    FolderImage image;
    for (const auto& entry : std::filesystem::directory_iterator(folder)) {
      const std::string name = entry.path().filename().string();
      // RocksDB never reads its diagnostic logs, which change between any two steps.
      if (name.starts_with("LOG")) continue;
      std::string bytes;
      KIMBERLITE_ASSERT(rocksdb::ReadFileToString(rocksdb::Env::Default(), entry.path().string(), &bytes).ok(),
                        "a file of the store can be read");
      if (const auto tracked = files.find(entry.path().string()); tracked != files.end()) {
        const File& file = tracked->second;
        const std::uint64_t unsynced = tracked->first == current_file ? file.size - file.synced : 0;
        const std::uint64_t kept = file.synced + unsynced * cut.torn_percent / 100;
        if (!file.named && kept == 0) continue;
        bytes.resize(kept);
        if (cut.lengths_stay) bytes.resize(file.size);
      }
      image.emplace(name, std::move(bytes));
    }
    return image;
  }

  void change(const std::string& name, const auto& what) {
    const auto found = files.find(name);
    if (found != files.end()) what(found->second);
  }
};

namespace {

using rocksdb::IODebugContext;
using rocksdb::IOOptions;
using rocksdb::IOStatus;

// Skips the real sync, which makes the tests a hundred times faster.
template <typename State>
class ForgetfulFile final : public rocksdb::FSWritableFileOwnerWrapper {
 public:
  ForgetfulFile(std::unique_ptr<rocksdb::FSWritableFile> target, std::string name, std::shared_ptr<State> state)
      : FSWritableFileOwnerWrapper(std::move(target)), name_(std::move(name)), state_(std::move(state)) {}

  IOStatus Append(const rocksdb::Slice& data, const IOOptions& options, IODebugContext* debug) override {
    const std::scoped_lock lock(state_->mutex);
    IOStatus status = FSWritableFileOwnerWrapper::Append(data, options, debug);
    state_->change(name_, [&](auto& file) { file.size += data.size(); });
    state_->step(name_);
    return status;
  }
  IOStatus Append(const rocksdb::Slice& data, const IOOptions& options,
                  const rocksdb::DataVerificationInfo& /*verification*/, IODebugContext* debug) override {
    return Append(data, options, debug);
  }
  IOStatus Sync(const IOOptions& options, IODebugContext* debug) override {
    const std::scoped_lock lock(state_->mutex);
    IOStatus status = FSWritableFileOwnerWrapper::Flush(options, debug);
    state_->step(name_);
    state_->change(name_, [this](auto& file) {
      if (!state_->ignores_syncs) file.synced = file.size;
    });
    return status;
  }
  IOStatus Fsync(const IOOptions& options, IODebugContext* debug) override { return Sync(options, debug); }
  IOStatus RangeSync(std::uint64_t /*offset*/, std::uint64_t /*bytes*/, const IOOptions& /*options*/,
                     IODebugContext* /*debug*/) override {
    return IOStatus::OK();
  }
  IOStatus Close(const IOOptions& options, IODebugContext* debug) override {
    const std::scoped_lock lock(state_->mutex);
    state_->step(name_);
    return FSWritableFileOwnerWrapper::Close(options, debug);
  }

 private:
  const std::string name_;
  const std::shared_ptr<State> state_;
};

template <typename State>
class ForgetfulDirectory final : public rocksdb::FSDirectory {
 public:
  ForgetfulDirectory(std::string name, std::shared_ptr<State> state)
      : name_(std::move(name)), state_(std::move(state)) {}

  IOStatus Fsync(const IOOptions& /*options*/, IODebugContext* /*debug*/) override {
    const std::scoped_lock lock(state_->mutex);
    state_->step(name_);
    for (auto& [name, file] : state_->files) file.named = true;
    return IOStatus::OK();
  }
  IOStatus Close(const IOOptions& /*options*/, IODebugContext* /*debug*/) override { return IOStatus::OK(); }

 private:
  const std::string name_;
  const std::shared_ptr<State> state_;
};

template <typename State>
class ForgetfulFileSystem final : public rocksdb::FileSystemWrapper {
 public:
  explicit ForgetfulFileSystem(std::shared_ptr<State> state)
      : FileSystemWrapper(rocksdb::FileSystem::Default()), state_(std::move(state)) {}

  const char* Name() const override { return "ForgetfulFileSystem"; }

  IOStatus NewWritableFile(const std::string& name, const rocksdb::FileOptions& options,
                           std::unique_ptr<rocksdb::FSWritableFile>* result, IODebugContext* debug) override {
    const std::scoped_lock lock(state_->mutex);
    std::unique_ptr<rocksdb::FSWritableFile> target;
    IOStatus status = FileSystemWrapper::NewWritableFile(name, options, &target, debug);
    if (!status.ok()) return status;
    state_->files[name] = {};
    state_->step(name);
    *result = std::make_unique<ForgetfulFile<State>>(std::move(target), name, state_);
    return status;
  }
  IOStatus NewDirectory(const std::string& name, const IOOptions& /*options*/,
                        std::unique_ptr<rocksdb::FSDirectory>* result, IODebugContext* /*debug*/) override {
    *result = std::make_unique<ForgetfulDirectory<State>>(name, state_);
    return IOStatus::OK();
  }
  IOStatus DeleteFile(const std::string& name, const IOOptions& options, IODebugContext* debug) override {
    const std::scoped_lock lock(state_->mutex);
    state_->step(name);
    IOStatus status = FileSystemWrapper::DeleteFile(name, options, debug);
    state_->files.erase(name);
    return status;
  }
  IOStatus RenameFile(const std::string& from, const std::string& to, const IOOptions& options,
                      IODebugContext* debug) override {
    const std::scoped_lock lock(state_->mutex);
    state_->step(from);
    IOStatus status = FileSystemWrapper::RenameFile(from, to, options, debug);
    if (auto file = state_->files.extract(from)) {
      file.key() = to;
      file.mapped().named = true;  // a rename may become durable at any time, even immediately
      state_->files.erase(to);
      state_->files.insert(std::move(file));
    }
    state_->step(to);
    return status;
  }

 private:
  const std::shared_ptr<State> state_;
};

}  // namespace

ForgetfulEnv::ForgetfulEnv()
    : state_(std::make_shared<State>()),
      env_(rocksdb::NewCompositeEnv(std::make_shared<ForgetfulFileSystem<State>>(state_))) {}

ForgetfulEnv::~ForgetfulEnv() = default;

rocksdb::Env& ForgetfulEnv::env() {
  return *env_;
}

void ForgetfulEnv::report_power_cuts(const std::filesystem::path& folder, std::vector<PowerCut> cuts,
                                     std::function<void(FolderImage)> report) {
  const std::scoped_lock lock(state_->mutex);
  state_->folder = folder;
  state_->cuts = std::move(cuts);
  state_->report = std::move(report);
}

void ForgetfulEnv::ignore_syncs() {
  const std::scoped_lock lock(state_->mutex);
  state_->ignores_syncs = true;
}

}  // namespace kimberlite::storage::testing
