#include "cli/home/stored_key.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <utility>

#include "cli/home/files.h"
#include "cli/home/passphrase.h"
#include "cli/home/token_key.h"
#include "proto/base/encoding.h"
#include "proto/base/printable.h"
#include "proto/confidential/viewing_key.h"
#include "proto/text/typed_value.h"

namespace kimberlite::cli {

namespace {

/// Removes the first line from `text` and returns it without surrounding white space.
std::string_view take_line(std::string_view& text) {
  const std::size_t end = text.find('\n');
  const std::string_view line = trimmed(text.substr(0, end));
  text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
  return line;
}

bool is_comment_or_blank(std::string_view line) {
  return line.empty() || line.starts_with('#');
}

/// Parses the line of a key file that holds the key.
Result<StoredKey> key_of_line(std::string_view line, const std::string& name) {
  if (line.starts_with(kKeyLinePrefix)) {
    auto key = decode_key(line.substr(kKeyLinePrefix.size()));
    if (!key)
      return fail(Reason::BAD_REQUEST, name,
                  "the key file is damaged, because its seed is not 32 bytes in canonical base64",
                  "Restore the file from a backup.");
    return StoredKey{*std::move(key), {}};
  }
  if (line.starts_with(kProtectedKeyLinePrefix)) {
    const auto key = decode_protected_key(line.substr(kProtectedKeyLinePrefix.size()));
    if (!key)
      return fail(Reason::BAD_REQUEST, name,
                  "the key file is damaged, because its encrypted key is not 76 bytes in canonical base64",
                  "Restore the file from a backup.");
    return StoredKey{*key, {}};
  }
  if (line.starts_with(kTokenLinePrefix)) return StoredKey{std::string(line.substr(kTokenLinePrefix.size())), {}};
  if (line.starts_with(kViewingKeyLinePrefix))
    return fail(Reason::BAD_REQUEST, name,
                "this file contains a viewing key, which only decrypts values, but a signing key is needed",
                "Give a file from keys/.");
  return fail(Reason::BAD_REQUEST, name,
              "each line of a key file must be a comment, \"kimberlite-key-v1 SEED\", \"kimberlite-key-passphrase-v1 "
              "...\" or \"kimberlite-key-token-v1 URI\"",
              "Check that this is a key file, and that no e-mail program or editor wrapped its lines.");
}

/// Returns the key line and the public key comment of a key file. Encrypts the key if `passphrase` is not null.
SecretText key_lines(const SecretKey& key, const SecretText* passphrase) {
  if (passphrase == nullptr) return format_key(key);
  std::string text = format_protected_key(protect_key(key, passphrase->view()));
  return SecretText(text.append("\n").append(kPublicKeyComment).append(key.public_key().hex()).append("\n"));
}

/// Returns the comment lines of a key file, except for the generated public key comment.
std::string user_comments(std::string_view text) {
  std::string comments;
  const SecretText normal = normalize_key_file(text);
  for (text = normal.view(); !text.empty();) {
    const std::string_view line = take_line(text);
    if (line.starts_with('#') && !line.starts_with(kPublicKeyComment)) comments.append(line).append("\n");
  }
  return comments;
}

}  // namespace

Result<StoredKey> parse_key_file(std::string_view text, const std::string& name) {
  std::optional<StoredKey> stored;
  std::optional<PublicKey> commented_public_key;
  const SecretText normal = normalize_key_file(text);
  text = normal.view();
  while (!text.empty()) {
    const std::string_view line = take_line(text);
    if (line.starts_with(kPublicKeyComment))
      if (const auto bytes = from_hex(line.substr(kPublicKeyComment.size())))
        commented_public_key = PublicKey::from_bytes(*bytes);
    if (is_comment_or_blank(line)) continue;
    if (stored && !line.starts_with("kimberlite-key-"))
      return fail(
          Reason::BAD_REQUEST, name, "a line after the key is not a comment",
          "If an e-mail program or editor wrapped a long line, join its parts again. Otherwise begin the line with #.");
    if (stored)
      return fail(Reason::BAD_REQUEST, name, "the file contains more than one key", "Put each key in its own file.");
    TRY_ASSIGN(stored, key_of_line(line, name));
  }
  if (!stored) return fail(Reason::BAD_REQUEST, name, "the file contains no key", "Check that this is a key file.");
  stored->commented_public_key = commented_public_key;
  return *std::move(stored);
}

Result<StoredKey> read_stored_key(const std::filesystem::path& path, std::ostream& warnings) {
  if (auto readable = check_file(path, kKeyFileBytesMax); !readable) {
    // Report a missing file as BAD_REQUEST, because NOT_FOUND means that the ledger lacks a record.
    const bool missing = readable.error().reason == Reason::NOT_FOUND;
    return missing ? fail(Reason::BAD_REQUEST, readable.error().field, "the key file does not exist",
                          "Check the path and --home.")
                   : std::unexpected(readable.error());
  }
  const auto file = read_key_text(path, kKeyFileBytesMax);
  if (!file) return fail(Reason::STORE_IO, path.string(), "the file cannot be read");
  if (file->world_readable) {
    warnings << "warning: every user of this machine can read the key in " << path.string()
             << ". Restrict access with chmod 600.\n";
  }
  return parse_key_file(file->text.view(), path.string());
}

Result<SecretKey> load_key(const std::filesystem::path& path, std::ostream& warnings) {
  TRY_ASSIGN(auto stored, read_stored_key(path, warnings));
  const auto* protected_key = std::get_if<ProtectedKey>(&stored.key);
  const auto* uri = std::get_if<std::string>(&stored.key);
  auto key = protected_key != nullptr ? open_by_passphrase(*protected_key, path.string())
             : uri != nullptr         ? open_token_key(*uri, path.string(), warnings)
                                      : Result<SecretKey>(std::get<SecretKey>(std::move(stored.key)));
  if (key && stored.commented_public_key && *stored.commented_public_key != key->public_key())
    warnings << "warning: the public key comment in " << printable(path.string())
             << " is wrong. The actual public key is " << key->public_key().hex() << '\n';
  return key;
}

Result<PublicKey> public_key_for_display(const std::filesystem::path& path, std::ostream& warnings) {
  TRY_ASSIGN(const auto stored, read_stored_key(path, warnings));
  if (!stored.needs_unlocking()) return std::get<SecretKey>(stored.key).public_key();
  if (stored.commented_public_key) return *stored.commented_public_key;
  if (const auto* uri = std::get_if<std::string>(&stored.key))
    if (const auto visible = visible_token_key(*uri)) return *visible;
  const auto key = load_key(path, warnings);
  return key ? Result<PublicKey>(key->public_key()) : std::unexpected(key.error());
}

Result<void> save_new_key(const std::filesystem::path& path, const SecretKey& key, const SecretText* passphrase) {
  if (!path.parent_path().empty()) TRY(make_folder(path.parent_path()));
  return write_new_file(path, key_lines(key, passphrase).view(), kSecretMode);
}

Result<void> save_token_key(const std::filesystem::path& path, const std::string& uri, const PublicKey& public_key) {
  if (!path.parent_path().empty()) TRY(make_folder(path.parent_path()));
  const std::string text =
      std::string(kTokenLinePrefix) + uri + "\n" + std::string(kPublicKeyComment) + public_key.hex() + "\n";
  return write_new_file(path, text, kSecretMode);
}

Result<void> rewrite_key(const std::filesystem::path& path, const SecretKey& key, const SecretText* passphrase) {
  std::error_code status;
  const auto file = std::filesystem::canonical(path, status);  // Rewrite a symlink's target, not the link.
  struct stat old{};
  if (status || ::stat(file.c_str(), &old) != 0)
    return io_failure(path, "cannot find the file", status ? status.value() : errno);
  // Check the file again. While the user typed the passphrase, `key replace` may have moved the recovery key into it.
  // That would be the key's only copy, so it must not be overwritten.
  TRY_ASSIGN(const auto there, load_key(file));
  if (there.public_key() != key.public_key())
    return fail(Reason::BAD_REQUEST, path.string(),
                "the key in this file was replaced while the command ran, so the file was not changed",
                "Run the command again.");
  const auto before = read_key_text(file, kKeyFileBytesMax);
  if (!before) return fail(Reason::STORE_IO, path.string(), "the file cannot be read");
  const SecretText lines = key_lines(key, passphrase);
  const std::string comments = user_comments(before->text.view());
  std::string text;
  text.reserve(lines.view().size() + comments.size());  // Reallocation would leave copies of the secret in memory.
  const SecretText whole(std::move(text.append(lines.view()).append(comments)));
  TRY_ASSIGN(UnfinishedFile rewritten, UnfinishedFile::create(file, kSecretMode));
  TRY(rewritten.append(whole.view()));
  // Preserve the owner when root rewrites another user's file.
  if (old.st_uid != ::geteuid() && ::fchown(rewritten.descriptor(), old.st_uid, old.st_gid) != 0)
    return io_failure(path, "cannot replace the file, so it is unchanged", errno);
  return rewritten.publish(IfExists::kReplace);
}

}  // namespace kimberlite::cli
