# Defines the library kimberlite_commit, which tells a program the Git commit that it was built from. Every build runs
# this file again as a script, which rewrites the generated source only if the commit has changed.
if(NOT CMAKE_SCRIPT_MODE_FILE)
  set(commit_source "${CMAKE_BINARY_DIR}/generated/commit.cc")
  add_custom_target(kimberlite_commit_source BYPRODUCTS "${commit_source}" COMMENT "Checking the commit"
    COMMAND "${CMAKE_COMMAND}" "-DSOURCE=${CMAKE_SOURCE_DIR}" "-DOUT=${commit_source}" -P "${CMAKE_CURRENT_LIST_FILE}"
    VERBATIM)
  add_library(kimberlite_commit OBJECT "${commit_source}")
  add_dependencies(kimberlite_commit kimberlite_commit_source)
  # Keep this file out of unity builds, so that the linter skips it as generated code.
  set_target_properties(kimberlite_commit PROPERTIES UNITY_BUILD OFF)
  target_include_directories(kimberlite_commit PRIVATE "${CMAKE_SOURCE_DIR}")
  return()
endif()

set(commit unknown)
# Without this check, a source tree that was unpacked inside another repository would get that repository's commit.
if(EXISTS "${SOURCE}/.git")
  execute_process(COMMAND git -C "${SOURCE}" describe --always --abbrev=40 --dirty=-modified --exclude=*
    OUTPUT_VARIABLE described OUTPUT_STRIP_TRAILING_WHITESPACE RESULT_VARIABLE status ERROR_QUIET)
  if(status EQUAL 0)
    set(commit "${described}")
  endif()
endif()
file(CONFIGURE OUTPUT "${OUT}" @ONLY CONTENT
  "#include \"proto/base/release.h\"\nstd::string_view kimberlite::source_commit() { return \"@commit@\"; }\n")
