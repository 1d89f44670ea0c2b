// Preloaded into the command line by token_test, in front of SoftHSM. It appends a line to the file TOKEN_SPY_LOGINS
// for each C_Login, and adds the decimal number TOKEN_SPY_FLAGS to the token's flags, because SoftHSM never locks.
// OpenSC's pkcs11-spy cannot do this job: p11-kit ignores a user's module configuration when it runs as root.
#include <dlfcn.h>
#include <p11-kit/p11-kit.h>

#include <array>
#include <cstdlib>
#include <fstream>

namespace {

CK_FUNCTION_LIST* real_module = nullptr;

CK_RV counted_login(CK_SESSION_HANDLE session, CK_USER_TYPE user, unsigned char* pin, CK_ULONG size) {
  if (const char* file = std::getenv("TOKEN_SPY_LOGINS")) std::ofstream(file, std::ios::app) << "C_Login\n";
  return real_module->C_Login(session, user, pin, size);
}

CK_RV flagged_token_info(CK_SLOT_ID slot, CK_TOKEN_INFO* info) {
  constexpr int kDecimal = 10;
  const CK_RV response = real_module->C_GetTokenInfo(slot, info);
  if (const char* flags = std::getenv("TOKEN_SPY_FLAGS")) info->flags |= std::strtoul(flags, nullptr, kDecimal);
  return response;
}

}  // namespace

extern "C" __attribute__((visibility("default"))) CK_FUNCTION_LIST** p11_kit_modules_load_and_initialize(int flags) {
  using Load = CK_FUNCTION_LIST** (*)(int);
  static CK_FUNCTION_LIST** const loaded =
      reinterpret_cast<Load>(dlsym(RTLD_NEXT, "p11_kit_modules_load_and_initialize"))(flags);
  static CK_FUNCTION_LIST spy;
  static std::array<CK_FUNCTION_LIST*, 2> modules{&spy, nullptr};
  real_module = loaded == nullptr ? nullptr : p11_kit_module_for_name(loaded, "softhsm2");
  if (real_module == nullptr) return nullptr;
  spy = *real_module;
  spy.C_Login = counted_login;
  spy.C_GetTokenInfo = flagged_token_info;
  return modules.data();
}
