// Has a command's event reviewed by prepare::Preparer, and then encrypts and signs it. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/event/event_draft.h"
#include "cli/event/event_session.h"
#include "cli/home/signing.h"
#include "kimberlite/v1/event.pb.h"
#include "node/prepare/preparer.h"
#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::cli {

/// The argument with further certificates, and the field of the error for one that needs its own decision.
inline constexpr const char* kNumbersArgument = "NUMBERS";

struct EarlierSigning {
  std::int32_t day{};        ///< the ledger's date, in days since 1970-01-01
  bool is_recorded = false;  ///< whether the envelope is known to be final
};

struct SignedEvent {
  std::string party;
  PublicKey key;
  prepare::Review review = {};                 ///< Its event has plaintext prices, unless it came from a file.
  v1::Event event = {};                        ///< as in the envelope
  bool is_encrypted = false;                   ///< whether this command has encrypted the value of `event`
  SignedBytes envelope = {};                   ///< empty if the review has a refusal
  std::filesystem::path retry_file = {};       ///< empty unless the event has an encrypted value and will be sent
  std::optional<EarlierSigning> earlier = {};  ///< set if an earlier command signed the envelope
  /// The client's own warnings, which are already printed, such as that the event would halt the network.
  std::vector<std::string> cautions = {};

  [[nodiscard]] bool is_recorded() const { return earlier && earlier->is_recorded; }
  /// Prints a warning, and adds it to the cautions.
  void warn(const Context& context, std::string text);
};

/// Completes and signs the draft. If allocated write-offs block it, the envelope moves them first, provided that the
/// user has allowed that or will be asked. Fails with the errors of the key, the nodes and the encryption. Offline,
/// fails with UNAVAILABLE if a field needs the ledger. In a batch, fails with TEXT_IS_CONFIDENTIAL for a
/// price in a text, and with WRONG_STATE for any other stop.
Result<SignedEvent> sign_draft(EventSession& session, EventDraft& draft);

/// Returns the review of an event that another command has signed. `shown` is that event, with any prices that the
/// signer can open. Fails with the errors of the nodes.
Result<prepare::Review> review_signed(EventSession& session, const SignedEvent& subject, const v1::Event& shown);

/// Returns true if the event's command has the option --move-write-offs.
bool can_move_write_offs(std::string_view event);

/// Names the re-exports and write-offs that cause the refusal. Offers --move-write-offs if that would help. `is_draft`
/// is false for a signed file.
void name_obstacles(EventSession& session, const SignedEvent& refused, bool is_draft, RefusalText& refusal);

}  // namespace kimberlite::cli
