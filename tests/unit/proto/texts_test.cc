// Tests that the C++ parsers read typed text exactly as the web console does. tests/browser/texts.test.mjs runs the
// same cases.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <fstream>
#include <sstream>
#include <string>

#include "kimberlite/v1/options.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/text/countries.h"
#include "proto/text/typed_value.h"

namespace kimberlite {
namespace {

namespace json = boost::json;

json::value number_meaning(const TypedNumber& typed) {
  const auto& [number, suggestion] = typed;
  if (!suggestion.empty() && !number.empty()) return json::object{{"number", number}, {"meant", suggestion}};
  if (!suggestion.empty()) return json::object{{"meant", suggestion}};
  return number.empty() ? json::value() : json::value(number);
}

json::value country_meaning(const std::string& text) {
  static const ParticipantNames kParticipantNames{
      {"BW", "Botswana"}, {"EC", "European Community"}, {"HR", "Croatia"}, {"KI", "Kimberland"}};
  const auto country = country_of(text, kParticipantNames);
  if (!country) return nullptr;
  return country->member_state.empty() ? json::value(country->code) : json::array{country->code, country->member_state};
}

json::value goods_meaning(const std::string& text) {
  v1::FieldOption option;
  option.set_form(v1::FieldOption::HS_CODE);
  const std::string code = normalize_code(option, text);
  return is_hs_code(code) ? json::value(code) : json::value();
}

/// Returns the formatted value, or null after checking that the error explains how to write the value.
template <typename Value, typename Format>
json::value meaning(const Result<Value>& read, Format format) {
  if (read) return json::value(format(*read));
  EXPECT_THAT(read.error().message.text(), ::testing::ContainsRegex("\\. (Write|Round|Format) "));
  return nullptr;
}

json::value count_meaning(const std::string& text, Notation notation) {
  const auto count = normalize_count(text, notation);
  const bool is_number = count && !count->empty() && count->find_first_not_of("0123456789") == std::string::npos;
  return is_number ? json::value(*count) : json::value();
}

json::value meaning_of(const std::string& kind, const std::string& text, const std::string& beside) {
  NotationLearner learner;
  if (kind == "day")
    learner.add_date(beside);
  else
    learner.add_amount(beside);
  const Notation notation = learner.learned();
  const auto as_it_is = [](const auto& value) { return json::value_from(value); };
  if (kind == "certificate number") return number_meaning(parse_typed_number(text));
  if (kind == "certificate id") return number_meaning(parse_typed_id(text));
  if (kind == "amount") return meaning(parse_typed_amount(text, notation), format_hundredths);
  if (kind == "amount of carats") return meaning(parse_typed_amount(text, {}, AmountUnit::kCarats), format_hundredths);
  if (kind == "amount of dollars")
    return meaning(parse_typed_amount(text, {}, AmountUnit::kDollars), format_hundredths);
  if (kind == "count") return count_meaning(text, notation);
  if (kind == "day") return meaning(parse_typed_date(text, notation), format_date);
  if (kind == "goods") return goods_meaning(text);
  if (kind == "list") return meaning(parse_typed_list(text), as_it_is);
  if (kind == "country") return country_meaning(text);
  ADD_FAILURE() << "there is no parser for " << kind;
  return nullptr;
}

TEST(Texts, MatchTheSharedVectors) {
  std::ostringstream file;
  file << std::ifstream(KIMBERLITE_SOURCE_DIR "/tests/data/vectors/texts.json").rdbuf();
  const json::value cases = json::parse(file.str());
  EXPECT_GT(cases.as_object().size(), 7U);
  for (const auto& [name, texts] : cases.as_object()) {
    const std::string kind(name.substr(0, name.find(" beside ")));
    const std::string beside(kind.size() == name.size() ? "" : name.substr(kind.size() + 8));
    for (const auto& entry : texts.as_array()) {
      const std::string text(entry.at(0).as_string());
      EXPECT_EQ(meaning_of(kind, text, beside), entry.at(1)) << name << ": \"" << text << "\"";
    }
  }
}

}  // namespace
}  // namespace kimberlite
