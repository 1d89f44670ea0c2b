#include "proto/base/json_object.h"

#include <boost/json/basic_parser_impl.hpp>
#include <boost/json/parse.hpp>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "proto/base/utf8.h"

namespace kimberlite {
namespace {

namespace json = boost::json;

// A handler for json::basic_parser that records the first duplicate key and ignores all values.
class DuplicateKeyDetector {
 public:
  static constexpr std::size_t max_object_size = static_cast<std::size_t>(-1);
  static constexpr std::size_t max_array_size = static_cast<std::size_t>(-1);
  static constexpr std::size_t max_key_size = static_cast<std::size_t>(-1);
  static constexpr std::size_t max_string_size = static_cast<std::size_t>(-1);

  bool on_object_begin(json::error_code&) {
    open_.emplace_back();
    return true;
  }
  bool on_object_end(std::size_t, json::error_code&) {
    open_.pop_back();
    return true;
  }
  bool on_key_part(json::string_view part, std::size_t, json::error_code&) {
    name_.append(part.data(), part.size());
    return true;
  }
  bool on_key(json::string_view last, std::size_t, json::error_code&) {
    name_.append(last.data(), last.size());
    if (!open_.back().insert(name_).second && !duplicate_) duplicate_ = name_;
    name_.clear();
    return true;
  }
  bool on_document_begin(json::error_code&) { return true; }
  bool on_document_end(json::error_code&) { return true; }
  bool on_array_begin(json::error_code&) { return true; }
  bool on_array_end(std::size_t, json::error_code&) { return true; }
  bool on_string_part(json::string_view, std::size_t, json::error_code&) { return true; }
  bool on_string(json::string_view, std::size_t, json::error_code&) { return true; }
  bool on_number_part(json::string_view, json::error_code&) { return true; }
  bool on_int64(std::int64_t, json::string_view, json::error_code&) { return true; }
  bool on_uint64(std::uint64_t, json::string_view, json::error_code&) { return true; }
  bool on_double(auto, json::string_view, json::error_code&) { return true; }
  bool on_bool(bool, json::error_code&) { return true; }
  bool on_null(json::error_code&) { return true; }
  bool on_comment_part(json::string_view, json::error_code&) { return true; }
  bool on_comment(json::string_view, json::error_code&) { return true; }

  [[nodiscard]] const std::optional<std::string>& duplicate() const { return duplicate_; }

 private:
  std::vector<std::set<std::string>> open_;
  std::string name_;
  std::optional<std::string> duplicate_;
};

}  // namespace

Result<json::object> parse_object(std::string_view text, const std::string& field) {
  text = without_byte_order_mark(text);
  json::error_code error;
  auto value = json::parse(json::string_view(text.data(), text.size()), error);
  if (error) return fail(Reason::BAD_REQUEST, field, error.message());
  if (!value.is_object()) return fail(Reason::BAD_REQUEST, field, "expected a JSON object");
  json::basic_parser<DuplicateKeyDetector> names{json::parse_options()};
  names.write_some(false, text.data(), text.size(), error);
  if (const auto& duplicate = names.handler().duplicate())
    return fail(Reason::BAD_REQUEST, field, "the JSON key \"" + *duplicate + "\" appears twice");
  return std::move(value.get_object());
}

}  // namespace kimberlite
