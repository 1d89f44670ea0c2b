# The deterministic simulation of consensus: the library, the program that runs seeds, and the scenario player.
file(GLOB simulation_sources CONFIGURE_DEPENDS *.cc replicas/*.cc)
list(FILTER simulation_sources EXCLUDE REGEX "(/main|_test)\\.cc$")
add_library(simulated_cluster STATIC ${simulation_sources})
target_link_libraries(simulated_cluster PUBLIC kimberlite_consensus PRIVATE kimberlite_warnings CLI11::CLI11)

add_executable(simulation main.cc)
target_link_libraries(simulation PRIVATE kimberlite_warnings simulated_cluster)
kimberlite_use_jemalloc(simulation)

add_executable(simulation_tests on_abort_test.cc replicas/oracle_test.cc replicas/pace_test.cc)
target_link_libraries(simulation_tests PRIVATE kimberlite_warnings simulated_cluster GTest::gtest_main)

# These tests use fixed seeds. `.ci/run simulation` runs many more with fresh seeds.
add_test(NAME simulation.4_replicas COMMAND simulation --replicas 4 --count 500)
add_test(NAME simulation.7_replicas COMMAND simulation --replicas 7 --count 250)
add_test(NAME simulation.any_replicas COMMAND simulation --replicas 0 --count 20)
add_test(NAME simulation.archive COMMAND simulation --archive ${CMAKE_CURRENT_SOURCE_DIR}/archive.txt)
foreach(check determinism crash-points canary quiet evidence silent-leader idle-leader drought)
  add_test(NAME simulation.${check} COMMAND simulation --check ${check})
endforeach()
get_property(simulation_tests DIRECTORY PROPERTY TESTS)
set_tests_properties(${simulation_tests} PROPERTIES LABELS simulation)
kimberlite_cases(simulation_tests simulation 1)

add_subdirectory(scenario)
add_subdirectory(whole_node)
