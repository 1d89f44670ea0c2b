# Compiler and linker flags for all targets: warnings as errors, ccache and mold if they are installed, and either
# sanitizers or hardening.
set(KIMBERLITE_SANITIZE "" CACHE STRING "Sanitizers, as for -fsanitize=: \"address,undefined\" or \"thread\"")

# Clang uses GCC's C++ library too, so this checks the library instead of the compiler.
set(KIMBERLITE_GCC_MIN 16)
try_compile(library_is_recent SOURCE_FROM_CONTENT library.cc
  "#include <version>\nstatic_assert(_GLIBCXX_RELEASE >= ${KIMBERLITE_GCC_MIN});\nint main() {}\n" NO_CACHE)
if(NOT library_is_recent)
  message(FATAL_ERROR "Kimberlite needs GCC ${KIMBERLITE_GCC_MIN} or later, which ${CMAKE_CXX_COMPILER} does not use. "
    "Put that GCC first on the PATH, or name it to Clang with --gcc-install-dir. Then delete ${CMAKE_BINARY_DIR}.")
endif()

find_program(KIMBERLITE_CCACHE ccache)
if(KIMBERLITE_CCACHE)
  set(CMAKE_CXX_COMPILER_LAUNCHER "${CMAKE_CURRENT_LIST_DIR}/compile-cached" "${KIMBERLITE_CCACHE}")
  # Clang must leave timestamps out of a precompiled header, or it rejects a cached one as out of date.
  add_compile_options("$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")
endif()

find_program(KIMBERLITE_MOLD mold)
if(KIMBERLITE_MOLD)
  # Debian 13's mold cannot read the script with which GCC links libatomic, and nothing here needs that library.
  add_link_options(-fuse-ld=mold $<$<CXX_COMPILER_ID:GNU>:-fno-link-libatomic>)
endif()

# By default, GCC collects garbage whenever its heap has doubled, which takes a tenth of its time. With this setting, it
# first does so at 2 GiB. build_jobs in deploy/lib/common.sh allows for that memory.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1048576>)

# Make __FILE__ relative to the repository root, so that assertion messages do not depend on the checkout's path.
add_compile_options(-ffile-prefix-map=${CMAKE_SOURCE_DIR}/=)

# A GCC that was built for a glibc older than 2.30, as conda-forge's is, measures the timeout of a condition variable on
# the wall clock. Setting that clock back would then stall the node's background work for as long.
add_compile_definitions(_GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT=1)

# Debian's Abseil includes <ciso646>, whose #warning is reported even though it is in a system header.
add_compile_options(-Wno-cpp)
# Clang likewise reports that Debian's Boost and RapidCheck use std::aligned_storage. GCC checks the project's own code.
add_compile_options($<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>)

# Makes `target` use the precompiled header of the target `headers`. Where a preset has turned those off, CMake would
# otherwise warn for every source.
function(kimberlite_reuse_headers target headers)
  if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
    target_precompile_headers(${target} REUSE_FROM ${headers})
  endif()
endfunction()

# Warnings for the project's own code. Generated code and system headers are exempt.
add_library(kimberlite_warnings INTERFACE)
target_compile_options(kimberlite_warnings INTERFACE
  -Wall -Wextra -Wpedantic -Werror -Wshadow -Wnon-virtual-dtor -Wold-style-cast -Wcast-qual -Woverloaded-virtual
  -Wconversion -Wno-sign-conversion -Wno-missing-field-initializers)

if(KIMBERLITE_SANITIZE)
  add_compile_options(-fsanitize=${KIMBERLITE_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
  add_link_options(-fsanitize=${KIMBERLITE_SANITIZE})
else()
  # The programs parse untrusted network input. These hardening flags abort the process on a buffer overflow or a
  # corrupted return address, before an attacker can exploit it.
  add_compile_options(-fstack-protector-strong -fstack-clash-protection -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2)
  if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
    add_compile_options(-fcf-protection)
  elseif(CMAKE_SYSTEM_PROCESSOR STREQUAL "aarch64")
    add_compile_options(-mbranch-protection=standard)
  endif()
  add_link_options(-Wl,-z,relro,-z,now)
endif()
