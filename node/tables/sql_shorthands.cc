#include "node/tables/sql_shorthands.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <cstddef>
#include <string_view>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/phase.h"
#include "proto/base/assert.h"
#include "proto/messages/schema.h"

namespace kimberlite::tables {
namespace {

std::string states_sql(const std::string& phases) {
  std::vector<std::string> states;
  for (const auto name : absl::StrSplit(phases, ", ")) {
    const std::size_t before = states.size();
    for (const auto& [state, phase] : facts::kPhases)
      if (phase == std::string(name))
        states.push_back(value_name(*v1::CertificateState_descriptor()->FindValueByNumber(state)));
    KIMBERLITE_ASSERT(states.size() > before, "these phases exist: " + phases);
  }
  return "('" + absl::StrJoin(states, "', '") + "')";
}

std::string quarter_sql(const std::string& date) {
  return absl::StrCat("(substr(", date, ", 1, 4) || 'Q' || ((substr(", date, ", 6, 2) + 2) / 3))");
}

std::string end_of_quarter_sql(const std::string& quarter) {
  return absl::StrCat("date(substr(", quarter, ", 1, 4) || '-01-01', (3 * substr(", quarter, ", 6)) || ' months')");
}

std::string received_on_sql(const std::string& alias) {
  return "coalesce(" + alias + ".receipt_date, at)";
}

std::string capped_sql(const std::string& amount) {
  return "min(" + amount + ", 1000000000000)";
}

void expand_calls(std::string& sql, std::string_view opening, std::string (*expansion)(const std::string&)) {
  for (std::size_t at = sql.find(opening); at != std::string::npos; at = sql.find(opening, at)) {
    const std::size_t argument = at + opening.size();
    std::size_t end = argument;
    for (int depth = 1; depth > 0; depth += sql.at(end++) == '(' ? 1 : -1) end = sql.find_first_of("()", end);
    sql.replace(at, end - at, expansion(sql.substr(argument, end - 1 - argument)));
  }
}

}  // namespace

std::string expand_shorthands(std::string sql) {
  expand_calls(sql, "states_in(", states_sql);
  expand_calls(sql, "quarter_of(", quarter_sql);
  expand_calls(sql, "end_of_quarter(", end_of_quarter_sql);
  expand_calls(sql, "received_on(", received_on_sql);
  expand_calls(sql, "capped(", capped_sql);
  return sql;
}

}  // namespace kimberlite::tables
