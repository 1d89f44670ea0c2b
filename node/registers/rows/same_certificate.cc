#include "node/registers/rows/same_certificate.h"

#include <google/protobuf/message.h>
#include <google/protobuf/reflection.h>

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "node/registers/mapping/column_fields.h"
#include "proto/base/decimal.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

std::string lines_of(const ImportLine& first, const ImportLine& next) {
  return "lines " + std::to_string(first.number) + " and " + std::to_string(next.number);
}

class RowJoiner {
 public:
  /// `is_split` is true for a receipt whose rows are known to hold different goods.
  RowJoiner(Message& into, const Message& more, bool is_split) : into_(into), more_(more), is_split_(is_split) {}

  /// Merges the second row's message into the first. Fails if they conflict, with a cause whose subject is that row.
  Result<void> run() {
    const auto& type = *into_.GetDescriptor();
    const bool adds_goods = goods_ != nullptr && (states(more_, "weight_centicarats") || states(more_, "value_cents"));
    if (adds_goods && !states(more_, "hs_lines"))
      return fail(Reason::BAD_REQUEST, json_name(*goods_), "lists no goods",
                  "Enter its HS code or, if that row is a total, write Total in it.");
    // The first row of a re-export may have the value of all its sources.
    const bool is_source_without_value = states(more_, "sources") && !states(more_, "value_cents");
    for (const char* name : {"weight_centicarats", "value_cents"}) {
      if (!adds_goods || states(into_, name) == states(more_, name)) continue;
      if (is_source_without_value && states(into_, name)) continue;
      return fail(Reason::BAD_REQUEST, json_name(*type.FindFieldByName(name)),
                  "states this amount and the first does not, or the reverse", "Enter it in every row of goods.");
    }
    if (adds_goods && has_same_amounts())
      return fail(Reason::BAD_REQUEST, json_name(*goods_),
                  "repeats the carats and value, which could be the total or the amount for each HS code",
                  "Put all goods in one row, each as CODE:CARATS:USD.");
    boost::json::object above = message_to_json(into_);
    boost::json::object below = message_to_json(more_);
    for (const FieldDescriptor* field : fields_in(type)) {
      if (is_split_ && is_amount(*field) && has(into_, *field) != has(more_, *field))
        return fail(Reason::BAD_REQUEST, json_name(*field),
                    "states this received amount and the first does not, or the reverse",
                    "Enter it in every row of the certificate, or in none.");
      if (field->is_repeated() || !has(more_, *field) || !has(into_, *field)) continue;
      const bool same = above[json_name(*field)] == below[json_name(*field)];
      if (is_count(*field) && same)
        return fail(Reason::BAD_REQUEST, json_name(*field),
                    "repeats the number of parcels, which could mean the same parcels or additional ones",
                    "Enter the total in the first row, and leave the cell in the second row empty.");
      if (!same && !is_count(*field) && !is_amount(*field))
        return fail(Reason::BAD_REQUEST, json_name(*field), "has a different value in this field",
                    "Use the same value in both rows.");
    }
    add_all(type);
    return {};
  }

 private:
  static bool has(const Message& message, const FieldDescriptor& field) {
    return message.GetReflection()->HasField(message, &field);
  }
  static bool states(const Message& message, const char* name) {
    const FieldDescriptor* field = message.GetDescriptor()->FindFieldByName(name);
    return field != nullptr &&
           (field->is_repeated() ? message.GetReflection()->FieldSize(message, field) > 0 : has(message, *field));
  }
  [[nodiscard]] bool is_count(const FieldDescriptor& field) const {
    return (goods_ != nullptr || is_split_) && field.cpp_type() == FieldDescriptor::CPPTYPE_UINT32;
  }
  /// Returns true if the field is the event's total carats or dollars. Each entry in the list of goods has a field of
  /// the same name.
  [[nodiscard]] bool is_amount(const FieldDescriptor& field) const {
    return field.cpp_type() == FieldDescriptor::CPPTYPE_INT64 &&
           (is_split_ || (goods_ != nullptr && goods_->message_type()->FindFieldByName(field.name()) != nullptr));
  }

  [[nodiscard]] bool has_same_amounts() const {
    for (const FieldDescriptor* field : fields_in(*into_.GetDescriptor()))
      if (is_amount(*field) && figure_in(into_, *field) != figure_in(more_, *field)) return false;
    return true;
  }

  /// Adds the last entry of the goods to an earlier one with the same HS code. Several national codes share one.
  void join_equal_goods() {
    const auto& reflection = *into_.GetReflection();
    const auto entry = [&](int at) {
      return static_cast<v1::HsLine*>(reflection.MutableRepeatedMessage(&into_, goods_, at));
    };
    const int last = reflection.FieldSize(into_, goods_) - 1;
    for (int at = 0; at < last; ++at) {
      if (entry(at)->code() != entry(last)->code()) continue;
      entry(at)->set_weight_centicarats(entry(at)->weight_centicarats() + entry(last)->weight_centicarats());
      entry(at)->set_value_cents(entry(at)->value_cents() + entry(last)->value_cents());
      return reflection.RemoveLast(&into_, goods_);
    }
  }

  void add_all(const google::protobuf::Descriptor& type) {
    std::map<const FieldDescriptor*, std::int64_t> sums;
    for (const FieldDescriptor* field : fields_in(type))
      if (!field->is_repeated() && (is_amount(*field) || is_count(*field)))
        sums[field] = figure_in(into_, *field) + figure_in(more_, *field);
    // MergeFrom fills in the fields that the first row omitted, and appends to its lists.
    into_.MergeFrom(more_);
    if (states(more_, "hs_lines")) join_equal_goods();
    if (const FieldDescriptor* origins = type.FindFieldByName("origins")) {
      const auto list = into_.GetReflection()->GetRepeatedFieldRef<std::string>(into_, origins);
      const std::set<std::string> distinct(list.begin(), list.end());
      into_.GetReflection()->ClearField(&into_, origins);
      for (const std::string& origin : distinct) into_.GetReflection()->AddString(&into_, origins, origin);
    }
    for (const auto& [field, sum] : sums)
      if (field->cpp_type() == FieldDescriptor::CPPTYPE_UINT32)
        into_.GetReflection()->SetUInt32(&into_, field, static_cast<std::uint32_t>(sum));
      else
        into_.GetReflection()->SetInt64(&into_, field, sum);
  }

  Message& into_;
  const Message& more_;
  const FieldDescriptor* goods_ = into_.GetDescriptor()->FindFieldByName("hs_lines");  ///< may be null
  bool is_split_;
};

/// Moves the single origins of two rows of a re-export to their lists, unless they are the same. Each source may have
/// its own origin.
void list_origins(v1::CertificateIssue& first, v1::CertificateIssue& next) {
  const auto has_list = [](const v1::CertificateIssue& issue) {
    return issue.origins_size() > 0 || issue.unknown_origin();
  };
  const bool differ = !first.origin().empty() && !next.origin().empty() && first.origin() != next.origin();
  if (!has_list(first) && !has_list(next) && !(differ && first.sources_size() > 0)) return;
  for (v1::CertificateIssue* issue : {&first, &next}) {
    if (!issue->origin().empty()) issue->add_origins(issue->origin());
    issue->clear_origin();
  }
}

}  // namespace

void join_rows(ImportLine& first, ImportLine next, bool is_split, FilledFieldSets& field_sets) {
  first.last = next.last;
  if (first.fault) return;
  if (next.fault) {
    next.fault->message =
        next.fault->message.prefixed("line " + std::to_string(next.number) + " (part of the same certificate): ");
    return reject_line(first, *std::move(next.fault));
  }
  if (first.event->has_certificate_issue()) {
    list_origins(*first.event->mutable_certificate_issue(), *next.event->mutable_certificate_issue());
    if (first.event->certificate_issue().origins_size() > 0) first.fields["origins"] = true;
  }
  const auto content = open_event(*first.event);
  const auto more = open_event(*next.event);
  const auto joined = content->copy();
  if (auto merged = RowJoiner(*joined, *more->message, is_split).run(); !merged) {
    Error& fault = merged.error();
    fault.message = fault.message.prefixed(lines_of(first, next) + " belong to one certificate, but the second ");
    return reject_line(first, std::move(fault));
  }
  first.event = std::make_shared<v1::Event>(make_event(*joined));
  field_sets.join(first, next);
}

void reject_duplicate_numbers(std::vector<ImportLine>& lines) {
  std::map<std::string, ImportLine*> seen;
  for (ImportLine& line : lines) {
    const std::string number = line.event ? event_certificate_number(*line.event) : std::string();
    const auto [before, is_new] = seen.emplace(number, &line);
    if (number.empty() || is_new) continue;
    const Error fault{Reason::BAD_REQUEST, "number",
                      lines_of(*before->second, line) + " have the same certificate number",
                      "Correct or remove one of them."};
    reject_line(*before->second, fault);
    reject_line(line, fault);
  }
}

Result<void> join_stated(v1::CertificateRecord& first, const v1::CertificateRecord& next) {
  const boost::json::object above = message_to_json(first);
  for (const auto& [key, value] : message_to_json(next)) {
    const bool adds_up = value.is_array() || key == "carats" || key == "usd" || key == "parcels";
    if (!adds_up && above.contains(key) && above.at(key) != value)
      return fail(Reason::BAD_REQUEST, key, "the rows of this certificate have different values in this field",
                  "Use the same value in all of them.");
  }
  const auto sum = [](std::int64_t one, std::int64_t other) {
    return one == other ? one : checked_add(one, other).value_or(one);
  };
  v1::CertificateRecord more = next;
  more.set_weight_centicarats(sum(first.weight_centicarats(), next.weight_centicarats()));
  more.set_value_cents(sum(first.value_cents(), next.value_cents()));
  more.set_parcels(static_cast<std::uint32_t>(sum(first.parcels(), next.parcels())));
  more.clear_hs_lines();
  for (const v1::HsLine& goods : next.hs_lines()) {
    const auto is_same = [&](const v1::HsLine& one) { return one.SerializeAsString() == goods.SerializeAsString(); };
    if (std::none_of(first.hs_lines().begin(), first.hs_lines().end(), is_same)) *more.add_hs_lines() = goods;
  }
  first.MergeFrom(more);
  for (auto* list : {first.mutable_origins(), first.mutable_seals()}) {
    const std::set<std::string> distinct(list->begin(), list->end());
    list->Assign(distinct.begin(), distinct.end());
  }
  return {};
}

}  // namespace kimberlite::registers
