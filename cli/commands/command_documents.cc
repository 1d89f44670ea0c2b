// The commands `document get` and `document check`, and the options with which event commands add documents. The
// commands `document add` and `document withdraw` are event commands.
#include "cli/commands/command_documents.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>

#include <CLI/CLI.hpp>
#include <boost/json.hpp>
#include <filesystem>
#include <optional>

#include "cli/commands/commands.h"
#include "cli/documents/document_finder.h"
#include "cli/documents/document_text.h"
#include "cli/documents/document_transfer.h"
#include "cli/event/event_fields.h"
#include "cli/home/files.h"
#include "cli/terminal/table.h"
#include "proto/base/civil_time.h"
#include "proto/base/printable.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

/// The digits of a digest in a default file name, and of a key in a table.
constexpr std::size_t kShortHexDigits = 12;

struct DocumentGetArguments {
  std::string document;
  std::string out;
  bool may_replace{};
};

/// Returns the path to write. The ledger has no file names, so the default is the review's id or the document's.
std::filesystem::path download_path(const DocumentGetArguments& arguments, const v1::DocumentRecord& record) {
  std::error_code status;
  if (!arguments.out.empty() && !std::filesystem::is_directory(arguments.out, status)) return arguments.out;
  const std::string stem = record.review().empty()
                               ? record.party() + "-" + document_id_of(record).digest.hex().substr(0, kShortHexDigits)
                               : absl::StrReplaceAll(record.review(), {{"/", "-"}});
  return std::filesystem::path(arguments.out) / (stem + std::string(extension_of(record.type())));
}

Result<void> check_download_path(const std::filesystem::path& path, bool may_replace) {
  if (std::error_code status; !may_replace && std::filesystem::is_regular_file(path, status))
    return fail(Reason::BAD_REQUEST, path.string(), "the file already exists",
                "Choose another name with --out, or add --replace to overwrite it.");
  return check_copy_target(path, may_replace);
}

void print_downloaded(const Context& context, const v1::DocumentRecord& record, const std::filesystem::path& path,
                      bool is_link_proven) {
  if (record.withdrawn_ms() != 0) context.err << "warning: " << describe_withdrawal(record) << ".\n";
  if (!is_link_proven)
    context.err << "warning: the node reports that this record cites the file, but no proof that you may read "
                   "confirms it.\n";
  if (context.options.json) {
    boost::json::object object = document_to_json(record);
    object["file"] = path.string();
    context.out << object << '\n';
    return;
  }
  context.out << "Saved " << printable(path.string()) << ". It matches the digest in the ledger's proven record.\n\n";
  FieldList fields;
  fields.add("document", document_id_of(record).text());
  fields.add("size", format_count(record.bytes()) + " bytes");
  fields.add("added", absl::StrCat("by ", record.party(), " on ", format_date(day_of(TimeMs{record.added_ms()}))));
  if (record.withdrawn_ms() == 0) fields.add("readable by", describe_readers(record.audience(), record.readers()));
  fields.print(context.out);
  if (!record.review().empty()) context.out << '\n' << describe_review_report(record) << '\n';
}

CommandResult get_document(const Context& context, const DocumentGetArguments& arguments) {
  TRY_ASSIGN(const auto finder, DocumentFinder::create(context));
  TRY_ASSIGN(const auto found, finder.find(arguments.document));
  const v1::DocumentRecord& best = found.records.front();
  const std::filesystem::path path = download_path(arguments, best);
  TRY(check_download_path(path, arguments.may_replace));
  auto downloaded = finder.download(found.records);
  if (!downloaded && best.withdrawn_ms() != 0)
    return fail(Reason::DOCUMENT_WITHDRAWN, document_id_of(best).text(), describe_withdrawal(best),
                "Ask " + best.party() + " whether another document replaces it.");
  TRY(downloaded);
  const auto& [source, file] = *downloaded;
  const bool is_public = best.audience() == v1::DOCUMENT_AUDIENCE_PUBLIC;
  TRY(file.content().copy_to(path, is_public ? kPublicMode : kSecretMode, arguments.may_replace));
  // All records have the same digest, so a review's signatures also hold for another party's copy.
  print_downloaded(context, best.review().empty() ? source : best, path, found.is_link_proven);
  return ExitCode::kOk;
}

/// What the ledger knows about one file.
struct FileCheck {
  Digest digest;
  std::vector<boost::json::object> citations;
  std::vector<std::pair<v1::DocumentRecord, std::optional<std::uint32_t>>> documents;  ///< with their copies

  [[nodiscard]] bool is_cited() const { return !citations.empty() || !documents.empty(); }
};

Result<Digest> digest_of_argument(const std::string& text) {
  std::error_code status;
  if (const auto digest = Digest::from_hex(text); digest && !std::filesystem::exists(text, status)) return *digest;
  TRY_ASSIGN(const auto file, OpenFile::open(text));
  return file.digest();
}

Result<FileCheck> look_up_file(const Context& context, const std::string& text) {
  FileCheck check;
  TRY_ASSIGN(const auto finder, DocumentFinder::create(context));
  TRY_ASSIGN(check.digest, digest_of_argument(text));
  TRY_ASSIGN(check.citations, query_citations(context, "digest", check.digest.hex()));
  TRY_ASSIGN(const auto records, finder.with_digest(check.digest));
  for (const v1::DocumentRecord& record : records) check.documents.emplace_back(record, finder.copies_of(record));
  return check;
}

boost::json::object file_check_to_json(const FileCheck& check) {
  boost::json::array documents;
  for (const auto& [record, copies] : check.documents) {
    boost::json::object object = document_to_json(record);
    object["copies"] = copies ? boost::json::value(*copies) : boost::json::value();
    documents.push_back(std::move(object));
  }
  return {{"digest", check.digest.hex()},
          {"cited", check.is_cited()},
          {"citations", boost::json::array(check.citations.begin(), check.citations.end())},
          {"documents", std::move(documents)}};
}

void print_file_check(std::ostream& out, const FileCheck& check) {
  out << "SHA-256 " << check.digest.hex() << "\n\n";
  if (!check.is_cited()) {
    out << "No record that you may read cites this file. A copy that differs in one byte has another digest.\n";
    return;
  }
  Table citations({"cited by", "event", "field", "signed by", "key", "time", ">log entry"});
  for (const boost::json::object& row : check.citations)
    citations.add({text_at(row, "record"), text_at(row, "action"), text_at(row, "field"), text_at(row, "party"),
                   text_at(row, "public_key").substr(0, kShortHexDigits), text_at(row, "at"),
                   row.contains("log_index") ? json_text(row.at("log_index")) : ""});
  if (citations.empty())
    out << "The file was added as a document, but no other record that you may read cites it.\n";
  else
    citations.print(out);
  if (check.documents.empty())
    out << "\nNo document that you may read has this digest. To add the file, run `kimberlite document add`.\n";
  for (const auto& [record, copies] : check.documents) {
    FieldList fields;
    fields.add("document", document_id_of(record).text());
    fields.add("added", absl::StrCat("by ", record.party(), " on ", format_date(day_of(TimeMs{record.added_ms()}))));
    if (record.withdrawn_ms() == 0) {
      fields.add("readable by", describe_readers(record.audience(), record.readers()));
      fields.add("copies", copies ? std::to_string(*copies) : "not shown to you");
    }
    out << '\n';
    fields.print(out);
    if (record.withdrawn_ms() != 0) out << describe_withdrawal(record) << ".\n";
    if (!record.review().empty()) out << describe_review_report(record) << '\n';
  }
}

CommandResult report_file_check(const Context& context, const std::string& text) {
  const auto check = look_up_file(context, text);
  if (!check) {
    // This exit code must mean only that nothing cites the file, and not that a table or a URL was not found.
    const ExitCode code = exit_code_of(check.error().reason);
    return context.report(check.error(), code == ExitCode::kNotFound ? ExitCode::kUnreachable : code);
  }
  if (context.options.json)
    context.out << file_check_to_json(*check) << '\n';
  else
    print_file_check(context.out, *check);
  return check->is_cited() ? ExitCode::kOk : ExitCode::kNotFound;
}

/// Returns the start of the help for --audience, or "" if the command adds no documents.
std::string_view audience_help_of(const EventVerb& verb) {
  if (verb.event->name == kDocumentAddEvent) return "Who may read the file";
  if (verb.event->name == "review.publish")
    return "Also change who may read the report's file, and show its readers who signed it";
  return cites_documents(verb)
             ? "Also upload the cited file, which is otherwise only hashed, and choose who may read it"
             : "";
}

}  // namespace

void add_attach_options(CLI::App& command, const EventVerb& verb, AttachOptions& options) {
  const std::string help(audience_help_of(verb));
  if (help.empty()) return;
  const bool is_addition = verb.event->name == kDocumentAddEvent;
  auto* audience = command
                       .add_option("--audience", options.audience,
                                   help +
                                       ": participants (their governments), members (also the observers) or public "
                                       "(anyone). Needs rules version 4 or later")
                       ->type_name("{participants,members,public}")
                       ->required(is_addition);
  auto* readers = command
                      .add_option("--reader", options.readers,
                                  "Code of an observer or applicant that may also read the file; repeat for each "
                                  "(default: the document's current readers)")
                      ->type_name("CODE")
                      ->expected(1)
                      ->take_all()
                      ->allow_extra_args(false)
                      ->delimiter(',');
  auto* no_readers = command.add_flag("--no-readers", options.has_no_readers, "Let only the audience read the file")
                         ->excludes(readers);
  if (!is_addition) {
    readers->needs(audience);
    no_readers->needs(audience);
    return;
  }
  command.footer(
      command.get_footer() +
      "\nThe command uploads the file, which may have up to 32 MiB, and records its digest, size and type, but not its "
      "name. Every node keeps a copy, so the operator of every node can open it. Run the command again to change the "
      "audience, or to upload a file that the nodes have lost. --dry-run and --save upload nothing.");
}

void add_document_commands(CLI::App& app, Context& context) {
  CLI::App& group = *app.get_subcommand("document");
  auto* get = group.add_subcommand("get", "Download a document, and verify it against the ledger");
  auto* arguments = context.run_with_arguments(*get, get_document);
  get->add_option("DOCUMENT", arguments->document,
                  "The document's id (PARTY-DIGEST), its digest, or a record that cites it, such as review/RV-BW-2007 "
                  "or annual-report/BW-2006")
      ->required();
  get->add_option(
         "--out", arguments->out,
         "File or folder to write to (default: a file in the current folder, named after the review or the id)")
      ->type_name("FILE");
  get->add_flag("--replace", arguments->may_replace, "Overwrite the file if it exists");
  get->footer(
      "A public document needs no key: put the network's genesis.json in the home folder, and name a node with --http. "
      "To list the public documents, run `kimberlite query library`, and for all that you may read, `kimberlite query "
      "documents`.\nThe exit code is 7 if there is no such document, if you may not read it or if it is withdrawn, 3 "
      "if "
      "no node has the file, and 4 if a node sent a wrong file and no other node had the right one.");
  auto* check = group.add_subcommand("check", "Show which records cite a file, and who signed them");
  auto* file = context.run_with_arguments(*check, report_file_check);
  check->add_option("FILE", *file, "The file to look up, or its SHA-256 digest")->required();
  check->footer(
      "The command hashes the file on this machine, and sends only the digest to a node. It verifies the documents and "
      "the signers of a review's report with proofs, but takes the list of citing events from the node.\nThe exit code "
      "is 7 if no event or document that you may read names the file.");
}

}  // namespace kimberlite::cli
