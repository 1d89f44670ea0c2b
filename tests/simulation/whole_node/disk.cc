#include "tests/simulation/whole_node/disk.h"

#include <rocksdb/file_system.h>
#include <rocksdb/options.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "node/runtime/core/voting_eligibility.h"
#include "node/runtime/daemon/startup.h"
#include "node/runtime/peers/codec.h"
#include "proto/base/assert.h"
#include "storage/internal/database_import.h"
#include "storage/internal/database_store.h"
#include "tests/simulation/violation.h"

namespace kimberlite::whole_node {
namespace {

const std::string kFolder = "/store";
constexpr std::uint64_t kJournalBlockBytes = 4'096;
const std::string kImportFolder = kFolder + ".import";
/// Sizes of a misdirected write: a page, or a block of the store's write-ahead log.
constexpr std::array<std::size_t, 2> kStrayBytes{4'096, 32'768};

std::string path_of(const std::string& name, const std::string& folder = kFolder) {
  return folder + "/" + name;
}

// Returns an unused folder path for this process, in /dev/shm if possible. Removes leftovers from a killed process that
// had the same PID.
std::filesystem::path new_folder() {
  static std::uint64_t made = 0;
  const std::filesystem::path memory = "/dev/shm";
  auto folder = (std::filesystem::is_directory(memory) ? memory : std::filesystem::temp_directory_path()) /
                ("kimberlite-snapshots-" + std::to_string(getpid()) + "-" + std::to_string(++made));
  std::filesystem::remove_all(folder);
  return folder;
}

// Simulates a misdirected write by copying one block of the file over another. Returns false if the file has fewer than
// two blocks.
bool misdirect(std::string& bytes, simulation::Random& random) {
  const std::size_t size = kStrayBytes[random.below(kStrayBytes.size())];
  const std::size_t places = bytes.size() / size;
  if (places < 2) return false;
  const std::size_t from = random.below(places);
  const std::size_t to = (from + 1 + random.below(places - 1)) % places;
  bytes.replace(to * size, size, bytes.substr(from * size, size));
  return true;
}

// Declines RocksDB's record of its options. Writing and verifying that file takes most of the time of opening a store.
// Nothing reads it later. Newer versions of RocksDB fail without it, and so still get it.
class WithoutOptionsFiles final : public rocksdb::FileSystemWrapper {
 public:
  using FileSystemWrapper::FileSystemWrapper;

  [[nodiscard]] const char* Name() const override { return "WithoutOptionsFiles"; }
  rocksdb::IOStatus NewWritableFile(const std::string& name, const rocksdb::FileOptions& options,
                                    std::unique_ptr<rocksdb::FSWritableFile>* result,
                                    rocksdb::IODebugContext* debug) override {
    static const bool kIsOptional = !rocksdb::DBOptions().fail_if_options_file_error;
    if (kIsOptional && name.contains("/OPTIONS-")) return rocksdb::IOStatus::NotSupported();
    return FileSystemWrapper::NewWritableFile(name, options, result, debug);
  }
};

class ImageFile final : public storage::JournalFile {
 public:
  explicit ImageFile(std::shared_ptr<JournalImage> image) : image_(std::move(image)) {}

  Result<std::string> read(std::uint64_t offset, std::size_t size) override {
    return image_->bytes.substr(static_cast<std::size_t>(offset), size);
  }
  Result<void> write(std::uint64_t offset, std::string_view bytes) override {
    if (image_->bytes_until_power_cut != JournalImage::kNoCut) {
      bytes = bytes.substr(0, std::min<std::uint64_t>(bytes.size(), image_->bytes_until_power_cut));
      image_->bytes_until_power_cut -= bytes.size();
    }
    image_->newest_write = offset;
    image_->bytes.replace(static_cast<std::size_t>(offset), bytes.size(), bytes);
    return {};
  }
  Result<void> sync() override { return {}; }
  [[nodiscard]] std::uint64_t size() const override { return image_->bytes.size(); }

 private:
  std::shared_ptr<JournalImage> image_;
};

}  // namespace

Disk::Disk(const Digest& chain_id, StateChanges genesis_state, std::uint64_t journal_bytes)
    : chain_id_(chain_id),
      genesis_state_(std::move(genesis_state)),
      snapshots_folder_(new_folder()),
      journal_bytes_(journal_bytes),
      files_(rocksdb::NewMemEnv(rocksdb::Env::Default())),
      store_files_(rocksdb::NewCompositeEnv(std::make_shared<WithoutOptionsFiles>(files_->GetFileSystem()))) {}

Disk::~Disk() {
  close();
  delete_snapshots();
}

bool Disk::has_store() const {
  return store_ || files_->FileExists(kFolder + "/CURRENT").ok();
}

std::unique_ptr<storage::StoreImport> Disk::open_import() {
  auto opened = storage::open_import({kFolder, chain_id_, genesis_state_}, *store_files_);
  KIMBERLITE_ASSERT(opened, opened ? "" : opened.error().to_string());
  return *std::move(opened);
}

Result<std::unique_ptr<storage::Store>> Disk::open_store() {
  return storage::open_store({kFolder, chain_id_, genesis_state_}, *store_files_);
}

// Mirrors node startup (node/runtime/daemon/startup.cc), with in-memory files.
DiskContents Disk::open(const PublicKey& key) {
  if (!store_) {
    const bool rotten = std::exchange(store_rotten_, false);
    auto opened = open_store();
    if (!opened && rotten && opened.error().reason == Reason::STORE_CORRUPT) {
      lose_store();
      opened = open_store();
    }
    if (!opened) throw simulation::Violation("S4", "a store cannot be opened: " + opened.error().to_string());
    store_ = *std::move(opened);
  }
  DiskContents out{store_.get(), nullptr, {}};
  if (store_->key_retired(key)) {
    out.follower_reason = runtime::key_retired_error().to_string();
    return out;
  }
  auto& image = journals_[key];
  if (!image && store_->journal_created(key)) {
    journals_.erase(key);
    out.follower_reason = Error{Reason::JOURNAL_MISSING, "journal", "the vote journal is missing"}.to_string();
    return out;
  }
  if (!image) image = std::make_shared<JournalImage>(JournalImage{.bytes = std::string(journal_bytes_, '\0')});
  image->bytes_until_power_cut = JournalImage::kNoCut;
  auto journal = storage::VoteJournal::open(std::make_unique<ImageFile>(image), key);
  if (!journal) throw simulation::Violation("S3", "votes cannot be read: " + journal.error().to_string());
  if (!store_->journal_created(key)) {
    const auto set = store_->set_journal_created(key);
    KIMBERLITE_ASSERT(set, "writing a mark to an in-memory store succeeds");
  }
  out.journal = *std::move(journal);
  return out;
}

JournalImage* Disk::journal(const PublicKey& key) {
  const auto found = journals_.find(key);
  return found == journals_.end() ? nullptr : found->second.get();
}

bool Disk::notarized_first(const PublicKey& key, Epoch epoch, View view) {
  const JournalImage* const image = journal(key);
  if (image == nullptr) return false;
  // Use a copy, because opening a journal may repair it.
  const auto copy = std::make_shared<JournalImage>(JournalImage{.bytes = image->bytes});
  const auto votes = storage::VoteJournal::open(std::make_unique<ImageFile>(copy), key);
  if (!votes) return false;
  bool notarized = false;
  for (const storage::JournalEntry& entry : (*votes)->recovered()) {
    const auto record = runtime::decode_record(entry.sequence, entry.payload);
    if (!record || record->vote.epoch != epoch || record->vote.view != view) continue;
    if (record->vote.kind == consensus::VoteKind::kNullify) return notarized;
    notarized = notarized || record->vote.kind == consensus::VoteKind::kNotarize;
  }
  return false;
}

std::map<std::string, std::string> Disk::read_files() const {
  std::vector<std::string> names;
  static_cast<void>(files_->GetChildren(kFolder, &names));
  std::map<std::string, std::string> files;
  for (const std::string& name : names) {
    std::string bytes;
    if (rocksdb::ReadFileToString(files_.get(), path_of(name), &bytes).ok()) files.emplace(name, bytes);
  }
  return files;
}

void Disk::delete_files() {
  close();
  delete_snapshots();
  for (const std::string& folder : {kFolder, kImportFolder}) {
    std::vector<std::string> names;
    static_cast<void>(files_->GetChildren(folder, &names));
    for (const std::string& name : names) static_cast<void>(files_->DeleteFile(path_of(name, folder)));
  }
}

void Disk::delete_snapshots() {
  std::error_code ignored;
  std::filesystem::remove_all(snapshots_folder_, ignored);
}

void Disk::lose_all() {
  lose_store();
  journals_.clear();
}

void Disk::lose_store() {
  delete_files();
  backup_.reset();
}

void Disk::damage_journal(const PublicKey& key, simulation::Random& random, bool both) {
  JournalImage* const image = journal(key);
  if (image == nullptr) return;
  std::string& bytes = image->bytes;
  const std::uint64_t half = bytes.size() / 2;
  const std::uint64_t newest = image->newest_write % half / kJournalBlockBytes;
  // Damage only written blocks, because the journal does not repair unwritten ones. Its unit tests cover that case.
  const std::uint64_t block = (random.chance(500) ? newest : random.below(newest + 1)) * kJournalBlockBytes;
  // Misdirect a write only if both copies agree. If a power cut has torn one copy, the journal rightly rejects damage
  // to the other.
  const bool alike = bytes.compare(block, kJournalBlockBytes, bytes, half + block, kJournalBlockBytes) == 0;
  const std::uint64_t damage = random.below(alike ? 3 : 2);
  const std::uint64_t place = random.below(kJournalBlockBytes);
  const std::uint64_t other = random.below(newest + 1) * kJournalBlockBytes;
  const std::uint64_t first = random.below(2) * half;
  for (const std::uint64_t copy : both ? std::vector{first, half - first} : std::vector{first})
    if (damage == 0)
      bytes[copy + block + place] ^= 1;
    else if (damage == 1)
      bytes.replace(copy + block, kJournalBlockBytes, kJournalBlockBytes, '\0');
    else
      bytes.replace(copy + block, kJournalBlockBytes, bytes.substr(copy + other, kJournalBlockBytes));
}

void Disk::rot_store(simulation::Random& random) {
  close();
  std::pair<std::string, std::string> newest;
  for (auto& [name, bytes] : read_files())
    if (name.ends_with(".log") && !bytes.empty()) newest = {name, std::move(bytes)};
  auto& [name, bytes] = newest;
  if (bytes.empty()) return;
  if (random.chance(500) || !misdirect(bytes, random))
    bytes[random.below(bytes.size())] ^= static_cast<char>(1 << random.below(8));
  const auto written = rocksdb::WriteStringToFile(files_.get(), bytes, path_of(name), true);
  KIMBERLITE_ASSERT(written.ok(), written.ToString());
  store_rotten_ = true;
}

// RocksDB may be compacting in the background, which would make a copy inconsistent. Read the files until two passes
// agree.
void Disk::back_up() {
  auto files = read_files();
  for (auto again = read_files(); again != files; again = read_files()) files = std::move(again);
  backup_.emplace(Backup{std::move(files), {}});
  for (const auto& [key, image] : journals_) backup_->journals.emplace(key, image->bytes);
}

void Disk::restore() {
  KIMBERLITE_ASSERT(backup_, "there is a backup");
  delete_files();
  static_cast<void>(files_->CreateDirIfMissing(kFolder));
  for (const auto& [name, bytes] : backup_->files) {
    if (name == "LOCK") continue;
    const auto written = rocksdb::WriteStringToFile(files_.get(), bytes, path_of(name), true);
    KIMBERLITE_ASSERT(written.ok(), written.ToString());
  }
  journals_.clear();
  for (const auto& [key, bytes] : backup_->journals)
    journals_.emplace(key, std::make_shared<JournalImage>(JournalImage{.bytes = bytes}));
}

}  // namespace kimberlite::whole_node
