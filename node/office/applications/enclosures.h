// The references and attachments of an application. They are stored under the digest of one revision, which covers
// them, so nobody can exchange what an officer has reviewed. Every function fails with the store's errors. Not
// thread-safe, like the session.
#pragma once

#include <boost/json/array.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "node/office/applications/attachment_parts.h"
#include "node/office/session.h"
#include "node/office/texts.h"

namespace kimberlite::office {

inline constexpr std::size_t kReferencesMax = 10;
inline constexpr TextRule kReferenceRule{100};
inline constexpr std::size_t kAttachmentsPerApplicationMax = 10;
inline constexpr std::int64_t kAttachmentBytesPerApplicationMax = std::int64_t{60} << 20;

/// The number of a trade document, such as an air waybill.
struct Reference {
  std::string kind;
  std::string text;
};

struct AttachedFile {
  std::string kind;
  Attachment file;
};

struct Enclosures {
  std::vector<Reference> references = {};
  std::vector<AttachedFile> attachments = {};
};

/// The lists that a submission states. One that it omits stays as it is.
struct EnclosureChange {
  std::optional<std::vector<Reference>> references = {};
  std::optional<std::vector<AttachedFile>> attachments = {};
};

/// Returns the enclosures of the application's revision, with `change` applied.
Result<Enclosures> load_enclosures(Store& store, const Application& application, const EnclosureChange& change = {});
/// Fails with RECORD_FULL if the files are too large together, with BAD_REQUEST if one is repeated, and with
/// WRONG_STATE if the node does not have all of one.
Result<void> check_attached_files(Session& session, const std::vector<AttachedFile>& attachments);
/// Stores the enclosures of a new revision, and deletes those of earlier ones that no officer can have signed.
Result<void> store_enclosures(Store& store, const Application& application, const Enclosures& enclosures);
/// Adds the enclosures to the input of an application's digest. Without any, the input stays that of release 0.4.0.
void append_to_digest(boost::json::array& parts, const Enclosures& enclosures);

/// Returns the references of all of a trader's approved applications, by the numbers of their certificates and of any
/// replacements. Only for traders.
Result<std::map<std::string, std::vector<Reference>>> references_by_certificate(Session& session);

}  // namespace kimberlite::office
