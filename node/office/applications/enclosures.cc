#include "node/office/applications/enclosures.h"

#include <boost/json.hpp>
#include <set>

#include "kimberlite/v1/state.pb.h"

namespace kimberlite::office {
namespace {

Reference reference_of_row(const tables::Statement& row) {
  return {row.text(0), row.text(1)};
}

AttachedFile attached_file_of_row(const tables::Statement& row) {
  return {row.text(0), {row.text(1), row.text(2), row.number(3), row.text(4)}};
}

}  // namespace

Result<Enclosures> load_enclosures(Store& store, const Application& application, const EnclosureChange& change) {
  const std::string of_revision = " WHERE application = ? AND private_digest = ? ORDER BY entry.rowid";
  TRY_ASSIGN(const auto references,
             store.rows(reference_of_row, "SELECT kind, text FROM application_references AS entry" + of_revision,
                        {application.id, application.private_digest}));
  TRY_ASSIGN(const auto attachments,
             store.rows(attached_file_of_row,
                        "SELECT kind, id, name, size, sha256 FROM application_attachments AS entry "
                        "JOIN attachments ON id = attachment" +
                            of_revision,
                        {application.id, application.private_digest}));
  return Enclosures{change.references.value_or(references), change.attachments.value_or(attachments)};
}

Result<void> check_attached_files(Session& session, const std::vector<AttachedFile>& attachments) {
  std::int64_t bytes = 0;
  for (const AttachedFile& attached : attachments) bytes += attached.file.size;
  if (bytes > kAttachmentBytesPerApplicationMax)
    return fail(Reason::RECORD_FULL, "attachments",
                "the files of one application may have at most " +
                    std::to_string(kAttachmentBytesPerApplicationMax >> 20) + " MiB together",
                "Remove one, or scan them at a lower resolution.");
  std::set<std::string> seen;
  for (const auto& [kind, file] : attachments) {
    const std::string field = "attachments[" + std::to_string(seen.size()) + "].id";
    if (!seen.insert(file.id).second)
      return fail(Reason::BAD_REQUEST, field, "the file " + file.name + " is attached twice", "Remove one entry.");
    TRY_ASSIGN(const bool is_complete, has_all_parts(session, file));
    if (!is_complete)
      return fail(Reason::WRONG_STATE, field, "the office does not have all of the file " + file.name,
                  "Attach it again, or remove it.");
  }
  return {};
}

Result<void> store_enclosures(Store& store, const Application& application, const Enclosures& enclosures) {
  for (const char* table : {"application_references", "application_attachments"})
    TRY(store.execute(std::string("DELETE FROM ") + table +
                          " WHERE application = ?1 AND private_digest NOT IN "
                          "(SELECT private_digest FROM reservations WHERE application = ?1)",
                      {application.id}));
  for (const Reference& reference : enclosures.references)
    TRY(store.execute("INSERT INTO application_references VALUES (?, ?, ?, ?)",
                      {application.id, application.private_digest, reference.kind, reference.text}));
  for (const AttachedFile& attached : enclosures.attachments)
    TRY(store.execute("INSERT INTO application_attachments VALUES (?, ?, ?, ?)",
                      {application.id, application.private_digest, attached.file.id, attached.kind}));
  return {};
}

void append_to_digest(boost::json::array& parts, const Enclosures& enclosures) {
  for (const auto& [kind, text] : enclosures.references) parts.push_back(boost::json::array{"reference", kind, text});
  for (const auto& [kind, file] : enclosures.attachments)
    parts.push_back(boost::json::array{"attachment", kind, file.name, file.sha256});
}

Result<std::map<std::string, std::vector<Reference>>> references_by_certificate(Session& session) {
  TRY(require_trader(session, "list the references of its shipments"));
  std::map<std::string, std::vector<Reference>> applied;
  TRY(session.store.for_each_row(
      "SELECT kind, text, number FROM applications JOIN application_references AS entry USING (private_digest) "
      "WHERE application = id AND trader = ? AND state = 'approved' ORDER BY entry.rowid",
      {session.user.code},
      [&](const tables::Statement& row) { applied[row.text(2)].push_back(reference_of_row(row)); }));
  auto all = applied;
  for (const auto& [number, references] : applied) {
    auto certificate = find_certificate(session, number);
    while (certificate && !certificate->replaced_by().empty() &&
           all.emplace(certificate->replaced_by(), references).second)
      certificate = find_certificate(session, certificate->replaced_by());
  }
  return all;
}

}  // namespace kimberlite::office
