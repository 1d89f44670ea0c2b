// The only translation unit that compiles Boost.JSON. Debian provides its headers without a library to link.
#include <boost/json/src.hpp>
