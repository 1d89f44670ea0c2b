#include "node/office/erasure/personal_data.h"

namespace kimberlite::office {
namespace {

constexpr std::string_view kInvitationCodes = "state office trader replaces public_key proof token_digest";

// A salt is personal, because it lets a reader test a name against the digest on the ledger.
constexpr TableDeclaration kDeclaredTables[] = {
    {"companies", "trader", "companies", "name address email phone"},
    {"former_companies", "trader", "companies", "name address"},
    {"people", "kind holder", "people", "name email"},
    {"invitations", kInvitationCodes, "invitations", "name salt"},
    {"officer_invitations", kInvitationCodes, "invitations", "name salt"},
    {"certificate_companies", "number trader", "names", "name address"},
    {"foreign_parties", "number", "names", "name address"},
    {"corrected_parties", "correction", "names", "name address"},
    {"applications", "state trader number private_digest request_id", "applications",
     "salt event consignee_name consignee_address", "reason remark"},
    {"reservations", "number private_digest", "applications", "salt event consignee_name consignee_address", "remark"},
    {"application_references", "private_digest kind", "applications", "", "text"},
    {"inspections", "number private_digest officer_key", "applications", "", "finding"},
    {"attachments", "id trader sha256", "attachments", "", "name"},
    {"remarks", "number trader kind", "remarks", "", "text response"},
    {"notes", "about at public_key", "notes", "picture", "text", StoreKind::kNotes},
    {"activity", "actor_key actor_role actor_code action subject trader", "activity",
     "actor_name subject_name old_values new_values reason"},
    {"activity_cursor", ""},
    {"application_attachments", "private_digest attachment kind"},
    {"applied_erasures", "", "", "", "", StoreKind::kNotes},
    {"daily_uses", "things user"},
    {"erased_notes", "written"},
    {"erasures", "kind subject trader request_id state files"},
    {"gaps", ""},
    {"invited_people", "invited_by"},
    {"letterheads", "office name address"},
    {"original_prints", "number request_id"},
    {"person_keys", "public_key"},
    {"settled_parties", "number"},
    {"write_count", ""},
};

}  // namespace

std::span<const TableDeclaration> declared_tables() {
  return kDeclaredTables;
}

}  // namespace kimberlite::office
