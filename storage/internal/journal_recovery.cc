#include "storage/internal/journal_recovery.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "storage/internal/journal_block.h"

namespace kimberlite::storage {
namespace {

constexpr std::size_t kHalves = 2;

std::unexpected<Error> corrupt(const std::string& message) {
  return fail(Reason::JOURNAL_CORRUPT, "vote journal", message);
}

// Returns whether all bytes are zero: the first one is, and each equals its predecessor. REQUIRES: `bytes` is not
// empty.
bool is_zero(std::string_view bytes) {
  return bytes.front() == '\0' && bytes.substr(1) == bytes.substr(0, bytes.size() - 1);
}

// A block with a valid checksum, and its raw bytes in the file.
struct ValidBlock {
  JournalBlock block;
  std::string_view bytes;
};

class Recovery {
 public:
  Recovery(std::string_view file, const PublicKey& identity)
      : file_(file), identity_(identity), half_bytes_(file.size() / kHalves) {}

  Result<JournalRecovery> run() {
    if (file_.size() % (kHalves * kJournalBlockBytes) != 0 ||
        half_bytes_ / kJournalBlockBytes < 1 + kJournalHalfBlocksMin) {
      return corrupt("the file has " + std::to_string(file_.size()) +
                     " bytes, which is not a valid size for a vote journal");
    }
    blocks_ = half_bytes_ / kJournalBlockBytes - 1;
    TRY_ASSIGN(const bool has_header, read_header());
    if (!has_header) return result_;
    TRY(read_blocks());
    cut_torn_group();
    TRY(check_misplaced());
    TRY(check_complete());
    TRY(join_records());
    heal();
    return result_;
  }

 private:
  [[nodiscard]] std::uint64_t offset(std::size_t half, std::uint64_t position) const {
    return half * half_bytes_ + (1 + position) * kJournalBlockBytes;
  }
  [[nodiscard]] std::string_view stored(std::size_t half, std::uint64_t position) const {
    return file_.substr(offset(half, position), kJournalBlockBytes);
  }
  [[nodiscard]] std::uint64_t position_of(std::uint64_t number) const { return (number - 1) % blocks_; }
  [[nodiscard]] bool holds(std::uint64_t number) const {
    const auto found = newest_.find(position_of(number));
    return found != newest_.end() && found->second.block.number == number;
  }

  // Reads the two copies of the header. Returns true for an existing journal and false for a new one. If neither copy
  // is valid but the rest of the file is zero, the header was never completely written and the journal counts as new.
  // If the rest is not zero, the journal is corrupt.
  Result<bool> read_header() {
    std::optional<JournalHeader> header;
    const std::string expected = encode_journal_header(file_.size(), identity_);
    for (std::size_t half = 0; half < kHalves; ++half) {
      const std::string_view bytes = file_.substr(half * half_bytes_, kJournalBlockBytes);
      const std::optional<JournalHeader> found = decode_journal_header(bytes);
      if (found) header = found;
      if (bytes != expected) result_.repairs.push_back({half * half_bytes_, expected});
    }
    if (!header) {
      const bool untouched = is_zero(file_.substr(kJournalBlockBytes, half_bytes_ - kJournalBlockBytes)) &&
                             is_zero(file_.substr(half_bytes_ + kJournalBlockBytes));
      if (!untouched) return corrupt("both copies of the header are damaged");
      result_.is_new = true;
      return false;
    }
    if (header->identity != identity_) {
      return fail(Reason::JOURNAL_OTHER_KEY, "vote journal",
                  "the journal was written with the key " + header->identity.hex() + ", but the node's key is " +
                      identity_.hex());
    }
    if (header->file_bytes != file_.size()) {
      return corrupt("the file has " + std::to_string(file_.size()) + " bytes, but the size in its header is " +
                     std::to_string(header->file_bytes));
    }
    return true;
  }

  // Finds the newest valid block at each position of the ring buffer. The file holds two copies of the ring, one in
  // each half, and the block may come from either copy.
  Result<void> read_blocks() {
    for (std::size_t half = 0; half < kHalves; ++half) {
      for (std::uint64_t position = 0; position < blocks_; ++position) {
        std::optional<ReadBlock> read = decode_journal_block(stored(half, position));
        if (!read) continue;
        if (read->identity != identity_) {
          return fail(Reason::JOURNAL_OTHER_KEY, "vote journal",
                      "a journal block was written with the key " + read->identity.hex() + ", but the node's key is " +
                          identity_.hex());
        }
        if (position_of(read->block.number) != position) {
          misplaced_.emplace(std::pair(half, position), read->block.number);
          continue;
        }
        const auto found = newest_.find(position);
        if (found != newest_.end() && found->second.block.number >= read->block.number) continue;
        newest_.insert_or_assign(position, ValidBlock{std::move(read->block), stored(half, position)});
      }
    }
    return {};
  }

  // Drops the newest group (the blocks written for one sync) if any of its blocks is missing, because that sync then
  // never completed.
  void cut_torn_group() {
    const auto newest =
        std::ranges::max_element(newest_, {}, [](const auto& item) { return item.second.block.number; });
    if (newest == newest_.end()) return;
    const std::uint64_t first = newest->second.block.group_first;
    last_ = newest->second.block.group_last;
    for (std::uint64_t number = first; number <= newest->second.block.group_last; ++number)
      if (!holds(number)) last_ = first - 1;
    std::erase_if(newest_, [this](const auto& item) { return item.second.block.number > last_; });
  }

  // Checks the valid blocks that were found at the wrong ring position. A misdirected disk write leaves such a block
  // and destroys the block that belonged there. This is repairable if both blocks have a good copy. Otherwise the
  // journal is corrupt: it cannot be a torn write, because a power cut never moves a block.
  Result<void> check_misplaced() const {
    for (const auto& [place, number] : misplaced_) {
      const auto& [half, position] = place;
      const bool other_copy = newest_.contains(position) || is_zero(stored(kHalves - 1 - half, position));
      if (number > last_ || !other_copy)
        return corrupt("journal block " + std::to_string(number) + " is at the wrong position in the file");
    }
    return {};
  }

  // Checks that every synced block in the latest lap of the ring buffer is readable. The oldest blocks are exempt,
  // because a write that was torn by a power cut may have overwritten them.
  Result<void> check_complete() {
    // The highest block number that a torn last write can have reached.
    const std::uint64_t may_be_torn = last_ + kJournalGroupBlocksMax;
    const std::uint64_t first = may_be_torn > blocks_ ? may_be_torn - blocks_ + 1 : 1;
    for (std::uint64_t number = first; number <= last_; ++number)
      if (!holds(number))
        return corrupt("journal block " + std::to_string(number) + " is damaged, although later blocks are intact");
    for (std::uint64_t number = may_be_torn + 1; number <= blocks_; ++number) {
      for (std::size_t half = 0; half < kHalves; ++half)
        if (!is_zero(stored(half, position_of(number))) && !misplaced_.contains({half, position_of(number)}))
          return corrupt("journal block " + std::to_string(number) + " was never written, but is not zero");
    }
    // A torn write might have overwritten the blocks before `first`. Keep those that survived, back to the first gap.
    first_ = first;
    while (first_ > 1 && last_ - first_ + 1 < blocks_ && holds(first_ - 1)) --first_;
    return {};
  }

  Result<void> join_records() {
    std::optional<JournalEntry> open;
    unsigned parts_read = 0;
    for (std::uint64_t number = first_; number <= last_; ++number) {
      const JournalBlock& block = newest_.at(position_of(number)).block;
      if (!open && block.part > 0 && result_.entries.empty()) continue;  // the record's first part was overwritten
      if (!open) {
        open = JournalEntry{block.sequence, {}};
        parts_read = 0;
      }
      if (open->sequence != block.sequence || block.part != parts_read)
        return corrupt("the parts of record " + std::to_string(open->sequence) + " are not consecutive");
      open->payload.append(block.payload);
      if (++parts_read < block.parts) continue;
      if (!result_.entries.empty() && result_.entries.back().sequence + 1 != open->sequence)
        return corrupt("record " + std::to_string(open->sequence) + " is out of sequence");
      result_.entries.push_back(std::move(*open));
      open.reset();
    }
    if (open) return corrupt("the last record is incomplete");
    if (!result_.entries.empty()) result_.next_sequence = result_.entries.back().sequence + 1;
    result_.next_block = last_ + 1;
    return {};
  }

  // Plans the writes that put every recovered block in both copies of the ring and erase a torn last write. The newest
  // blocks are always rewritten, even if they look correct: after a failed sync, the kernel may mark their pages clean
  // and never write them.
  void heal() {
    const std::string zeros(kJournalBlockBytes, '\0');
    for (std::uint64_t position = 0; position < blocks_; ++position) {
      const auto found = newest_.find(position);
      const bool kept = found != newest_.end() && found->second.block.number >= first_;
      const std::string_view block = kept ? found->second.bytes : std::string_view(zeros);
      const bool in_newest_group = kept && found->second.block.number + kJournalGroupBlocksMax > last_;
      for (std::size_t half = 0; half < kHalves; ++half)
        if (in_newest_group || stored(half, position) != block)
          result_.repairs.push_back({offset(half, position), std::string(block)});
    }
  }

  const std::string_view file_;
  const PublicKey identity_;
  const std::uint64_t half_bytes_;
  std::uint64_t blocks_{};
  std::map<std::uint64_t, ValidBlock> newest_;  // by ring position
  // The valid blocks that were found at the wrong position. Maps (half of the file, ring position) to the block's
  // number.
  std::map<std::pair<std::size_t, std::uint64_t>, std::uint64_t> misplaced_;
  std::uint64_t first_{1};  // numbers of the oldest and newest recovered block
  std::uint64_t last_{};
  JournalRecovery result_;
};

}  // namespace

Result<JournalRecovery> recover_journal(std::string_view file, const PublicKey& identity) {
  return Recovery(file, identity).run();
}

}  // namespace kimberlite::storage
