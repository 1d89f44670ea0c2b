#include "cli/terminal/json_output.h"

#include <boost/json.hpp>
#include <cstddef>
#include <streambuf>

#include "proto/base/printable.h"
#include "proto/text/error_json.h"

namespace kimberlite::cli {
namespace {

/// Notices whether anything is written to a stream while this object exists.
class OutputWatch final : public std::streambuf {
 public:
  explicit OutputWatch(std::ostream& out) : out_(out), target_(out.rdbuf(this)) {}
  ~OutputWatch() override {
    const auto state = out_.rdstate();  // rdbuf() would forget a failed write.
    out_.rdbuf(target_);
    out_.setstate(state);
  }
  [[nodiscard]] bool has_output() const { return has_output_; }

 private:
  std::streamsize xsputn(const char* text, std::streamsize size) override {
    if (size > 0) has_output_ = true;
    return target_->sputn(text, size);
  }
  int_type overflow(int_type letter) override {
    has_output_ = true;
    return target_->sputc(traits_type::to_char_type(letter));
  }
  int sync() override { return target_->pubsync(); }

  std::ostream& out_;
  std::streambuf* target_;
  bool has_output_{};
};

}  // namespace

ExitCode with_json_failure(const Context& context, const std::function<ExitCode()>& command) {
  if (!context.options.json) return command();
  context.first_error.reset();
  OutputWatch watch(context.out);
  const ExitCode code = command();
  if (code == ExitCode::kOk || watch.has_output()) return code;
  boost::json::object failure{{"outcome", "error"},
                              {"exit_code", static_cast<int>(code)},
                              {"message", kExitCodes.at(static_cast<std::size_t>(code)).meaning}};
  if (context.first_error)
    for (const auto& [key, value] : error_to_json(*context.first_error)) failure[key] = value;
  context.out << failure << '\n';
  return code;
}

int JsonMessages::sync() {
  if (!view().empty()) out_ << boost::json::object{{"message", printable_lines(view())}} << '\n' << std::flush;
  str("");
  return 0;
}

}  // namespace kimberlite::cli
