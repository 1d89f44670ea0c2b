// Keeps a review's findings, dissents and comments off the ledger until the report is published, as a network with
// confidential values requires. Each text is saved with a random salt in a private file, whose name begins with the
// digest that the ledger has instead. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <filesystem>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "cli/home/wallet.h"
#include "cli/signing/review_file.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::cli {

/// An event, and the party that must sign it.
struct PartyEvent {
  std::string party;
  v1::Event event;
};

/// Returns true if the event has findings, a dissent or a comment, or publishes a report.
bool concerns_review_text(const v1::Event& event);

class ReviewTexts {
 public:
  /// Reads files from `folder`. Without `saves`, new texts are kept in memory only.
  ReviewTexts(std::filesystem::path folder, bool saves) : folder_(std::move(folder)), saves_(saves) {}

  /// Returns the event to sign: unpublished text is replaced with its digest, and `review.publish` gets the saved
  /// findings. Fails with STORE_IO if a file cannot be written. Any other error is a refusal of the event, which the
  /// nodes must then not receive. REQUIRES: concerns_review_text(event).
  Result<v1::Event> prepare(const StateReader& state, TimeMs ledger_time, const Signer& signer, const v1::Event& event);
  /// Returns an event with the saved text in place of its digest, and `review.publish` without findings. A line and the
  /// event that prepare() made of it give the same result.
  [[nodiscard]] v1::Event restore(const v1::Event& event) const;
  /// Returns the events that add the saved dissents and comments which a published review still lacks.
  [[nodiscard]] std::vector<PartyEvent> disclosures(const v1::ReviewRecord& review) const;

 private:
  Result<v1::Event> reveal_findings(const StateReader& state, TimeMs ledger_time, const Signer& signer,
                                    v1::ReviewPublish publish) const;
  /// A SaveReviewText. It saves a dissent or comment under the digest that the row gives, if there is one.
  Result<std::string> save(const ReviewTextKind& kind, const boost::json::object& content, const std::string& given);
  /// Returns the content of a file, which is empty if the file is missing or unreadable. `digest` is in hexadecimal.
  [[nodiscard]] std::string load(const ReviewTextKind& kind, const std::string& digest) const;
  [[nodiscard]] std::string load_text(const ReviewTextKind& kind, const std::string& digest) const;

  std::filesystem::path folder_;
  bool saves_;
  std::map<std::string, std::string> unsaved_;  ///< by file name; at most one for each line of the import
};

}  // namespace kimberlite::cli
