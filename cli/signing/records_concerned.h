// Finds the records that an event reads or changes. Thread-safe: pure function.
#pragma once

#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"

namespace kimberlite::cli {

/// Returns the distinct certificate numbers, lot ids and other record ids in an event. Returns none if the event is not
/// about a certificate, or can depend on records that it does not name. A recorded certificate counts under its printed
/// number, because lines may name it either way, and the records of one number affect each other.
std::vector<std::string> records_concerned(const v1::Event& event);

}  // namespace kimberlite::cli
