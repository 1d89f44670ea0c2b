#include "node/registers/statistics/statistics_keys.h"

#include "kimberlite/v1/reports.pb.h"
#include "node/registers/mapping/headings.h"
#include "proto/base/text_normalization.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {

bool is_statistics_event(std::string_view event) {
  return event == kProductionEvent || event == kTradeEvent;
}

std::string_view event_of_flow(std::string_view flow) {
  return flow == kProductionFlow ? kProductionEvent : kTradeEvent;
}

std::string_view flow_named(std::string_view text) {
  // X and M are the codes of customs statistics.
  const std::string code = to_upper_ascii(text);
  if (is_word(Word::kProduction, text)) return kProductionFlow;
  if (code == "X" || is_word(Word::kExports, text) || is_word(Word::kReexport, text)) return kExportFlow;
  return code == "M" || is_word(Word::kImports, text) ? kImportFlow : std::string_view();
}

std::vector<std::string_view> flows_in(std::string_view text) {
  std::vector<std::string_view> flows;
  if (contains_word(Word::kProduction, text)) flows.push_back(kProductionFlow);
  if (contains_word(Word::kExports, text) || contains_word(Word::kReexport, text)) flows.push_back(kExportFlow);
  if (contains_word(Word::kImports, text)) flows.push_back(kImportFlow);
  return flows;
}

std::string figure_key(std::string_view flow, std::string_view figure) {
  return std::string(flow) + "_" + std::string(figure);
}

std::vector<std::string> statistics_keys() {
  std::vector<std::string> keys{"actor",   "period", "year",  "half_year", "quarter", "flow",   "category",
                                "partner", "hs",     "certs", "carats",    "usd",     "source", "cause"};
  for (const std::string_view flow : kFlows)
    for (const std::string_view figure : kFigures)
      if (flow != kProductionFlow || figure != "certs") keys.push_back(figure_key(flow, figure));
  return keys;
}

const google::protobuf::FieldDescriptor* statistics_field(std::string_view key) {
  const auto& line = *v1::TradeLine::descriptor();
  if (key == "actor" || key == "partner") return line.FindFieldByNumber(v1::TradeLine::kPartnerFieldNumber);
  if (key == "hs") return line.FindFieldByNumber(v1::TradeLine::kHsCodeFieldNumber);
  for (const std::string_view figure : kFigures)
    if (key.ends_with(figure)) return field_named(line, figure);
  return nullptr;
}

}  // namespace kimberlite::registers
