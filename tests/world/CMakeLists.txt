# Helpers that all tests share: genesis documents, keys, events and envelopes, and reference implementations of the
# Merkle log and the state map.
add_library(test_world STATIC confidential.cc events.cc evidence.cc genesis.cc keys.cc naive_map.cc naive_tree.cc
  ports.cc proof.cc secret_search.cc)
target_link_libraries(test_world PUBLIC kimberlite_proto Boost::headers PRIVATE kimberlite_warnings OpenSSL::Crypto)

add_library(test_ledger STATIC ledger.cc recorded_verdicts.cc)
target_link_libraries(test_ledger PUBLIC test_world kimberlite_ledger
  PRIVATE kimberlite_guidance kimberlite_warnings GTest::gtest)
