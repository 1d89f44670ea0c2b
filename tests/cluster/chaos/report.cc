#include "tests/cluster/chaos/report.h"

#include <cstdio>

namespace kimberlite::chaos {
namespace {

template <typename... Values>
void line(std::string& out, const char* format, Values... values) {
  constexpr std::size_t kLineMax = 256;
  char text[kLineMax];
  std::snprintf(text, sizeof(text), format, values...);
  out += text;
  out += '\n';
}

}  // namespace

std::string format_report(const Report& report) {
  std::string out;
  line(out, "%-16s %6s %16s %12s %10s %10s", "fault", "cycles", "unavailable ms", "recovery ms", "calls", "violations");
  KindFigures sum;
  for (const auto& [kind, figures] : report.kinds) {
    const std::string waited = std::to_string(figures.worst_unavailable_ms) + (figures.quorum ? "" : " *");
    line(out, "%-16s %6llu %16s %12lld %10llu %10llu", kind.c_str(), static_cast<unsigned long long>(figures.cycles),
         waited.c_str(), static_cast<long long>(figures.worst_recovery_ms),
         static_cast<unsigned long long>(figures.calls), static_cast<unsigned long long>(figures.violations));
    sum.cycles += figures.cycles;
    sum.calls += figures.calls;
    sum.violations += figures.violations;
  }
  line(out, "%-16s %6llu %16s %12s %10llu %10llu", "all", static_cast<unsigned long long>(sum.cycles), "", "",
       static_cast<unsigned long long>(sum.calls), static_cast<unsigned long long>(sum.violations));
  out +=
      "unavailable: the longest time that clients of unaffected nodes waited for an event to become final.\n"
      "*: the fault leaves no quorum, so this time is measured from the end of the fault.\n"
      "recovery: the time from the end of the fault until every node reaches all others and finalizes events.\n";
  for (const auto& [kind, why] : report.skipped)
    out.append("skipped: ").append(kind).append(": ").append(why).append("\n");
  out += "\n";
  line(out, "checker: %llu calls, %llu of them reported a certificate as final; %llu log entries; %llu logs audited",
       static_cast<unsigned long long>(report.calls), static_cast<unsigned long long>(report.finals),
       static_cast<unsigned long long>(report.leaves), static_cast<unsigned long long>(report.audited));
  if (report.excused > 0) {
    line(out, "evidence against %llu keys; %llu were made to vote twice",
         static_cast<unsigned long long>(report.accused), static_cast<unsigned long long>(report.excused));
  }
  for (const auto& [violation, count] : report.verdict.counts)
    line(out, "  %s: %llu", std::string(violation_name(violation)).c_str(), static_cast<unsigned long long>(count));
  for (const auto& message : report.verdict.messages) out += "  " + message + "\n";
  for (const auto& message : report.liveness) out += "  liveness: " + message + "\n";
  line(out, "violations: %llu", static_cast<unsigned long long>(report.violations()));
  return out;
}

}  // namespace kimberlite::chaos
