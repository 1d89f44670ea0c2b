#include "cli/import/journal.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <cerrno>
#include <functional>
#include <utility>

#include "cli/home/files.h"
#include "node/registers/sheet/file_text.h"
#include "proto/base/encoding.h"
#include "proto/messages/envelope.h"
#include "proto/text/error_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

constexpr std::string_view kJournalExtension = ".kimberlite-import";
constexpr std::size_t kFileDigestShown = 16;

constexpr std::array<std::string_view, 5> kStepNames{"record", "acknowledgement", "event", "attestation", "shipment"};

std::uint64_t number_at(const json::object& object, std::string_view key) {
  const auto* value = object.if_contains(key);
  return value != nullptr && value->is_int64() ? static_cast<std::uint64_t>(value->get_int64()) : 0;
}

std::string header(const Digest& file, const Digest& chain_id) {
  return json::serialize(json::object{{"format", 1}, {"file", file.hex()}, {"chain_id", chain_id.hex()}});
}

/// Returns the part of a journal's name that follows the import file's name: "-DIGEST.kimberlite-import".
std::string journal_suffix(const Digest& file) {
  return "-" + file.hex().substr(0, kFileDigestShown) + std::string(kJournalExtension);
}

std::vector<std::filesystem::path> journals_in(const std::filesystem::path& folder) {
  std::vector<std::filesystem::path> journals;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error))
    if (entry.path().filename().string().ends_with(kJournalExtension)) journals.push_back(entry.path());
  std::ranges::sort(journals);
  return journals;
}

Verdict verdict_of(const json::object& record, const std::string& envelope) {
  Verdict verdict{.id = id_of_signed_bytes(envelope),
                  .node = text_at(record, "node"),
                  .height = number_at(record, "height"),
                  .log_index = number_at(record, "log_index"),
                  .refusal = {}};
  if (text_at(record, "outcome") == "refused")
    verdict.refusal = RefusalText{text_at(record, "reason"), text_at(record, "field"), explanation_in(record)};
  return verdict;
}

/// A crash or a full disk may have left the last record incomplete. Its envelope can safely be submitted again.
Result<std::string> read_whole_records(const std::filesystem::path& path) {
  TRY_ASSIGN(auto text, read_file(path));
  text.resize(text.rfind('\n') + 1);
  return text;
}

/// Returns no entries for the journal of another network. REQUIRES: `text` has only whole records.
Result<ImportJournal::Entries> parse_entries(std::string_view text, const std::filesystem::path& path,
                                             const Digest& chain_id) {
  ImportJournal::Entries entries;
  if (!registers::take_line(text).contains(chain_id.hex())) return entries;
  while (!text.empty()) {
    json::error_code error;
    const auto value = json::parse(registers::take_line(text), error);
    if (error || !value.is_object())
      return fail(Reason::BAD_REQUEST, path.string(), "a record in this import journal is damaged",
                  "Move the journal out of the folder, then import again.");
    const auto& record = value.get_object();
    const auto step =
        static_cast<ImportStep>(std::ranges::find(kStepNames, text_at(record, "step")) - kStepNames.begin());
    ImportJournal::Entry& entry = entries[{number_at(record, "line"), step}];
    if (const auto envelope = from_base64(text_at(record, "envelope")); envelope && !envelope->empty())
      entry = {*envelope, {}, from_hex(text_at(record, "seed")).value_or("")};
    if (record.contains("outcome")) entry.verdict = verdict_of(record, entry.envelope);
  }
  return entries;
}

}  // namespace

std::string_view step_name(ImportStep step) {
  return kStepNames.at(static_cast<std::size_t>(step));
}

std::optional<v1::Envelope> ImportJournal::Entry::payload() const {
  v1::SignedEnvelope signed_envelope;
  v1::Envelope content;
  if (!signed_envelope.ParseFromString(envelope) || !content.ParseFromString(signed_envelope.payload()) ||
      content.events_size() != 1)
    return std::nullopt;
  return content;
}

std::filesystem::path ImportJournal::path_of(const std::filesystem::path& folder, const std::string& file_name,
                                             const Digest& file, const Digest& chain_id) {
  auto own = folder / (file_name + journal_suffix(file));
  std::error_code status;
  if (std::filesystem::exists(own, status)) return own;
  for (const auto& path : journals_in(folder)) {
    if (!path.filename().string().ends_with(journal_suffix(file))) continue;
    std::ifstream journal(path, std::ios::binary);
    std::string first;
    if (std::getline(journal, first) && first == header(file, chain_id)) return path;
  }
  return own;
}

std::string ImportJournal::file_name_of(const std::filesystem::path& journal) {
  const std::string name = journal.filename().string();
  const std::size_t ending = journal_suffix({}).size();
  return name.substr(0, name.size() - std::min(name.size(), ending));
}

std::vector<std::filesystem::path> ImportJournal::other_journals() const {
  std::multimap<std::filesystem::file_time_type, std::filesystem::path, std::greater<>> by_time;
  for (const auto& path : journals_in(path_.parent_path())) {
    std::error_code status;
    if (path != path_) by_time.emplace(std::filesystem::last_write_time(path, status), path);
  }
  std::vector<std::filesystem::path> journals;
  for (auto& [time, path] : by_time) journals.push_back(std::move(path));
  return journals;
}

Result<ImportJournal> ImportJournal::open(const std::filesystem::path& path, const Digest& file,
                                          const Digest& chain_id) {
  ImportJournal journal(path);
  TRY(make_folder(path.parent_path()));
  TRY(journal.lock());
  TRY_ASSIGN(const std::size_t size, journal.read(file, chain_id));
  std::error_code status;
  if (std::filesystem::file_size(path, status) != size) std::filesystem::resize_file(path, size, status);
  if (status) return fail(Reason::STORE_IO, path.string(), status.message());
  journal.out_.open(path, std::ios::app | std::ios::binary);
  if (size == 0) TRY(journal.append(header(file, chain_id)));
  TRY(journal.flush());
  TRY(sync_parent_folder(path));
  return journal;
}

Result<ImportJournal> ImportJournal::open_read_only(const std::filesystem::path& path, const Digest& file,
                                                    const Digest& chain_id) {
  ImportJournal journal(path);
  if (std::error_code status; std::filesystem::exists(path, status)) TRY(journal.read(file, chain_id));
  return journal;
}

void ImportJournal::CloseDescriptor::operator()(const int* descriptor) const {
  ::close(*descriptor);
  delete descriptor;
}

// Takes an exclusive lock, which the system releases when the process exits. Two concurrent imports of one file would
// each sign the lines that the other has not recorded yet.
Result<void> ImportJournal::lock() {
  const int descriptor = ::open(path_.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, kPublicMode);
  if (descriptor < 0) return io_failure(path_, "cannot write the import journal", errno);
  lock_.reset(new int(descriptor));
  if (::flock(descriptor, LOCK_EX | LOCK_NB) == 0) return {};
  if (errno == EWOULDBLOCK)
    return fail(Reason::BAD_REQUEST, path_.string(), "another process is importing this file",
                "Wait for that process to finish, or stop it.");
  return io_failure(path_, "cannot lock the import journal", errno);
}

Result<std::size_t> ImportJournal::read(const Digest& file, const Digest& chain_id) {
  TRY_ASSIGN(const auto text, read_whole_records(path_));
  if (!text.empty() && !text.starts_with(header(file, chain_id) + "\n"))
    return fail(Reason::BAD_REQUEST, path_.string(), "this import journal belongs to another file or network",
                "Move it out of the folder, then import again.");
  TRY_ASSIGN(entries_, parse_entries(text, path_, chain_id));
  return text.size();
}

Result<std::set<std::string>> ImportJournal::added_acknowledgements(const Digest& chain_id) const {
  std::set<std::string> ids;
  for (const auto& path : journals_in(path_.parent_path())) {
    TRY_ASSIGN(const auto text, read_whole_records(path));
    TRY_ASSIGN(const Entries entries, parse_entries(text, path, chain_id));
    for (const auto& [step, entry] : entries)
      if (step.second == ImportStep::kAcknowledgement) ids.emplace(id_of_signed_bytes(entry.envelope).view());
  }
  return ids;
}

Result<std::vector<ImportJournal::Entry>> ImportJournal::accepted_events(const std::filesystem::path& path,
                                                                         const Digest& chain_id) {
  TRY_ASSIGN(const auto text, read_whole_records(path));
  TRY_ASSIGN(Entries entries, parse_entries(text, path, chain_id));
  std::vector<Entry> accepted;
  for (auto& [step, entry] : entries)
    if (step.second == ImportStep::kEvent && entry.verdict && !entry.verdict->refusal)
      accepted.push_back(std::move(entry));
  return accepted;
}

const ImportJournal::Entry* ImportJournal::find(std::uint64_t line, ImportStep step) const {
  const auto found = entries_.find({line, step});
  return found == entries_.end() ? nullptr : &found->second;
}

Result<void> ImportJournal::append(const std::string& record) {
  out_ << record << '\n';
  return check_stream();
}

Result<void> ImportJournal::flush() {
  if (!lock_) return {};
  out_ << std::flush;
  TRY(check_stream());
  if (std::exchange(needs_sync_, false) && ::fdatasync(*lock_) != 0) {
    const int error = errno;
    out_.setstate(std::ios::badbit);  // A second sync could succeed although the records are lost.
    return io_failure(path_, "cannot sync the import journal", error);
  }
  return {};
}

Result<void> ImportJournal::check_stream() const {
  if (!out_) return fail(Reason::STORE_IO, path_.string(), "cannot write the import journal");
  return {};
}

Result<void> ImportJournal::evict_discarded(const FindDiscarded& find) {
  std::vector<Verdict> accepted;
  for (const auto& [step, entry] : entries_)
    if (entry.verdict && !entry.verdict->refusal) accepted.push_back(*entry.verdict);
  TRY_ASSIGN(const std::set<Digest> discarded, find(accepted));
  std::erase_if(entries_, [&](const Entries::value_type& one) {
    return one.second.verdict && discarded.contains(one.second.verdict->id);
  });
  return {};
}

void ImportJournal::evict(std::uint64_t line, bool with_shipment) {
  entries_.erase(entries_.lower_bound({line, ImportStep{}}), entries_.lower_bound({line, ImportStep::kShipment}));
  if (with_shipment) entries_.erase({line, ImportStep::kShipment});
}

void ImportJournal::evict_if_signed_by_other(std::uint64_t line, const std::string& party) {
  const auto is_others = [&](const Entries::value_type& entry) {
    const auto envelope = entry.second.payload();
    return envelope && envelope->participant() != party;
  };
  if (std::any_of(entries_.lower_bound({line, ImportStep{}}), entries_.lower_bound({line + 1, ImportStep{}}),
                  is_others))
    evict(line);
}

Result<void> ImportJournal::record_envelope(std::uint64_t line, ImportStep step, const std::string& envelope,
                                            const std::string& seed) {
  entries_[{line, step}] = {envelope, {}, seed};
  if (!lock_) return {};
  json::object record{{"line", line}, {"step", step_name(step)}, {"envelope", to_base64(envelope)}};
  if (!seed.empty()) record["seed"] = to_hex(seed);
  needs_sync_ = true;
  return append(json::serialize(record));
}

Result<void> ImportJournal::make_private() {
  if (!lock_ || ::fchmod(*lock_, kSecretMode) == 0) return {};
  return io_failure(path_, "cannot restrict access to the import journal", errno);
}

Result<void> ImportJournal::record_verdict(std::uint64_t line, ImportStep step, const Verdict& verdict) {
  entries_[{line, step}].verdict = verdict;
  if (!lock_) return {};
  json::object record{{"line", line}, {"step", step_name(step)}, {"id", verdict.id.hex()}, {"node", verdict.node}};
  if (verdict.refusal) {
    record["outcome"] = "refused";
    record["reason"] = verdict.refusal->reason;
    record["field"] = verdict.refusal->field;
    add_explanation(record, verdict.refusal->message);
  } else {
    record["outcome"] = "accepted";
    record["height"] = verdict.height;
    record["log_index"] = verdict.log_index;
  }
  return append(json::serialize(record));
}

}  // namespace kimberlite::cli
