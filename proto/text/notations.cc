#include "proto/text/notations.h"

#include <google/protobuf/descriptor.h>

#include "proto/text/message_json.h"

namespace kimberlite {

using google::protobuf::FieldDescriptor;

void FileNotationLearner::add(const FieldDescriptor& field, std::string_view text) {
  if (shape_of(field) == Shape::kHundredths)
    learners_[&field].add_amount(text);
  else if (shape_of(field) == Shape::kDate)
    learners_[&field].add_date(text);
  else if (field.cpp_type() == FieldDescriptor::CPPTYPE_UINT32)
    learners_[&field].add_count(text);
}

void FileNotationLearner::add(const boost::json::object& object, const google::protobuf::Descriptor& type) {
  for (const auto& [key, value] : object) {
    const FieldDescriptor* field = field_named(type, key);
    if (field == nullptr) continue;
    const auto* list = value.if_array();
    for (std::size_t index = 0; index < (list == nullptr ? 1 : list->size()); ++index) {
      const boost::json::value& one = list == nullptr ? value : (*list)[index];
      if (const auto* inner = one.if_object(); inner != nullptr && field->message_type() != nullptr)
        add(*inner, *field->message_type());
      if (one.is_string()) add(*field, std::string_view(one.get_string()));
    }
  }
}

Notations FileNotationLearner::learned() const {
  Notations notations;
  for (const auto& [field, learner] : learners_) notations[field] = learner.learned();
  return notations;
}

std::string FileNotationLearner::first_ambiguous(const FieldDescriptor& field) const {
  const auto learner = learners_.find(&field);
  return learner == learners_.end() ? std::string() : learner->second.first_ambiguous();
}

}  // namespace kimberlite
