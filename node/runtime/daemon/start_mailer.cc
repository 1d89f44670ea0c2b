#include "node/runtime/daemon/start_mailer.h"

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/transaction.h"
#include "proto/block.h"

namespace kimberlite::runtime {
namespace {

std::string own_participant_name(const Node& node) {
  const auto state = node.snapshot();
  const auto record = ledger::Transaction(*state).find<v1::ParticipantRecord>(node.participant());
  return record ? record->name() : node.participant();
}

TimeMs time_of_final_block(const Node& node, Height height) {
  const auto leaf = node.snapshot()->record_leaf(height);
  const auto header = leaf ? decode_block_leaf(*leaf) : std::unexpected(Error{});
  return header ? header->time_ms : TimeMs{};
}

}  // namespace

std::unique_ptr<mail::Mailer> start_mailer(const Configuration& configuration, const Node& node) {
  const std::filesystem::path outbox = configuration.data_dir / mail::kOutboxFileName;
  if (configuration.mail.sendmail.empty()) {
    tables::remove_database(outbox);
    return nullptr;
  }
  return std::make_unique<mail::Mailer>(
      mail::MailerParts{.settings = configuration.mail,
                        .participant = configuration.participant,
                        .public_address = configuration.public_address,
                        .outbox_file = outbox,
                        .tables_file = node.tables(),
                        .office_file = node.office(),
                        .participant_name = [&node] { return own_participant_name(node); },
                        .log_size = [&node] { return node.snapshot()->tip().log_size; },
                        .block_time = [&node](Height height) { return time_of_final_block(node, height); }});
}

}  // namespace kimberlite::runtime
