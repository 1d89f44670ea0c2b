# Tests that the manual is true. The runbooks need the installed package, so tests/package runs those.
set(manual "${CMAKE_SOURCE_DIR}/deploy/manual")

foreach(page IN ITEMS tutorial guides/officers-command-line guides/corrections guides/registers guides/statistics
        guides/traders guides/auditors guides/governance guides/documents guides/few-governments guides/paper-trade
        guides/origins guides/stock)
  get_filename_component(name "${page}" NAME)
  add_test(NAME manual.${name} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/manual.py" run "${manual}/${page}.md" "${CMAKE_BINARY_DIR}")
  set_tests_properties(manual.${name} PROPERTIES LABELS manual)
endforeach()

add_test(NAME manual.reference COMMAND "${manual}/generate" --check "${CMAKE_BINARY_DIR}")
add_test(NAME manual.self_test COMMAND python3 "${CMAKE_CURRENT_SOURCE_DIR}/manual_test.py")
set_tests_properties(manual.reference manual.self_test PROPERTIES LABELS manual COST 100)
