#include "cli/local_console/register_request.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/home/home.h"
#include "cli/local_console/own_node.h"
#include "cli/nodes/advisory_tables.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/record_pages.h"
#include "cli/nodes/remote_state.h"
#include "cli/office/office_client.h"
#include "node/prepare/request/reading_comparison.h"
#include "node/registers/process/reader_process.h"
#include "proto/base/json_object.h"

namespace kimberlite::cli {
namespace {

Result<std::string> compare_with_ledger(const std::string& response, const std::string& party, ClientConfig config,
                                        std::int64_t timeout_ms) {
  return call_any_node(ClientConfig(config), timeout_ms, [&](NodeClient& node) -> Result<std::string> {
    TRY_ASSIGN(const auto status, node.status());
    config.default_node = node.address().name;
    return state_of_node(node).read([&](const StateReader& state) {
      return prepare::with_comparison(response, party, state, TimeMs{status.ledger_time_ms()},
                                      make_lookups(config, timeout_ms, status.final_height()));
    });
  });
}

}  // namespace

Result<std::string> answer_register_request(const std::string& body, GlobalOptions options, const ConsoleKeys& keys,
                                            std::string_view authorization) {
  const std::string_view line = std::string_view(body).substr(0, body.find('\n'));
  auto header = parse_object(line, "question");
  const auto user = keys.caller(authorization);
  if (!header || !user) return registers::run_reader_process(body);
  options.read_as = user->key_name();
  const std::int64_t comparison_timeout_ms = options.timeout_s * 1000;
  options.timeout_s = std::min(options.timeout_s, kOwnRequestTimeoutSeconds);
  const auto config = load_client_config(options);
  if (config) prepare::add_traders_to_request(record_lister(*config, options.timeout_s * 1000), *header);
  if (!user->is_restricted())
    if (auto office = OfficeClient::connect(options, user->party))
      if (const auto names = office->company_names()) (*header)["companies"] = boost::json::value_from(*names);
  TRY_ASSIGN(auto response, registers::run_reader_process(boost::json::serialize(*header).append(body, line.size())));
  if (!config || user->is_restricted() || !header->contains("party") || registers::is_error_response(response))
    return response;
  return compare_with_ledger(response, user->party, *config, comparison_timeout_ms);
}

}  // namespace kimberlite::cli
