#include "cli/local_console/register_request.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/home/home.h"
#include "cli/local_console/own_node.h"
#include "cli/nodes/record_pages.h"
#include "cli/office/office_client.h"
#include "proto/base/json_object.h"

namespace kimberlite::cli {

std::string with_known_traders(const std::string& body, GlobalOptions options, const ConsoleKeys& keys,
                               std::string_view authorization) {
  const std::string_view line = std::string_view(body).substr(0, body.find('\n'));
  auto header = parse_object(line, "question");
  const auto user = keys.caller(authorization);
  if (!header || !user) return body;
  options.read_as = user->key_name();
  options.timeout_s = std::min(options.timeout_s, kOwnRequestTimeoutSeconds);
  if (const auto config = load_client_config(options))
    prepare::add_traders_to_request(record_lister(*config, options.timeout_s * 1000), *header);
  if (!user->is_restricted())
    if (auto office = OfficeClient::connect(options, user->party))
      if (const auto names = office->company_names()) (*header)["companies"] = boost::json::value_from(*names);
  return boost::json::serialize(*header).append(body, line.size());
}

}  // namespace kimberlite::cli
