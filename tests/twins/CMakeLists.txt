# Twins: an exhaustive search over network partitions with one duplicated validator, and variants with deliberately
# broken rules.
add_library(twins_network OBJECT disabled_invariant_checker.cc main.cc network.cc)
target_link_libraries(twins_network PRIVATE kimberlite_warnings PUBLIC simulated_cluster CLI11::CLI11)
kimberlite_replaceable(kimberlite_consensus consensus/internal/invariant_checker.cc)

add_executable(twins)
target_link_libraries(twins PRIVATE twins_network)
add_test(NAME twins.depth_3 COMMAND twins --depth 3)
add_test(NAME twins.depth_3_proposals_pass COMMAND twins --depth 3 --proposals-pass)

add_executable(twins_finalize_after_nullify)
target_link_libraries(twins_finalize_after_nullify PRIVATE twins_network)
kimberlite_break(twins_finalize_after_nullify kimberlite_consensus consensus/internal/own_votes.cc
  "return !recorded.nullified && !recorded.finalized &&" "return !recorded.finalized &&")
# The search for this schedule is slow. If consensus changes, find a new one with `--depth 3 --proposals-pass --expect S1`.
add_test(NAME twins.finalize_after_nullify_breaks_S1
  COMMAND twins_finalize_after_nullify --twin-place 0 --replay 14,6,12 --proposals-pass --expect S1)
add_test(NAME twins.finalize_after_nullify_breaks_S3 COMMAND twins_finalize_after_nullify --depth 3 --expect S3)

add_executable(twins_two_of_four_votes)
target_link_libraries(twins_two_of_four_votes PRIVATE twins_network)
kimberlite_break(twins_two_of_four_votes kimberlite_consensus consensus/internal/vote_set.cc
  "needed = quorum(validators_)" "needed = quorum(validators_) - 1")
add_test(NAME twins.two_of_four_votes_breaks_S1 COMMAND twins_two_of_four_votes --depth 3 --expect S1)

add_dependencies(twins twins_finalize_after_nullify twins_two_of_four_votes)
get_property(twins_tests DIRECTORY PROPERTY TESTS)
set_tests_properties(${twins_tests} PROPERTIES LABELS simulation)
