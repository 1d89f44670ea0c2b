# Tests that programs which were written against a release keep working.
foreach(part IN ITEMS newest older)
  add_test(NAME compatibility.${part} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/compatibility.py" ${part} "${CMAKE_BINARY_DIR}")
  # Its requests run one after another, so it starts early.
  set_tests_properties(compatibility.${part} PROPERTIES LABELS compatibility COST 150)
endforeach()
add_test(NAME compatibility.self_test COMMAND python3 "${CMAKE_CURRENT_SOURCE_DIR}/comparison_test.py")
set_tests_properties(compatibility.self_test PROPERTIES LABELS compatibility)
