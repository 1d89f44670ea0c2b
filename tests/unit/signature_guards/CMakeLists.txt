# Each program here lacks one guard of the fast signature path. The check that runs at start-up and in unit_proto must
# then fail on the example for that guard. The programs need no precompiled header, and compile in about a second each.
add_library(signature_self_check OBJECT self_check_main.cc)
target_link_libraries(signature_self_check PRIVATE kimberlite_warnings PUBLIC kimberlite_proto PkgConfig::sodium)

add_custom_target(signature_guards)

function(kimberlite_without_guard guard source text replacement example)
  add_executable(without_${guard})
  target_link_libraries(without_${guard} PRIVATE signature_self_check)
  kimberlite_break(without_${guard} kimberlite_proto proto/crypto/${source} "${text}" "${replacement}")
  add_dependencies(signature_guards without_${guard})
  add_test(NAME signature_guards.${guard} COMMAND without_${guard})
  set_tests_properties(signature_guards.${guard} PROPERTIES LABELS unit
    PASS_REGULAR_EXPRESSION "accepts an invalid (key|signature) [(]${example}[)]")
endfunction()

kimberlite_without_guard(key_on_curve edwards25519.cc
  "(!(squared(x) * v == u)) return" "(false) return" "key that is no point")
kimberlite_without_guard(canonical_key frequent_signer.cc
  "to_bytes(*point) != key.bytes" "false" "key of large order, y not below p")
kimberlite_without_guard(key_order frequent_signer.cc "has_small_order(*point)" "false" "key of order 1")
kimberlite_without_guard(s_below_l frequent_signer.cc "reduced(wide) != s" "false" "S is not below the group order")
kimberlite_without_guard(equation frequent_signer.cc "to_bytes(r) != encoded_r" "false" "of another message")
kimberlite_without_guard(r_order frequent_signer.cc "!has_small_order(r)" "true" "R of order 1")
