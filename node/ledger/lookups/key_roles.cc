#include "node/ledger/lookups/key_roles.h"

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"

namespace kimberlite::ledger {
namespace {

std::string_view kind_name(v1::KeyKind kind) {
  switch (kind) {
    case v1::KEY_KIND_ROOT:
      return "root key";
    case v1::KEY_KIND_BODY:
      return "office key";
    case v1::KEY_KIND_NODE:
      return "node key";
    case v1::KEY_KIND_TRADER:
      return "trader key";
    case v1::KEY_KIND_OBSERVER:
      return "observer key";
    case v1::KEY_KIND_CLOCK:
      return "clock key";
    case v1::KEY_KIND_SANCTIONS:
      return "sanctions key";
    case v1::KEY_KIND_DELEGATE:
      return "delegate key";
    case v1::KEY_KIND_SEALED:
      return "recovery key";
    case v1::KEY_KIND_ADMINISTRATOR:
      return "administrator key";
    default:
      return "key";
  }
}

}  // namespace

bool is_root_key(const v1::KeyRecord& key) {
  return key.kind() == v1::KEY_KIND_ROOT;
}
bool is_exporting_office(const v1::KeyRecord& key) {
  return key.kind() == v1::KEY_KIND_BODY && key.exporting();
}
bool is_importing_office(const v1::KeyRecord& key) {
  return key.kind() == v1::KEY_KIND_BODY && key.importing();
}

bool is_registered_by_event(const v1::KeyRecord& key) {
  return key.kind() == v1::KEY_KIND_BODY || key.kind() == v1::KEY_KIND_TRADER || key.kind() == v1::KEY_KIND_DELEGATE ||
         is_administrator(key);
}

bool is_administrator(const v1::KeyRecord& key) {
  return key.kind() == v1::KEY_KIND_ADMINISTRATOR;
}

bool ends_with_root_key(const v1::KeyRecord& key) {
  return key.kind() == v1::KEY_KIND_DELEGATE || is_administrator(key) ||
         (key.kind() == v1::KEY_KIND_BODY && key.awaits_approval());
}

Result<void> require_exporting_office(const v1::KeyRecord& key) {
  if (!is_exporting_office(key)) return refuse_signer(key, "an exporting office");
  return {};
}

Result<void> require_importing_office(const v1::KeyRecord& key) {
  if (!is_importing_office(key)) return refuse_signer(key, "an importing office");
  return {};
}

Result<void> require_root(const v1::KeyRecord& key) {
  if (!is_root_key(key)) return refuse_signer(key, "the participant's root key");
  return {};
}

Result<void> require_named_office(const v1::KeyRecord& key, std::string_view office) {
  if (key.holder() != office)
    return fail(Reason::SIGNER_NOT_AUTHORISED, "body",
                concat({"the event names the office ", office, ", but is signed with the key of ", key.holder()}),
                "Name the office that signs, or sign with the key of the named office.");
  return {};
}

std::string describe_signer(const v1::KeyRecord& key) {
  const std::string description = concat({"the ", kind_name(key.kind()), " of ", key.party()});
  return key.holder().empty() ? description : concat({description, " (", key.holder(), ")"});
}

Result<void> refuse_signer(const v1::KeyRecord& key, std::string_view who) {
  return fail(Reason::SIGNER_NOT_AUTHORISED, "",
              concat({"this event must be signed by ", who, ", not by ", describe_signer(key)}));
}

bool outlasts_return_to_paper(const v1::KeyRecord& key) {
  return is_root_key(key) || key.kind() == v1::KEY_KIND_SEALED || key.kind() == v1::KEY_KIND_NODE;
}

}  // namespace kimberlite::ledger
