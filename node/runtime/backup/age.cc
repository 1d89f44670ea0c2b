#include "node/runtime/backup/age.h"

#include <absl/cleanup/cleanup.h>
#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <limits>

#include "proto/base/child_process.h"
#include "proto/base/files.h"
#include "proto/base/text_file.h"

namespace kimberlite::runtime::backup {
namespace {

constexpr std::size_t kRecipientsFileBytesMax = 64UL * 1024;
constexpr std::string_view kSshKeyPrefix = "ssh-";
constexpr const char* kKeyProgram = "age-keygen";

Result<std::filesystem::path> find_age(const std::string& name = "age") {
  if (auto program = find_program(name)) return *std::move(program);
  return fail(Reason::NOT_FOUND, name, "an encrypted backup needs this program, which is not on the PATH",
              "Install it, for example with `apt-get install age`.");
}

/// Returns the descriptor of a file that exists only in memory, positioned at its start.
Result<int> memory_file(std::string_view content) {
  const int descriptor = ::memfd_create("age", MFD_CLOEXEC);
  if (descriptor < 0) return io_failure("age", "cannot create a file in memory", errno);
  absl::Cleanup close_file = [descriptor] { ::close(descriptor); };
  TRY(write_to_descriptor(descriptor, "age", content));
  ::lseek(descriptor, 0, SEEK_SET);
  std::move(close_file).Cancel();
  return descriptor;
}

std::string first_line_of(int descriptor) {
  ::lseek(descriptor, 0, SEEK_SET);
  const std::string text =
      content_of([descriptor](const Sink& sink) { return read_pieces(descriptor, "age", sink); }).value_or("");
  return text.substr(0, text.find('\n'));
}

/// One run of the program.
struct AgeRun {
  std::vector<std::string> arguments;
  std::string_view input;
  std::string subject;      ///< the field of an error
  std::string_view advice;  ///< the fix for an error of `age`
  int input_file = -1;      ///< an open file that takes the place of `input`
  std::string program = "age";
};

Result<void> run_age(AgeRun run, const Sink& sink) {
  TRY_ASSIGN(const auto program, find_age(run.program));
  TRY_ASSIGN(const int input, memory_file(run.input));
  const absl::Cleanup close_input = [input] { ::close(input); };
  TRY_ASSIGN(const int errors, memory_file(""));
  const absl::Cleanup close_errors = [errors] { ::close(errors); };
  std::array<int, 2> output{};
  if (::pipe2(output.data(), O_CLOEXEC) != 0) return io_failure(program, "cannot create a pipe", errno);
  run.arguments.insert(run.arguments.begin(), run.program);
  const auto child = start_child_process({.program = program,
                                          .arguments = std::move(run.arguments),
                                          .input = run.input_file < 0 ? input : run.input_file,
                                          .output = output[1],
                                          .error = errors});
  ::close(output[1]);
  const Result<void> received = child ? read_pieces(output[0], program, sink) : Result<void>();
  ::close(output[0]);  // If the sink has failed, this ends the program.
  if (!child) return io_failure(program, "cannot run the program", child.error().value());
  const bool succeeded = exits_successfully(*child);
  TRY(received);
  if (succeeded) return {};
  return fail(Reason::STORE_IO, run.subject, absl::StrCat("`age` failed (", first_line_of(errors), ")"), run.advice);
}

AgeRun encryption_to(const Recipients& recipients, std::string_view input) {
  AgeRun run{{"--encrypt"}, input, "--encrypt-to", "Check the public keys in the recipients file."};
  for (const std::string& recipient : recipients) run.arguments.push_back("--recipient=" + recipient);
  return run;
}

/// Returns a path that `age` cannot mistake for an option.
std::string path_argument(const std::filesystem::path& file) {
  return (std::filesystem::path(".") / file).string();
}

}  // namespace

Result<Recipients> read_recipients(const std::filesystem::path& file) {
  TRY_ASSIGN(const auto text, read_text_file(file, kRecipientsFileBytesMax));
  const std::vector<std::string> lines = absl::StrSplit(text, '\n');
  Recipients recipients;
  for (std::string line : lines) {
    absl::StripAsciiWhitespace(&line);
    if (!line.empty() && !line.starts_with('#')) recipients.push_back(std::move(line));
  }
  // Another line may be a secret key, which must reach neither a command line nor an error message.
  const auto is_public = [](const std::string& key) {
    return key.starts_with("age1") || key.starts_with(kSshKeyPrefix);
  };
  if (recipients.empty() || !std::ranges::all_of(recipients, is_public))
    return fail(Reason::BAD_REQUEST, file.string(),
                "a recipients file must contain only public keys, one on each line, such as age1...",
                "Print the public key of an identity file with `age-keygen -y`.");
  std::ranges::sort(recipients);
  TRY(digest_of(encrypted_bytes(recipients, "")));
  return recipients;
}

bool has_ssh_key(const Recipients& recipients) {
  return std::ranges::any_of(recipients, [](const std::string& key) { return key.starts_with(kSshKeyPrefix); });
}

Source encrypted_bytes(const Recipients& recipients, std::string_view plaintext) {
  return [&recipients, plaintext](const Sink& sink) { return run_age(encryption_to(recipients, plaintext), sink); };
}

Source encrypted_file(const Recipients& recipients, int descriptor) {
  return [&recipients, descriptor](const Sink& sink) {
    AgeRun run = encryption_to(recipients, "");
    ::lseek(descriptor, 0, SEEK_SET);
    run.input_file = descriptor;
    return run_age(std::move(run), sink);
  };
}

Result<AgeIdentity> AgeIdentity::read(const std::filesystem::path& file) {
  TRY(find_age());
  TRY_ASSIGN(auto keys, content_of(file_source(file)));
  if (!keys.starts_with("age-encryption.org/") && !keys.starts_with("-----BEGIN AGE ENCRYPTED FILE"))
    return AgeIdentity(normalize_text_file(keys));
  const AgeRun unlock{{"--decrypt"}, keys, file.string(), "Run the command on a terminal, and enter the passphrase."};
  TRY_ASSIGN(auto unlocked, content_of([&unlock](const Sink& sink) { return run_age(unlock, sink); }));
  return AgeIdentity(std::move(unlocked));
}

Result<AgeIdentity> AgeIdentity::generate() {
  const AgeRun run{.arguments = {},
                   .input = "",
                   .subject = kKeyProgram,
                   .advice = "Install the package age again.",
                   .program = kKeyProgram};
  TRY_ASSIGN(auto keys, content_of([&run](const Sink& sink) { return run_age(run, sink); }));
  return AgeIdentity(std::move(keys));
}

Result<void> AgeIdentity::save(const std::filesystem::path& file) const {
  return write_new_file(file, keys_, kSecretMode);
}

Result<Recipients> AgeIdentity::recipients() const {
  const AgeRun run{.arguments = {"-y"},
                   .input = keys_,
                   .subject = kKeyProgram,
                   .advice = "The identity file is not one that this program wrote.",
                   .program = kKeyProgram};
  TRY_ASSIGN(const auto text, content_of([&run](const Sink& sink) { return run_age(run, sink); }));
  Recipients keys = absl::StrSplit(text, '\n', absl::SkipEmpty());
  std::ranges::sort(keys);
  return keys;
}

Source AgeIdentity::decrypted(const std::filesystem::path& file) const {
  return [this, file](const Sink& sink) -> Result<void> {
    TRY(check_file(file, std::numeric_limits<std::size_t>::max()));
    return run_age({{"--decrypt", "--identity=-", path_argument(file)},
                    keys_,
                    file.string(),
                    "Check that --identity names the identity file of a key to which the backup was encrypted. If it "
                    "does, this file is damaged."},
                   sink);
  };
}

}  // namespace kimberlite::runtime::backup
