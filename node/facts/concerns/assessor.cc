#include "node/facts/concerns/assessor.h"

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

#include "kimberlite/v1/certificates.pb.h"
#include "node/facts/cached_state.h"
#include "node/facts/concerns/attached_concerns.h"
#include "node/facts/concerns/correction_concerns.h"
#include "node/facts/concerns/incident_concerns.h"
#include "node/facts/concerns/indirect_restrictions.h"
#include "node/facts/concerns/mine_concerns.h"
#include "node/facts/concerns/mine_search.h"
#include "node/facts/concerns/record_concerns.h"
#include "node/facts/concerns/restriction_concerns.h"
#include "node/facts/phase.h"
#include "node/facts/rules_view.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"

namespace kimberlite::facts {
namespace {

/// The most sources whose origins one assessor remembers. It forgets all of them at this limit.
constexpr std::size_t kRememberedSourcesMax = 20'000;
/// An omitted date is taken from UTC, which can differ this much from a stated local date.
constexpr std::int64_t kTimeZoneDays = 1;

/// Returns true for the concerns of a source that an existing re-export does not inherit. It has those about its
/// origins itself, and cannot have drawn frozen carats.
bool concerns_only_new_draws(const Concern& concern) {
  return concern.code() == "measure" || concern.code() == "stock_embargoed" || concern.code() == "carats_frozen";
}

std::set<std::string> origin_names(ledger::OriginSet origins) {
  if (origins.has_unknown) origins.known.emplace(kUnknownOriginName);
  return std::move(origins.known);
}

/// Returns true if a concern's stop makes the rules refuse every draw from confirmed goods.
bool prevents_draws(const Concern& concern) {
  return concern.code() == "contested" || concern.code() == "stock_embargoed";
}

/// An office's check moves the date of a trader's receipt, whose goods may have been re-exported in between.
std::int32_t first_receipt_day(const v1::CertificateRecord& import) {
  if (!import.has_acknowledgement() || import.receipt_corrections() > 0) return import.receipt_day();
  return std::min(import.receipt_day(), day_of(TimeMs{import.acknowledgement().at_ms()}));
}

/// Returns true if a correction may have admitted a barred shipment, which a later loss, refusal or seizure must not
/// hide. A replacement takes over the concerns of the lost certificate.
bool may_admit_barred_shipment(const v1::CertificateRecord& certificate) {
  return ledger::is_in_use(certificate) && certificate.state() != v1::CERTIFICATE_STATE_REPLACED &&
         (!certificate.last_correction().empty() || certificate.replaces_corrected());
}

bool awaits_release(const v1::CertificateRecord& certificate) {
  return is_in_phase(certificate, {kUnshipped, kUnderWay});
}

Concern without_details(const Concern& concern) {
  return {.kind = concern.kind, .level = concern.level, .is_withheld = true};
}

Concerns sorted(Concerns concerns) {
  std::ranges::sort(concerns.list, {}, [](const Concern& concern) {
    return std::tuple(-std::to_underlying(concern.level), std::string_view(concern.source), concern.kind,
                      concern.at.value, describe(concern));
  });
  return concerns;
}

}  // namespace

class Assessor::Search {
 public:
  Search(const StateReader& state, TimeMs now, Audience audience)
      : cached_(state),
        state_(state.lister() == nullptr ? state : cached_),
        now_(now),
        audience_(std::move(audience)) {}

  Concerns of_certificate(const v1::CertificateRecord& certificate, bool inherits = true) {
    Concerns result;
    Findings findings = own_findings(certificate, result);
    if (!may_read(key_of(certificate))) return for_visitor(certificate, findings, std::move(result));
    find_notes(certificate, findings, result);
    search_comparisons(certificate, findings, result);
    search_motions(certificate, findings, result);
    search_lost_corrections(certificate, findings, result);
    admit(findings, true, result);
    if (ledger::is_in_use(certificate) && certificate.state() != v1::CERTIFICATE_STATE_REPLACED) {
      if (inherits) add_sources(certificate, false, result);
      check_unlisted_origins(certificate, result);
      attempt(Facts::kSources, result, [&] { add_later_source(certificate, result); });
    }
    if (lister_ == nullptr) result.unexamined.insert({Facts::kComparisons, Facts::kIndirectRestrictions});
    if (lister_ == nullptr && inherits) result.unexamined.insert(Facts::kMineRecords);
    if (result.hides_findings) result.unexamined.insert({Facts::kNotes, Facts::kComparisons});
    return sorted(std::move(result));
  }

  Concerns of_draft(const v1::CertificateRecord& draft) {
    Concerns result = of_number(draft.number());
    Findings findings;
    attempt(Facts::kRestrictions, result, [&] {
      // The rules put a paper on hold if a ban covers it, and the warnings announce that.
      if (draft.printed_number().empty()) return find_ban(rules(), draft, findings);
      find_unapplied_restrictions(rules(), draft, findings);
    });
    attempt(Facts::kSources, result, [&] { find_production_as_stock(rules(), draft, findings); });
    search_motions(draft, findings, result);
    admit(findings, true, result);
    add_sources(draft, true, result);
    check_unlisted_origins(draft, result);
    return sorted(std::move(result));
  }

  /// Assesses a lot, a licence or a note. `findings` are those of the record alone.
  template <typename Record>
  Concerns of_other(const Record& record, const std::string& id, Findings findings = {}) {
    Concerns result;
    if constexpr (!std::is_same_v<Record, v1::LotRecord>)
      attempt(Facts::kCorrections, result, [&] { find_mine_correction(state_, record.last_correction(), findings); });
    if constexpr (std::is_same_v<Record, v1::TradeNoteRecord>)
      attempt(Facts::kCorrections, result, [&] { find_uncovered_note(ledger::Transaction(state_), record, findings); });
    else
      attempt(Facts::kRestrictions, result, [&] { find_restrictions(rules(), record, findings); });
    const bool is_readable = may_read(ledger::key_of<Record>(id));
    if (!is_readable) result.hidden.insert(Facts::kRestrictions);
    admit(findings, is_readable, result);
    return sorted(std::move(result));
  }

  Concerns of_id(const std::string& id) {
    Concerns result;
    attempt(Facts::kSources, result, [&] {
      const ledger::Transaction records(state_);
      if (const auto certificate = records.find<v1::CertificateRecord>(id))
        result = of_certificate(*certificate);
      else if (const auto lot = records.find<v1::LotRecord>(id))
        result = of_other(*lot, id);
      else
        result = of_number(id);
    });
    return result;
  }

 private:
  struct SourceOrigins {
    ledger::OriginSet origins;
    std::string presumed_origin;
    std::vector<std::string> sources;
    std::int32_t receipt_day = 0;  ///< 0 for a lot, and for a receipt that states no date.
  };

  static std::string key_of(const v1::CertificateRecord& certificate) {
    return ledger::key_of<v1::CertificateRecord>(certificate.number());
  }

  [[nodiscard]] bool may_read(const std::string& key) const { return !audience_.may_read || audience_.may_read(key); }

  const ledger::Context& rules() {
    if (!rules_) rules_.emplace(state_, now_);
    return rules_->context();
  }

  /// Runs `read`. Returns false, and notes that `facts` were not checked, if a record that it needs is unavailable.
  template <typename Read>
  static bool attempt(Facts facts, Concerns& result, const Read& read) {
    try {
      read();
      return true;
    } catch (const RecordUnavailable& unavailable) {
      (unavailable.is_denied ? result.hidden : result.missing).insert(facts);
      return false;
    }
  }

  /// Adds the findings as the reader may see them. `is_readable` is true if it may read the assessed record.
  void admit(const Findings& findings, bool is_readable, Concerns& result) const {
    for (const auto& [concern, private_key] : findings) {
      if (!is_readable && !concern.kind->is_public) continue;
      const bool is_whole = is_readable && (private_key.empty() || may_read(private_key));
      result.list.push_back(is_whole ? concern : without_details(concern));
    }
  }

  Concerns of_number(const std::string& number) {
    Concerns result;
    Findings findings;
    if (is_certificate_number(number) && may_read(ledger::key_of<v1::IncidentRecord>(number)))
      attempt(Facts::kIncidents, result, [&] { find_number_reports(state_, number, findings); });
    admit(findings, true, result);
    return result;
  }

  /// Returns what the ledger's records say about the certificate itself. Notes in `result` what it could not check.
  Findings own_findings(const v1::CertificateRecord& certificate, Concerns& result) {
    Findings findings;
    find_in_record(certificate, now_, findings);
    find_ban_exceptions(certificate, findings);
    attempt(Facts::kCorrections, result, [&] { find_applied_corrections(state_, certificate, findings); });
    attempt(Facts::kCorrections, result, [&] { find_pending_corrections(state_, now_, certificate, findings); });
    attempt(Facts::kSources, result, [&] { find_missing_origins(certificate, findings, result); });
    if (!attempt(Facts::kIncidents, result, [&] { find_duplicate_reports(state_, certificate, findings); }))
      findings.push_back({make_concern("duplicate_unverified", ConcernLevel::kCheck, "", 0)});
    // Reports of a duplicate share the incident record of an issued certificate's number.
    const std::string printed_number(printed_number_of(certificate.number()));
    if (ledger::is_in_use(certificate) && (certificate.second_papers() == 0 || printed_number != certificate.number()))
      attempt(Facts::kIncidents, result, [&] { find_number_reports(state_, printed_number, findings); });
    const bool is_restricted = is_subject_to_restrictions(certificate);
    const auto find_measures = [&] {
      if (!is_restricted) return find_shipment_under_measure(rules(), certificate, findings);
      find_restrictions(rules(), certificate, findings);
      if (lister_ == nullptr) return;
      find_unapplied_restrictions(rules(), certificate, findings);
      find_in_exporters_absence(rules(), certificate, findings);
    };
    if ((is_restricted || may_admit_barred_shipment(certificate)) &&
        attempt(Facts::kRestrictions, result, find_measures))
      attempt(Facts::kSources, result, [&] { mines_.find_in_own_mines(rules(), certificate, findings); });
    if (is_restricted && lister_ != nullptr)
      attempt(Facts::kSources, result, [&] { find_production_as_stock(rules(), certificate, findings); });
    attempt(Facts::kTraderReports, result, [&] { find_in_acknowledgement(state_, certificate, findings); });
    find_messages(certificate, findings, result);
    return findings;
  }

  /// Returns what a reader learns who may not read the certificate. Bans and measures are public, so it learns that one
  /// applies. Private reports leave no trace, because that would warn the suspect.
  Concerns for_visitor(const v1::CertificateRecord& certificate, const Findings& findings, Concerns result) {
    const auto is_restricted = [&] {
      Concerns unlisted;
      check_unlisted_origins(certificate, unlisted);
      return !unlisted.list.empty() || has_finding(findings, "banned") || has_finding(findings, "measure") ||
             has_finding(findings, "origin_unstated");
    };
    admit(findings, false, result);
    if (awaits_release(certificate) && is_restricted())
      admit({{make_concern("restricted", ConcernLevel::kStop, "", 0)}}, false, result);
    // The same for every certificate, because a shorter list would tell the reader something about this one.
    result.hidden = {Facts::kIncidents, Facts::kRestrictions, Facts::kTraderReports, Facts::kSources};
    result.unexamined = {Facts::kNotes, Facts::kComparisons};
    result.missing.erase(Facts::kCorrections);
    return sorted(std::move(result));
  }

  /// Returns true for the authorities and observers, who may read notes, comparisons, motions and all shipments. The
  /// answer does not depend on whether any exist. A client learns it only when the node refuses the notes.
  [[nodiscard]] bool may_search(const v1::CertificateRecord& certificate, const Concerns& result) const {
    return !result.hides_findings && may_read(ledger::key_of<v1::NotesRecord>(certificate.number()));
  }

  void find_notes(const v1::CertificateRecord& certificate, Findings& findings, Concerns& result) const {
    result.hides_findings = !may_search(certificate, result);
    try {
      if (!result.hides_findings) find_attached_notes(state_, certificate, findings);
    } catch (const RecordUnavailable& unavailable) {
      result.hides_findings = unavailable.is_denied;
      // The files of earlier releases have no notes, and keep their headlines.
      if (!unavailable.is_denied) (lister_ == nullptr ? result.unexamined : result.missing).insert(Facts::kNotes);
    }
  }

  void search_comparisons(const v1::CertificateRecord& certificate, Findings& findings, Concerns& result) {
    if (lister_ == nullptr || !may_search(certificate, result)) return;
    attempt(Facts::kComparisons, result, [&] { find_comparisons(rules(), *lister_, certificate, findings); });
  }

  void search_lost_corrections(const v1::CertificateRecord& certificate, Findings& findings, Concerns& result) const {
    if (!certificate.replaces_corrected()) return;
    if (lister_ == nullptr)
      result.unexamined.insert(Facts::kCorrections);
    else
      attempt(Facts::kCorrections, result, [&] { find_steps_undone_before_loss(state_, certificate, findings); });
  }

  void search_motions(const v1::CertificateRecord& certificate, Findings& findings, Concerns& result) {
    if (lister_ == nullptr || !awaits_release(certificate)) return;
    if (may_search(certificate, result) && !std::exchange(has_listed_motions_, true))
      attempt(Facts::kRestrictions, result, [&] { proposals_ = proposed_measures(rules(), *lister_); });
    // One participant could open too many motions, which must not change every headline.
    if (proposals_)
      find_proposed_measures(*proposals_, certificate, findings);
    else
      result.unexamined.insert(Facts::kIndirectRestrictions);
  }

  void find_messages(const v1::CertificateRecord& certificate, Findings& findings, Concerns& result) const {
    if (!audience_.messages) return;
    const auto messages = audience_.messages(certificate);
    if (!messages) {
      result.missing.insert(Facts::kMessages);
      return;
    }
    for (const TraderMessage& message : *messages)
      findings.push_back({make_concern("trader_message", ConcernLevel::kCheck, "", message.at.value,
                                       {{"trader", message.trader}, {"message", message.text}})});
  }

  void add_sources(const v1::CertificateRecord& certificate, bool is_draft, Concerns& result) {
    std::set<std::string> seen;
    for (const v1::Source& source : certificate.sources())
      if (is_holder_code(source.number()) && seen.insert(source.number()).second)
        attempt(Facts::kSources, result, [&] { inherit(source.number(), is_draft, result); });
    if (lister_ == nullptr || !result.unexamined.contains(Facts::kEarlierShipments)) return;
    if (!may_search(certificate, result)) {
      result.unexamined.insert(Facts::kMineRecords);
      return;
    }
    Findings findings;
    attempt(Facts::kSources, result, [&] {
      if (!mines_.find_in_earlier_mines(rules(), certificate, findings)) result.unexamined.insert(Facts::kMineRecords);
    });
    admit(findings, true, result);
  }

  /// Returns the origins that a re-export does not list, but that a correction may have added to its goods.
  std::set<std::string> possibly_added_origins(const v1::CertificateRecord& certificate, Concerns& result) {
    if (certificate.sources().empty() || !is_subject_to_restrictions(certificate)) return {};
    bool has_corrections = false;
    attempt(Facts::kRestrictions, result, [&] { has_corrections = rules().has(RulesFeature::kCorrections); });
    if (!has_corrections) return {};
    return origin_names(added_origins(state_).without(ledger::origins_of(certificate)));
  }

  void find_missing_origins(const v1::CertificateRecord& certificate, Findings& findings, Concerns& result) {
    // Mixed goods from before rules version 4 never had a list.
    if (certificate.origin().empty() && ledger::listed_origins(certificate).empty()) return;
    std::set<std::string> sought = possibly_added_origins(certificate, result);
    for (const v1::Source& source : certificate.sources()) {
      if (sought.empty() || !is_certificate_id(source.number())) continue;
      for (const std::string& origin : origin_names(origins_of_source(source.number()).origins))
        if (sought.erase(origin) > 0)
          findings.push_back(
              {make_concern("origin_missing", ConcernLevel::kCheck, "", 0,
                            {{"origin", origin}, {"record", source.number()}, {"exporter", certificate.exporter()}}),
               ledger::key_of<v1::CertificateRecord>(source.number())});
    }
  }

  void check_unlisted_origins(const v1::CertificateRecord& certificate, Concerns& result) {
    if (!is_subject_to_restrictions(certificate)) return;
    attempt(Facts::kSources, result, [&] {
      const bool follows_all = std::ranges::any_of(
          possibly_added_origins(certificate, result),
          [&](const auto& origin) { return find_hidden_origin(rules(), certificate, origin).has_value(); });
      // A trader learns of a restriction on goods that await release, as every visitor does.
      const bool may_learn = !result.hidden.contains(Facts::kSources) || awaits_release(certificate);
      if (follows_all || (ledger::origins_of(certificate).has_unknown && may_learn))
        add_hidden_origins(certificate, follows_all, result);
    });
  }

  /// Adds a concern for the first source that was received after the re-export had left.
  void add_later_source(const v1::CertificateRecord& certificate, Concerns& result) {
    if (certificate.ship_day() == 0 || !is_subject_to_restrictions(certificate)) return;
    for (const v1::Source& source : certificate.sources()) {
      const std::string& id = source.number();
      if (!is_certificate_id(id) || origins_of_source(id).receipt_day <= certificate.ship_day() + kTimeZoneDays)
        continue;
      const Finding finding{make_concern("received_after_export", ConcernLevel::kCheck, "", 0, {{"record", id}}),
                            ledger::key_of<v1::CertificateRecord>(id)};
      return admit({finding}, true, result);
    }
  }

  Concerns of_source(const v1::CertificateRecord& import, bool hides_findings) {
    Concerns result;
    result.hides_findings = hides_findings;
    Findings findings = own_findings(import, result);
    // The search for hidden origins tests that origin against the bans of the re-export's own importer.
    std::erase_if(findings, [](const Finding& one) { return one.concern.code() == "origin_unstated"; });
    find_notes(import, findings, result);
    search_comparisons(import, findings, result);
    const bool is_readable = may_read(key_of(import));
    admit(findings, is_readable, result);
    if (!is_readable)
      result.hidden.insert(Facts::kSources);
    else if (!import.sources().empty())
      result.unexamined.insert(Facts::kEarlierShipments);
    return result;
  }

  void inherit(const std::string& id, bool is_draft, Concerns& result) {
    const ledger::Transaction records(state_);
    const auto import = is_certificate_id(id) ? records.find<v1::CertificateRecord>(id) : std::nullopt;
    const auto lot = import ? std::nullopt : records.find<v1::LotRecord>(id);
    if (!import && !lot) return;
    Concerns source = import ? of_source(*import, result.hides_findings) : of_other(*lot, id);
    result.unexamined.merge(source.unexamined);
    if (!source.missing.empty()) result.missing.insert(Facts::kSources);
    if (!source.hidden.empty()) result.hidden.insert(Facts::kSources);
    for (Concern& concern : source.list) {
      // No office has decided on the goods since such a note was attached.
      const bool is_later_note =
          import && concern.code() == "note_attached" && concern.at.value > import->received_ms();
      if ((concern.level == ConcernLevel::kNote && !is_later_note) || (concerns_only_new_draws(concern) && !is_draft))
        continue;
      // One false report must not halt every later shipment.
      const bool is_refused = is_draft && (prevents_draws(concern) || (import && !ledger::is_confirmed(*import)));
      if (!is_refused) concern.level = std::min(concern.level, ConcernLevel::kCheck);
      concern.source = id;
      result.list.push_back(std::move(concern));
    }
  }

  /// The result is valid until the next call.
  const SourceOrigins& origins_of_source(const std::string& id) {
    if (const auto known = source_origins_.find(id); known != source_origins_.end()) return known->second;
    const ledger::Transaction records(state_);
    SourceOrigins found;
    if (const auto import = is_certificate_id(id) ? records.find<v1::CertificateRecord>(id) : std::nullopt) {
      found.origins = ledger::origins_of(*import);
      if (lister_ != nullptr) found.presumed_origin = presumed_origin(*import);
      found.receipt_day = first_receipt_day(*import);
      for (const v1::Source& source : import->sources()) found.sources.push_back(source.number());
    } else if (const auto lot = records.find<v1::LotRecord>(id)) {
      found.origins = ledger::origins_of(*lot);
    }
    if (source_origins_.size() >= kRememberedSourcesMax) source_origins_.clear();
    return source_origins_.emplace(id, std::move(found)).first->second;
  }

  /// Follows the sources of unknown origin, or all, breadth first. Tests the origins that the certificate does not
  /// list.
  void add_hidden_origins(const v1::CertificateRecord& certificate, bool follows_all, Concerns& result) {
    std::deque<std::string> queue;  // Appending to a deque keeps references to its entries valid.
    std::set<std::string> seen;
    const auto enqueue = [&](const std::string& id) {
      if (is_holder_code(id) && seen.insert(id).second) queue.push_back(id);
    };
    for (const v1::Source& source : certificate.sources()) enqueue(source.number());
    std::set<std::string> tested = origin_names(ledger::origins_of(certificate));
    std::set<std::string> presumed = tested;
    for (std::size_t next = 0; next < queue.size(); ++next) {
      if (next == kMixedSourcesMax) throw RecordUnavailable{};
      const std::string& id = queue[next];
      const SourceOrigins& source = origins_of_source(id);
      if (follows_all || source.origins.has_unknown) std::ranges::for_each(source.sources, enqueue);
      const auto add = [&](std::optional<Concern> concern) {
        if (concern) admit({{*std::move(concern), ledger::key_of<v1::CertificateRecord>(id)}}, true, result);
      };
      for (const std::string& origin : origin_names(source.origins))
        if (tested.insert(origin).second) add(find_hidden_origin(rules(), certificate, origin));
      if (!source.presumed_origin.empty() && presumed.insert(source.presumed_origin).second)
        add(find_unstated_origin(rules(), certificate, id, source.presumed_origin));
    }
    if (!proposals_ || !awaits_release(certificate)) return;
    tested.merge(presumed);
    Findings findings;
    find_proposed_embargoes(*proposals_, certificate, tested, findings);
    admit(findings, true, result);
  }

  const CachedState cached_;
  const StateReader& state_;  ///< A file is not cached, because it limits the work by counting the reads.
  const TimeMs now_;
  const Audience audience_;
  std::optional<RulesView> rules_;
  /// Null for a file, whose assessment must keep the headlines of earlier releases.
  const StateLister* const lister_ = state_.lister();
  MineSearch mines_{state_};
  bool has_listed_motions_ = false;
  std::optional<std::vector<ProposedMeasure>> proposals_;
  std::map<std::string, SourceOrigins> source_origins_;
};

Assessor::Assessor(const StateReader& state, TimeMs now, Audience audience)
    : search_(std::make_unique<Search>(state, now, std::move(audience))) {}

Assessor::~Assessor() = default;

Concerns Assessor::of(const v1::CertificateRecord& certificate) {
  return search_->of_certificate(certificate);
}

Concerns Assessor::own(const v1::CertificateRecord& certificate) {
  return search_->of_certificate(certificate, false);
}

Concerns Assessor::of(const v1::LotRecord& lot) {
  return search_->of_other(lot, lot.lot());
}

Concerns Assessor::of(const v1::LicenceRecord& licence) {
  Findings findings;
  find_in_licence(licence, findings);
  return search_->of_other(licence, licence.id(), std::move(findings));
}

Concerns Assessor::of(const v1::TradeNoteRecord& note) {
  return search_->of_other(note, note.id());
}

Concerns Assessor::of_id(const std::string& id) {
  return search_->of_id(id);
}

Concerns Assessor::of_draft(const v1::CertificateRecord& draft) {
  return search_->of_draft(draft);
}

}  // namespace kimberlite::facts
