// The documents that one event command adds. The command calls open() before it contacts a node, prepare() before it
// signs, upload() just before it submits, and count_copies() once the envelope is final. Not thread-safe.
#pragma once

#include <boost/json/array.hpp>
#include <cstdint>
#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "cli/documents/document_addition.h"
#include "cli/documents/document_file.h"
#include "cli/home/home.h"
#include "cli/home/wallet.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/documents.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"
#include "proto/messages/document.h"

namespace kimberlite::cli {

struct AttachOptions {
  std::string audience;              ///< --audience; empty if files are only hashed
  std::vector<std::string> readers;  ///< --reader; empty to keep a document's readers
  bool has_no_readers = false;       ///< --no-readers
};

/// What the command knows about the network.
struct AttachNetwork {
  TimeMs ledger_time;
  std::optional<std::uint32_t> rules_version;  ///< nullopt if the event is signed offline without --rules
  bool is_offline{};
};

class Attachments {
 public:
  /// REQUIRES: `context` and `genesis` outlive this object.
  Attachments(const Context& context, const GenesisDocument& genesis, ClientConfig config)
      : context_(context), genesis_(genesis), config_(std::move(config)) {}

  /// Takes the values of the event's document fields, which are file names or digests. With an audience, opens and
  /// checks the files. Fails as DocumentFile::open() does, or with BAD_REQUEST for an invalid audience.
  Result<void> open(AttachOptions options, std::vector<std::string> values);
  /// Returns the `document.add` events that follow `event` in its envelope. If `event` is itself a `document.add`,
  /// completes it instead. Without an audience, prints a hint if a file could have been added. Fails with
  /// NOT_YET_IN_FORCE, with BAD_REQUEST if there is no file to add, or with the errors of the nodes. REQUIRES: the
  /// signer's key outlives this object.
  Result<std::vector<v1::Event>> prepare(const Signer& signer, const AttachNetwork& network, v1::Event& event);

  /// Returns whether prepare() found no document to add.
  [[nodiscard]] bool empty() const { return items_.empty(); }
  /// Returns whether the event is a `document.add` that would change nothing, so that only its file may need an upload.
  [[nodiscard]] bool needs_no_event() const { return needs_no_event_; }
  /// Returns the nodes from which prepare() read records. The signer's own node is the default.
  [[nodiscard]] const ClientConfig& signer_config() const { return config_; }

  /// Uploads each file that the signer's node lacks. Fails as upload_document() does.
  Result<void> upload();
  /// Queries how many nodes have each file, and waits briefly for a second copy.
  void count_copies();

  /// Prints which files the envelope adds for whom, before the user confirms.
  void print_plan(std::ostream& out) const;
  /// Prints how to upload the files of an envelope that was saved instead of sent.
  void print_upload_instructions(std::ostream& out) const;
  /// Prints each document with its copies.
  void print_result(std::ostream& out) const;
  [[nodiscard]] boost::json::array to_json() const;

 private:
  struct Item {
    std::string name;  ///< the file's path; empty if the user gave no file
    DocumentId id;
    std::optional<DocumentFile> file = {};
    std::optional<v1::DocumentRecord> earlier = {};  ///< the party's document before this command
    v1::DocumentAdd event = {};
    std::optional<NodeAddress> uploaded_to = {};
    std::optional<std::uint32_t> copies = {};
  };

  /// Reads a record with the signer's key, or with the home folder's if the node refuses it, as it does a delegate's.
  Result<std::optional<std::string>> fetch_record(const std::string& key);
  /// Returns the nodes for transferring files, with the signer's key and the signer's own node first.
  [[nodiscard]] Result<std::vector<NodeAddress>> file_nodes() const;
  Result<void> plan(const AdditionContext& view, const v1::Event& event);
  Result<void> add_published_report(const AdditionContext& view, const std::string& review_id);
  Result<void> fill_event(const AdditionContext& view, Item& item) const;
  void add_team_as_readers(const AdditionContext& view, const std::string& review_id, v1::DocumentAdd& event) const;
  [[nodiscard]] std::string published_review_of(const AdditionContext& view, const Digest& digest) const;
  void print_hint(const AdditionContext& view, const v1::Event& event) const;

  const Context& context_;
  const GenesisDocument& genesis_;
  ClientConfig config_;
  std::shared_ptr<const AccessKey> signer_key_;
  std::shared_ptr<const AccessKey> home_key_;  ///< null if the home folder reads without a key
  AttachOptions options_;
  v1::DocumentAudience audience_{};
  std::vector<std::string> values_;
  std::vector<Item> items_;
  bool is_offline_{};
  bool needs_no_event_{};
};

}  // namespace kimberlite::cli
