#include "tests/world/keys.h"

#include <map>
#include <mutex>

#include "proto/digest.h"

namespace kimberlite::test {

const SecretKey& key_named(const std::string& name) {
  static std::mutex mutex;
  static std::map<std::string, SecretKey> keys;
  const std::lock_guard lock(mutex);
  const auto known = keys.find(name);
  if (known != keys.end()) return known->second;
  return keys.emplace(name, *SecretKey::from_seed(sha256("key of ", name).view())).first->second;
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
