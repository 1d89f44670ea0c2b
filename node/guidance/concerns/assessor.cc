#include "node/guidance/concerns/assessor.h"

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "node/guidance/concerns/incident_concerns.h"
#include "node/guidance/concerns/record_concerns.h"
#include "node/guidance/concerns/restriction_concerns.h"
#include "node/guidance/rules_view.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "proto/base/formats.h"

namespace kimberlite::guidance {
namespace {

/// The most sources whose origins one assessor remembers. It forgets all of them at this limit.
constexpr std::size_t kRememberedSourcesMax = 20'000;

/// Returns true for the concerns that follow from the goods' origins, which a re-export has itself.
bool follows_from_origins(const Concern& concern) {
  return concern.code() == "measure" || concern.code() == "stock_embargoed";
}

/// Returns true if a concern's stop makes the rules refuse every draw from confirmed goods.
bool prevents_draws(const Concern& concern) {
  return concern.code() == "contested" || concern.code() == "stock_embargoed";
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
      : state_(state), now_(now), audience_(std::move(audience)) {}

  Concerns of_certificate(const v1::CertificateRecord& certificate, bool inherits = true) {
    Concerns result = own_concerns(certificate);
    if (!may_read(key_of(certificate))) {
      // The same for every certificate, because a shorter list would tell the reader something about this one.
      result.hidden = {Facts::kIncidents, Facts::kRestrictions, Facts::kTraderReports, Facts::kSources};
    } else if (ledger::is_in_use(certificate) && certificate.state() != v1::CERTIFICATE_STATE_REPLACED) {
      if (inherits) add_sources(certificate, false, result);
      check_mixed_sources(certificate, result);
    }
    return sorted(std::move(result));
  }

  Concerns of_draft(const v1::CertificateRecord& draft) {
    Concerns result = of_number(draft.number());
    Findings findings;
    attempt(Facts::kRestrictions, result, [&] { find_ban(rules(), draft, findings); });
    admit(findings, true, result);
    add_sources(draft, true, result);
    check_mixed_sources(draft, result);
    return sorted(std::move(result));
  }

  /// Assesses a lot or a licence. `findings` are those of the record alone.
  template <typename Record>
  Concerns of_restricted(const Record& record, const std::string& id, Findings findings = {}) {
    Concerns result;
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
        result = of_restricted(*lot, id);
      else
        result = of_number(id);
    });
    return result;
  }

 private:
  struct SourceOrigins {
    ledger::OriginSet origins;
    std::vector<std::string> sources;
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

  /// Returns the concerns that do not come from the certificate's sources, unsorted.
  Concerns own_concerns(const v1::CertificateRecord& certificate) {
    Concerns result;
    Findings findings;
    find_in_record(certificate, now_, findings);
    if (!attempt(Facts::kIncidents, result, [&] { find_duplicate_reports(state_, certificate, findings); }))
      findings.push_back({make_concern("duplicate_unverified", ConcernLevel::kCheck, "", 0)});
    // Reports of a duplicate share the incident record of an issued certificate's number.
    const std::string printed_number(printed_number_of(certificate.number()));
    if (ledger::is_in_use(certificate) && (certificate.second_papers() == 0 || printed_number != certificate.number()))
      attempt(Facts::kIncidents, result, [&] { find_number_reports(state_, printed_number, findings); });
    if (is_subject_to_restrictions(certificate))
      attempt(Facts::kRestrictions, result, [&] { find_restrictions(rules(), certificate, findings); });
    attempt(Facts::kTraderReports, result, [&] { find_in_acknowledgement(state_, certificate, findings); });
    find_messages(certificate, findings, result);
    admit(findings, may_read(key_of(certificate)), result);
    return result;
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
  }

  void check_mixed_sources(const v1::CertificateRecord& certificate, Concerns& result) {
    if (ledger::origins_of(certificate).has_unknown && is_subject_to_restrictions(certificate) &&
        !result.hidden.contains(Facts::kSources))
      attempt(Facts::kSources, result, [&] { add_hidden_origins(certificate, result); });
  }

  void inherit(const std::string& id, bool is_draft, Concerns& result) {
    const ledger::Transaction records(state_);
    const auto import = is_certificate_id(id) ? records.find<v1::CertificateRecord>(id) : std::nullopt;
    const auto lot = import ? std::nullopt : records.find<v1::LotRecord>(id);
    if (!import && !lot) return;
    Concerns source = import ? own_concerns(*import) : of_restricted(*lot, id);
    if (!source.missing.empty()) result.missing.insert(Facts::kSources);
    if (!source.hidden.empty() || (import && !may_read(key_of(*import)))) result.hidden.insert(Facts::kSources);
    for (Concern& concern : source.list) {
      if (concern.level == ConcernLevel::kNote || (follows_from_origins(concern) && !is_draft)) continue;
      // One false report must not halt every later shipment.
      const bool is_refused = is_draft && (prevents_draws(concern) || (import && !ledger::is_confirmed(*import)));
      if (!is_refused) concern.level = ConcernLevel::kCheck;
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
      if (found.origins.has_unknown)
        for (const v1::Source& source : import->sources()) found.sources.push_back(source.number());
    } else if (const auto lot = records.find<v1::LotRecord>(id)) {
      found.origins = ledger::origins_of(*lot);
    }
    if (source_origins_.size() >= kRememberedSourcesMax) source_origins_.clear();
    return source_origins_.emplace(id, std::move(found)).first->second;
  }

  /// Follows the sources of unknown origin, breadth first, and tests the origins that the certificate does not list.
  void add_hidden_origins(const v1::CertificateRecord& certificate, Concerns& result) {
    std::deque<std::string> queue;  // Appending to a deque keeps references to its entries valid.
    std::set<std::string> seen;
    const auto enqueue = [&](const std::string& id) {
      if (is_holder_code(id) && seen.insert(id).second) queue.push_back(id);
    };
    for (const v1::Source& source : certificate.sources()) enqueue(source.number());
    std::set<std::string> tested = ledger::origins_of(certificate).known;
    for (std::size_t next = 0; next < queue.size(); ++next) {
      if (next == kMixedSourcesMax) throw RecordUnavailable{};
      const std::string& id = queue[next];
      const SourceOrigins& source = origins_of_source(id);
      std::ranges::for_each(source.sources, enqueue);
      for (const std::string& origin : source.origins.known)
        if (tested.insert(origin).second)
          if (auto concern = find_hidden_origin(rules(), certificate, origin))
            admit({{*std::move(concern), ledger::key_of<v1::CertificateRecord>(id)}}, true, result);
    }
  }

  const StateReader& state_;
  const TimeMs now_;
  const Audience audience_;
  std::optional<RulesView> rules_;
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
  return search_->of_restricted(lot, lot.lot());
}

Concerns Assessor::of(const v1::LicenceRecord& licence) {
  Findings findings;
  if (licence.revoked_ms() != 0)
    findings.push_back({make_concern(
        "licence_revoked", ConcernLevel::kCheck, licence.participant(), licence.revoked_ms(),
        {{"participant", licence.participant()}, {"licence", licence.id()}, {"cause", licence.cause()}})});
  return search_->of_restricted(licence, licence.id(), std::move(findings));
}

Concerns Assessor::of_id(const std::string& id) {
  return search_->of_id(id);
}

Concerns Assessor::of_draft(const v1::CertificateRecord& draft) {
  return search_->of_draft(draft);
}

}  // namespace kimberlite::guidance
