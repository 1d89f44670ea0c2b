# Tests that programs which were written against a release keep working.
add_test(NAME compatibility.releases COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/compatibility.py" check "${CMAKE_BINARY_DIR}")
add_test(NAME compatibility.self_test COMMAND python3 "${CMAKE_CURRENT_SOURCE_DIR}/comparison_test.py")
set_tests_properties(compatibility.releases compatibility.self_test PROPERTIES LABELS compatibility)
