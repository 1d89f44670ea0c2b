#include "tests/world/keys.h"

#include <map>
#include <mutex>

#include "proto/crypto/digest.h"

namespace kimberlite::test {

namespace {

struct NamedKeys {
  std::mutex mutex;
  std::map<std::string, SecretKey> by_name;
};

NamedKeys& named_keys() {
  static NamedKeys keys;
  return keys;
}

}  // namespace

const SecretKey& key_named(const std::string& name) {
  NamedKeys& keys = named_keys();
  const std::lock_guard lock(keys.mutex);
  const auto known = keys.by_name.find(name);
  if (known != keys.by_name.end()) return known->second;
  return keys.by_name.emplace(name, *SecretKey::from_seed(sha256("key of ", name).view())).first->second;
}

const SecretKey* find_named_key(std::string_view public_key) {
  NamedKeys& keys = named_keys();
  const std::lock_guard lock(keys.mutex);
  for (const auto& [name, key] : keys.by_name)
    if (key.public_key().view() == public_key) return &key;
  return nullptr;
}

SecretKey sample_key(unsigned char byte) {
  return *SecretKey::from_seed(std::string(SecretKey::kSeedSize, static_cast<char>(byte)));
}

std::string sample_public_key(unsigned char byte) {
  return std::string(sample_key(byte).public_key().view());
}

Signer root(const std::string& participant) {
  return {participant, &key_named(participant + "/root")};
}

Signer node(const std::string& participant) {
  return {participant, &key_named(participant + "/node")};
}

Signer office_key(const std::string& participant, const std::string& holder) {
  return {participant, &key_named(participant + "/body/" + (holder.empty() ? default_office(participant) : holder))};
}

Signer trader(const std::string& participant, const std::string& holder) {
  return {participant, &key_named(participant + "/trader/" + (holder.empty() ? default_trader(participant) : holder))};
}

Signer observer(const std::string& code) {
  return {code, &key_named(code + "/observer")};
}

Signer sanctions() {
  return {"UNSC", &key_named("sanctions")};
}

Signer clock_signer() {
  return {"CLOCK", &key_named("clock")};
}

std::string default_office(const std::string& participant) {
  return participant + "-AUTHORITY";
}

std::string default_trader(const std::string& participant) {
  return participant + "-TRADER-01";
}

}  // namespace kimberlite::test
