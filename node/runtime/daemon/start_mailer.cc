#include "node/runtime/daemon/start_mailer.h"

#include <functional>
#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/access/reader.h"
#include "node/guidance/concerns/assessor.h"
#include "node/ledger/rules.h"
#include "node/ledger/transaction.h"
#include "node/office/remarks.h"
#include "proto/log/block.h"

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

Result<std::vector<guidance::TraderMessage>> open_messages_about(const Node& node, const std::string& number) {
  TRY_ASSIGN(auto store, office::Store::open(node.office()));
  TRY_ASSIGN(const auto remarks, office::open_discrepancies(store));
  std::vector<guidance::TraderMessage> messages;
  for (const office::Remark& remark : remarks)
    if (remark.number == number) messages.push_back({remark.trader, remark.text, remark.at});
  return messages;
}

guidance::Concerns concerns_for_recipient(const Node& node, const std::string& number, const std::string& trader) {
  const auto state = node.snapshot();
  const access::Reader reader{access::AccessScope::kOwnParcels, node.participant(), trader};
  guidance::Audience audience;
  if (trader.empty())
    audience.messages = [&](const v1::CertificateRecord& record) { return open_messages_about(node, record.number()); };
  else if (node.genesis().genesis->log_readers() != v1::LOG_READERS_PUBLIC)
    audience.may_read = [&](const std::string& key) {
      return access::redacted_record(reader, key, state->get(key)).has_value();
    };
  return guidance::Assessor(*state, ledger::ledger_time(*state, state->tip().block_time_ms), audience).of_id(number);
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
                        .block_time = [&node](Height height) { return time_of_final_block(node, height); },
                        .concerns = std::bind_front(concerns_for_recipient, std::cref(node))});
}

}  // namespace kimberlite::runtime
