# The scenario player, and a test that plays all scenarios.
file(GLOB scenario_sources CONFIGURE_DEPENDS *.cc)
add_executable(scenarios ${scenario_sources})
target_link_libraries(scenarios PRIVATE kimberlite_warnings simulated_cluster CLI11::CLI11)
add_dependencies(simulation scenarios)
add_test(NAME simulation.scenarios COMMAND scenarios ${CMAKE_CURRENT_SOURCE_DIR}/../scenarios)
set_tests_properties(simulation.scenarios PROPERTIES LABELS simulation)
