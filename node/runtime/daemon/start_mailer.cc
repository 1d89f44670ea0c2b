#include "node/runtime/daemon/start_mailer.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/access/reader.h"
#include "node/facts/concerns/assessor.h"
#include "node/ledger/rules.h"
#include "node/ledger/transaction.h"
#include "node/office/ownership.h"
#include "node/office/remarks.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/private_data/keeper.h"
#include "proto/log/block.h"

namespace kimberlite::runtime {
namespace {

std::string own_participant_name(const Node& node) {
  const auto state = node.snapshot();
  const auto record = ledger::Transaction(*state).find<v1::ParticipantRecord>(node.participant());
  return record ? record->name() : node.participant();
}

std::optional<v1::CertificateRecord> final_certificate(const Node& node, const std::string& id) {
  const auto state = node.snapshot();
  return ledger::Transaction(*state).find<v1::CertificateRecord>(id);
}

TimeMs time_of_final_block(const Node& node, Height height) {
  const auto leaf = node.snapshot()->record_leaf(height);
  const auto header = leaf ? decode_block_leaf(*leaf) : std::unexpected(Error{});
  return header ? header->time_ms : TimeMs{};
}

Result<void> read_office_records(Node& node, const std::function<Result<void>(office::Store&)>& read) {
  return node.private_data().use_store(office::StoreKind::kOffice, /*is_write=*/false, read);
}

Result<std::vector<facts::TraderMessage>> open_messages_about(Node& node, const std::string& number) {
  std::vector<office::Remark> remarks;
  TRY(read_office_records(node, [&](office::Store& store) -> Result<void> {
    TRY_ASSIGN(remarks, office::open_discrepancies(store));
    return {};
  }));
  std::vector<facts::TraderMessage> messages;
  for (const office::Remark& remark : remarks)
    if (remark.number == number) messages.push_back({remark.trader, remark.text, remark.at});
  return messages;
}

facts::Concerns concerns_for_recipient(Node& node, const std::string& number, const std::string& trader) {
  const auto state = node.snapshot();
  const access::Reader reader{access::AccessScope::kOwnParcels, node.participant(), trader};
  facts::Audience audience;
  if (trader.empty())
    audience.messages = [&](const v1::CertificateRecord& record) { return open_messages_about(node, record.number()); };
  else if (node.genesis().genesis->log_readers() != v1::LOG_READERS_PUBLIC)
    audience.may_read = [&](const std::string& key) {
      return access::redacted_record(reader, key, state->get(key), &*state).has_value();
    };
  return facts::Assessor(*state, ledger::ledger_time(*state, state->tip().block_time_ms), audience).of_id(number);
}

}  // namespace

std::unique_ptr<mail::Mailer> start_mailer(const Configuration& configuration, Node& node, const PublicKey& node_key) {
  const std::filesystem::path outbox = configuration.data_dir / mail::kOutboxFileName;
  if (configuration.mail.sendmail.empty()) {
    mail::Outbox::discard(outbox);
    return nullptr;
  }
  return std::make_unique<mail::Mailer>(mail::MailerParts{
      .settings = configuration.mail,
      .participant = configuration.participant,
      .public_address = configuration.public_address,
      .outbox_file = outbox,
      .tables_file = node.tables().file,
      .use_office = std::bind_front(read_office_records, std::ref(node)),
      .participant_name = [&node] { return own_participant_name(node); },
      .log_size = [&node] { return node.snapshot()->tip().log_size; },
      .block_time = [&node](Height height) { return time_of_final_block(node, height); },
      .last_block_time = [&node] { return node.snapshot()->tip().block_time_ms; },
      .certificate = std::bind_front(final_certificate, std::cref(node)),
      .key_status =
          [&node](std::string_view key) {
            return office::key_status(*node.snapshot(), node.participant(), wall_now_ms(), key);
          },
      .concerns = std::bind_front(concerns_for_recipient, std::ref(node)),
      .is_current_node =
          [&node, node_key] { return office::is_current_node(*node.snapshot(), node.participant(), node_key); }});
}

}  // namespace kimberlite::runtime
