// What a paper is worth to whoever stands before the goods: may they travel on it, now? The schema says what each state
// means (kimberlite/v1/certificate_state.proto); here all that speaks against a paper becomes one verdict, the worst.
// Thread-safe: pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "proto/base/types.h"
#include "proto/state_reader.h"

namespace kimberlite::guidance {

struct PaperJudgement {
  v1::PaperVerdict verdict{};
  std::string text;   ///< what happened, in the schema's words, with {who} and {day} still in braces
  std::string party;  ///< who did it: the participant; empty: nobody in particular
  std::string who;    ///< the office or trader of that participant; its code if it signed itself
  TimeMs at;          ///< when; 0: at no moment
};

/// A verdict that rests on no state of a certificate.
PaperJudgement judgement_on(v1::PaperVerdict verdict);

/// From a certificate's record alone, such as a proof has it. `now`: the ledger's time.
PaperJudgement judge_record(const v1::CertificateRecord& certificate, TimeMs now);

/// How much of the ledger the judge has before him.
struct PaperQuestion {
  std::string_view number;
  std::optional<std::int64_t> stated_centicarats;  ///< the weight that the paper states; nullopt: nobody looked
  bool hears_all = true;  ///< whether the state is today's: a node that hears of nobody denies no number
  std::vector<std::int64_t> earlier_centicarats = {};  ///< the certificate's weights so far (weight_history.h)
};

/// From the state, which also has measures and reports on papers. `block_time`: of the state's block.
PaperJudgement judge_paper(const StateReader& state, TimeMs block_time, const PaperQuestion& question);

/// Returns VALID for the current weight, CORRECTED for one of `earlier_centicarats`, and ALTERED for any other.
PaperJudgement judge_weight(const v1::CertificateRecord& certificate, std::int64_t stated_centicarats,
                            const std::vector<std::int64_t>& earlier_centicarats);

/// In English, with everything filled in: "The goods came to EC-BE-ANTWERP on 2007-01-05."
std::string filled_in(std::string_view text, const PaperJudgement& judgement);
/// What the schema says of a verdict: colour, title, order.
const v1::VerdictOption& words_of(v1::PaperVerdict verdict);

}  // namespace kimberlite::guidance
