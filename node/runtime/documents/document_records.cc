#include "node/runtime/documents/document_records.h"

#include <utility>

#include "node/ledger/transaction.h"
#include "proto/base/assert.h"

namespace kimberlite::runtime::documents {

std::optional<v1::DocumentRecord> find_record(const StateReader& state, const DocumentId& id) {
  return ledger::Transaction(state).find<v1::DocumentRecord>(id.text());
}

std::optional<v1::DocumentRecord> find_listed(const StateReader& state, const DocumentId& id) {
  std::optional<v1::DocumentRecord> record = find_record(state, id);
  if (record && record->withdrawn_ms() != 0) record.reset();
  return record;
}

DocumentId id_of(const v1::DocumentRecord& record) {
  std::optional<DocumentId> id = DocumentId::from_fields(record.party(), record.digest());
  KIMBERLITE_ASSERT(id.has_value(), "the rules store only documents with a valid party and digest");
  return *std::move(id);
}

std::vector<v1::DocumentRecord> records_after(const storage::Snapshot& state, const std::optional<DocumentId>& after,
                                              std::size_t limit) {
  const std::string after_key = after ? ledger::key_of<v1::DocumentRecord>(after->text()) : "";
  std::vector<v1::DocumentRecord> records;
  for (const storage::StateItem& item : state.list(ledger::key_of<v1::DocumentRecord>(), after_key, limit))
    KIMBERLITE_ASSERT(records.emplace_back().ParseFromString(item.value), "a stored record can be parsed");
  return records;
}

std::vector<DocumentId> changed_documents(const StateChanges& changes) {
  const std::string prefix = ledger::key_of<v1::DocumentRecord>();
  std::vector<DocumentId> ids;
  for (auto change = changes.lower_bound(prefix); change != changes.end() && change->first.starts_with(prefix);
       ++change)
    if (auto id = DocumentId::parse(std::string_view(change->first).substr(prefix.size())))
      ids.push_back(*std::move(id));
  return ids;
}

}  // namespace kimberlite::runtime::documents
