#include "cli/documents/attachments.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <boost/json.hpp>
#include <chrono>
#include <filesystem>
#include <memory>
#include <thread>
#include <tuple>

#include "cli/documents/document_finder.h"
#include "cli/documents/document_text.h"
#include "cli/documents/document_transfer.h"
#include "cli/home/access_key.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/remote_state.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/genesis.pb.h"
#include "node/ledger/state_key.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

/// How long the command waits for a second copy. Large files spread too slowly to wait for them.
constexpr std::chrono::seconds kSecondCopyWait{3};
constexpr std::chrono::milliseconds kCopiesPollInterval{100};
constexpr std::uint32_t kSafeCopies = 2;

std::string audience_name(v1::DocumentAudience audience) {
  return value_name(*v1::DocumentAudience_descriptor()->FindValueByNumber(audience));
}

std::string describe_copies(std::optional<std::uint32_t> copies) {
  if (!copies) return "unknown, because the node did not respond. Keep your file, and run `kimberlite document check`";
  if (*copies == 0) return "no node has the file. Upload it with `kimberlite document add FILE`";
  if (*copies < kSafeCopies)
    return "on one node only, so keep your file until `kimberlite document check` shows a second copy";
  return absl::StrCat("on ", *copies, " nodes so far");
}

}  // namespace

Result<void> Attachments::open(AttachOptions options, std::vector<std::string> values) {
  options_ = std::move(options);
  values_ = std::move(values);
  if (options_.audience.empty()) return {};
  const auto* audience = enum_value_named(*v1::DocumentAudience_descriptor(), options_.audience);
  if (audience == nullptr || audience->number() == 0)
    return fail(Reason::BAD_REQUEST, "--audience", quoted_excerpt(options_.audience) + " is not an audience",
                "Choose participants, members or public.");
  audience_ = static_cast<v1::DocumentAudience>(audience->number());
  const auto add = [&](Item item) {
    const auto is_same = [&](const Item& other) { return other.id == item.id; };
    if (std::ranges::none_of(items_, is_same)) items_.push_back(std::move(item));
  };
  std::vector<Digest> digests;
  for (const std::string& value : values_) {
    std::error_code status;
    const auto id = DocumentId::parse(value);
    if (const auto digest = id ? id->digest : Digest::from_hex(value);
        digest && !std::filesystem::exists(value, status)) {
      digests.push_back(*digest);
      continue;
    }
    TRY_ASSIGN(auto file, DocumentFile::open(value));
    const Digest digest = file.digest();
    add({.name = value, .id = {"", digest}, .file = std::move(file)});
  }
  // Beside a file, a digest only cites something else. Alone, it names a document whose audience changes.
  if (items_.empty())
    for (const Digest& digest : digests) add({.name = "", .id = {"", digest}});
  return {};
}

Result<std::vector<v1::Event>> Attachments::prepare(const Signer& signer, const AttachNetwork& network,
                                                    v1::Event& event) {
  const std::uint32_t since = event_kind_of(*v1::DocumentAdd::descriptor())->since;
  const bool is_addition = event.other().Is<v1::DocumentAdd>();
  if (options_.audience.empty() && values_.empty() && !is_addition && !event.other().Is<v1::ReviewPublish>())
    return std::vector<v1::Event>();
  is_offline_ = network.is_offline;
  config_.default_node = config_.node_for(signer.party).name;
  signer_key_ = std::make_shared<const AccessKey>(signer.party, *signer.key, genesis_.chain_id);
  for (NodeAddress& node : config_.nodes) home_key_ = std::exchange(node.access_key, signer_key_);
  RemoteState state([this](const std::string& key) { return fetch_record(key); });
  if (options_.audience.empty()) {
    // A hint is optional, so a failed read does not stop the command.
    if (network.rules_version.value_or(genesis_.genesis->rules()) >= since && !context_.options.json)
      std::ignore = state.read([&](const StateReader& records) {
        print_hint({records, network.ledger_time, signer.party}, event);
        return true;
      });
    return std::vector<v1::Event>();
  }
  if (network.rules_version.value_or(since) < since)
    return fail(Reason::NOT_YET_IN_FORCE, "--audience",
                absl::StrCat("nodes keep documents from rules version ", since, " on, but this network uses version ",
                             *network.rules_version),
                "Until the Chair upgrades it, events can only cite a digest.");
  const auto plan_with = [&](const StateReader& records) {
    return plan({records, network.ledger_time, signer.party}, event);
  };
  TRY_ASSIGN(const auto planned, state.read(plan_with));
  TRY(planned);
  std::vector<v1::Event> additions;
  if (is_addition)
    event = make_event(items_.front().event);
  else
    for (const Item& item : items_) additions.push_back(make_event(item.event));
  return additions;
}

Result<std::optional<std::string>> Attachments::fetch_record(const std::string& key) {
  if (is_offline_) return std::nullopt;
  const auto fetch = [&] { return value_at_any_node(config_, context_.timeout_ms(), key); };
  if (auto value = fetch(); value || value.error().reason != Reason::PASS_REFUSED) return value;
  for (NodeAddress& node : config_.nodes) node.access_key = home_key_;
  return fetch();
}

Result<std::vector<NodeAddress>> Attachments::file_nodes() const {
  TRY_ASSIGN(auto nodes, http_nodes(config_));
  for (NodeAddress& node : nodes) node.access_key = signer_key_;
  return nodes;
}

Result<void> Attachments::plan(const AdditionContext& view, const v1::Event& event) {
  v1::ReviewPublish publication;
  if (event.other().UnpackTo(&publication)) TRY(add_published_report(view, publication.id()));
  if (items_.empty())
    return fail(Reason::BAD_REQUEST, "--audience", "the command names no file to add",
                "Give the file to the option for its digest, or omit --audience.");
  for (Item& item : items_) {
    TRY(fill_event(view, item));
    item.event.set_review(publication.id());
    // With confidential values, a comment cites a file of its text, which in turn has the digest of the document.
    if (event.other().Is<v1::ReviewComment>() && !event.other().value().contains(item.id.digest.view()))
      context_.err << "warning: the ledger does not link this document with the review, because the comment's text is "
                      "confidential. To link it, omit --text.\n";
    if (v1::ReviewReport report; event.other().UnpackTo(&report)) add_team_as_readers(view, report.id(), item.event);
    if (v1::DocumentAdd typed; event.other().UnpackTo(&typed)) {
      item.event.set_review(typed.review().empty() ? published_review_of(view, item.id.digest) : typed.review());
      needs_no_event_ = item.earlier && leaves_unchanged(view, item.event, *item.earlier);
    }
  }
  return {};
}

Result<void> Attachments::add_published_report(const AdditionContext& view, const std::string& review_id) {
  const std::string advice = "Publish without --audience, and then run `kimberlite document add FILE --audience " +
                             audience_name(audience_) + "`.";
  if (is_offline_)
    return fail(Reason::UNAVAILABLE, "--audience", "no node responded, so the report cannot be looked up", advice);
  const auto review = review_with_id(view, review_id);
  const auto digest = review ? Digest::from_bytes(review->digest()) : std::nullopt;
  if (!digest)
    return fail(Reason::BAD_REQUEST, review_id, "the ledger has no report of a review with this id",
                "Check the id with `kimberlite list reviews`.");
  Item item{.name = "", .id = {view.party, *digest}};
  if (!current_document(view, *digest)) {
    // Each party's document has its own file, so this party uploads a copy of another party's.
    TRY_ASSIGN(auto nodes, file_nodes());
    const DocumentFinder finder(context_, std::move(nodes));
    TRY_ASSIGN(auto others, finder.with_digest(*digest));
    std::erase_if(others, [](const v1::DocumentRecord& other) { return other.withdrawn_ms() != 0; });
    if (others.empty())
      return fail(Reason::BAD_REQUEST, "--audience", "the ledger has only the digest of this report", advice);
    TRY_ASSIGN(auto copy, finder.download(others));
    item.file = std::move(copy.second);
  }
  items_.push_back(std::move(item));
  return {};
}

Result<void> Attachments::fill_event(const AdditionContext& view, Item& item) const {
  item.id.party = view.party;
  item.earlier = current_document(view, item.id.digest);
  if (!item.file && !item.earlier)
    return fail(Reason::BAD_REQUEST, item.id.digest.hex(),
                (is_offline_ ? "no node responded, so the size of this document is unknown"
                             : view.party + " has no document with this digest"),
                "Give the file instead of its digest.");
  v1::DocumentAdd& event = item.event;
  event.set_digest(std::string(item.id.digest.view()));
  event.set_bytes(item.file ? item.file->bytes() : item.earlier->bytes());
  event.set_type(item.earlier ? item.earlier->type() : item.file->type());
  event.set_audience(audience_);
  const bool keeps_readers = item.earlier && options_.readers.empty() && !options_.has_no_readers;
  for (const std::string& reader : keeps_readers ? remaining_readers(view, *item.earlier) : options_.readers)
    event.add_readers(absl::AsciiStrToUpper(reader));
  return {};
}

void Attachments::add_team_as_readers(const AdditionContext& view, const std::string& review_id,
                                      v1::DocumentAdd& event) const {
  if (is_offline_ && audience_ == v1::DOCUMENT_AUDIENCE_PARTICIPANTS && event.readers().empty())
    context_.err << "warning: no node responded, so the team's observers were not added as readers. Name them with "
                    "--reader.\n";
  const auto review = review_with_id(view, review_id);
  if (!review || options_.has_no_readers) return;
  const std::vector<std::string> excluded = excluded_report_readers(view, *review, event);
  if (excluded.empty()) return;
  for (const std::string& reader : excluded) event.add_readers(reader);
  context_.err << "Adding " << printable(absl::StrJoin(excluded, ", "))
               << " to the readers of the report, because the audience excludes these parties of the review. "
                  "To prevent this, add --no-readers.\n";
}

std::string Attachments::published_review_of(const AdditionContext& view, const Digest& digest) const {
  // Only a participant can name a review.
  if (is_offline_ || !is_participant_code(view.party)) return "";
  const auto citations = query_citations(context_, "digest", digest.hex());
  if (!citations) {
    context_.err << "warning: could not check whether this file is the report of a review. If it is, add --review. "
                 << printable(citations.error().without_remedy()) << '\n';
    return "";
  }
  const std::string prefix = ledger::key_of<v1::ReviewRecord>();
  for (const boost::json::object& citation : *citations) {
    const std::string key = text_at(citation, "record");
    if (!key.starts_with(prefix)) continue;
    const auto review = review_with_id(view, key.substr(prefix.size()));
    if (review && may_name_review(view, *review, digest)) return review->id();
  }
  return "";
}

void Attachments::print_hint(const AdditionContext& view, const v1::Event& event) const {
  if (event.other().Is<v1::DocumentAdd>()) {
    context_.err << "hint: this command uploads no file. If no node has it, run `kimberlite document add FILE`.\n";
    return;
  }
  if (event.other().Is<v1::ReviewPublish>()) {
    context_.err << "hint: publishing does not change who can read the report's file. To let anyone read it, add "
                    "--audience public, or later run `kimberlite document add FILE --audience public`.\n";
    return;
  }
  const auto could_be_added = [&](const std::string& value) {
    const auto file = DocumentFile::open(value);
    return file && !current_document(view, file->digest());
  };
  if (const auto value = std::ranges::find_if(values_, could_be_added); value != values_.end())
    context_.err << "hint: the event has only the digest of " << printable(*value)
                 << ". To let others open the file, add --audience, or later run `kimberlite document add`.\n";
}

Result<void> Attachments::upload() {
  if (items_.empty()) return {};
  TRY_ASSIGN(const auto nodes, file_nodes());
  for (Item& item : items_) {
    const auto copies = item.earlier ? DocumentReader(context_, nodes.front()).copies(item.id) : DocumentCopies();
    if (!item.file || (copies && copies->is_on_node)) continue;
    TRY_ASSIGN(item.uploaded_to, upload_document(context_, nodes, item.id, *item.file));
  }
  return {};
}

void Attachments::count_copies() {
  const auto nodes = file_nodes();
  if (!nodes) return;
  const auto deadline = std::chrono::steady_clock::now() + kSecondCopyWait;
  for (Item& item : items_) {
    while (true) {
      if (const auto copies = DocumentReader(context_, item.uploaded_to.value_or(nodes->front())).copies(item.id))
        item.copies = copies->count;
      if (item.copies.value_or(0) >= kSafeCopies || std::chrono::steady_clock::now() >= deadline) break;
      std::this_thread::sleep_for(kCopiesPollInterval);
    }
  }
}

void Attachments::print_plan(std::ostream& out) const {
  for (const Item& item : items_)
    out << "Every node will keep " << (item.name.empty() ? "the document" : printable(item.name)) << " ("
        << format_count(item.event.bytes()) << " bytes). It will be readable by "
        << printable(describe_readers(audience_, item.event.readers())) << ".\n";
}

void Attachments::print_upload_instructions(std::ostream& out) const {
  for (const Item& item : items_)
    if (item.file && !item.earlier)
      out << "The file was not uploaded. After the event is accepted, run `kimberlite document add "
          << (item.name.empty() ? "FILE" : printable(item.name)) << " --audience " << audience_name(audience_)
          << " --as " << item.id.party << "`.\n";
}

void Attachments::print_result(std::ostream& out) const {
  for (const Item& item : items_) {
    std::string readers = describe_readers(audience_, item.event.readers());
    if (item.earlier)
      if (const std::string before = describe_readers(item.earlier->audience(), item.earlier->readers());
          before != readers)
        absl::StrAppend(&readers, " (previously ", before, ")");
    FieldList fields;
    fields.add("document", item.id.text());
    fields.add("file",
               absl::StrCat(item.name, item.name.empty() ? "" : ", ", format_count(item.event.bytes()), " bytes",
                            item.uploaded_to ? absl::StrCat(", uploaded to ", item.uploaded_to->http) : ""));
    fields.add("readable by", readers);
    fields.add("report of", item.event.review());
    fields.add("copies", describe_copies(item.copies));
    out << '\n';
    fields.print(out);
  }
}

boost::json::array Attachments::to_json() const {
  boost::json::array list;
  for (const Item& item : items_) {
    boost::json::object object = message_to_json(item.event);
    object["document"] = item.id.text();
    object["uploaded"] = item.uploaded_to.has_value();
    object["copies"] = item.copies ? boost::json::value(*item.copies) : boost::json::value();
    list.push_back(std::move(object));
  }
  return list;
}

}  // namespace kimberlite::cli
