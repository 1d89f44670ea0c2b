#include "tests/unit/hostile_actor/random_production.h"

#include <algorithm>
#include <cstdint>
#include <set>

namespace kimberlite::test {
namespace {

template <typename Event>
void declare_origin(const std::string& origin, Event& event) {
  if (origin == "unknown")
    event.set_unknown_origin(true);
  else if (std::ranges::count(event.origins(), origin) == 0)
    event.add_origins(origin);
}

template <typename Event>
void add_source(RandomSource& random, const Books& books, const std::string& source, std::int64_t weight,
                Event& event) {
  const auto named = std::ranges::find(*event.mutable_sources(), source, &v1::Source::number);
  v1::Source& line = named == event.mutable_sources()->end() ? *event.add_sources() : *named;
  line.set_number(source);
  line.set_weight_centicarats(line.weight_centicarats() + weight);
  std::set<std::string> origins;
  if (books.lots.contains(source)) origins = origin_list(books.lots.at(source));
  if (books.certificates.contains(source)) origins = origin_list(books.certificates.at(source));
  if (random.one_in(20)) origins.clear();
  for (const std::string& origin : origins) declare_origin(origin, event);
}

/// Declares the carats that have no source as mined.
template <typename Event>
void state_mined_part(RandomSource& random, Event& event) {
  const std::int64_t imported = weight_of(event.sources());
  event.set_mined_centicarats(imported == 0 ? 0 : event.weight_centicarats() - imported);
  event.set_mined_origin(imported == 0 ? "" : event.number().substr(0, 2));
  event.set_imported_centicarats(random.one_in(2) ? imported : 0);
  switch (random.below(40)) {
    case 0:
      return event.set_mined_centicarats(event.mined_centicarats() + random.pick<int>({-1, 1}));
    case 1:
      return event.set_imported_centicarats(imported + 1);
    case 2:
      return event.set_mined_origin(random.pick<std::string>({"", "RU", "GL"}));
    case 3:
      return event.clear_mined_centicarats();
    default:
      return;
  }
}

void remove_imported_part(RandomSource& random, v1::CorrectCertificate& event) {
  if (random.one_in(2)) event.set_weight_centicarats(event.weight_centicarats() - weight_of(event.sources()));
  event.clear_sources();
  event.clear_allocated();
  if (random.one_in(4)) return;
  event.clear_origins();
  event.clear_unknown_origin();
  event.add_origins(event.number().substr(0, 2));
}

}  // namespace

void mix_in(RandomSource& random, const Books& books, const std::string& source, v1::CertificateIssue& event) {
  if (!event.origin().empty()) event.add_origins(event.origin());
  event.clear_origin();
  add_source(random, books, source, event.weight_centicarats() / random.pick<int>({3, 5, 10}), event);
  if (random.one_in(3)) {
    event.set_allocated(true);
    if (random.one_in(2)) declare_origin("NA", event);
  }
  state_mined_part(random, event);
}

void enter_late(RandomSource& random, v1::CertificateIssue& event) {
  const int days = random.pick<int>({5, 20, 30, 31, 31, 45, 70, 100});
  event.set_issue_day(event.issue_day() - days);
  event.set_expiry_day(event.expiry_day() - days);
  event.set_late_cause("forgotten");
}

void change_parts(RandomSource& random, const Books& books, const std::string& source, v1::CorrectCertificate& event) {
  const std::int64_t step = event.weight_centicarats() / random.pick<int>({8, 20, 1000});
  const std::int64_t change = random.one_in(2) ? step : -step;
  const int choice = event.sources().empty() ? 0 : random.below(8);
  if (choice == 0) {
    add_source(random, books, source, step, event);
    if (random.one_in(4)) event.set_allocated(true);
  } else if (choice <= 4) {
    event.mutable_sources(0)->set_weight_centicarats(event.sources(0).weight_centicarats() + change);
    // The mined part then stays, so that two corrections could do what one may not.
    if (choice <= 2) event.set_weight_centicarats(event.weight_centicarats() + change);
  } else if (choice == 5) {
    event.set_weight_centicarats(event.weight_centicarats() + change);
  } else if (choice == 6) {
    remove_imported_part(random, event);
  } else {
    // The same carats come from another source, whose origins replace those of the first.
    const std::int64_t imported = weight_of(event.sources());
    const std::int64_t weight = event.weight_centicarats();
    remove_imported_part(random, event);
    event.set_weight_centicarats(weight);
    add_source(random, books, source, imported, event);
  }
  state_mined_part(random, event);
}

void change_dates(RandomSource& random, int today, v1::CorrectCertificate& event) {
  const int days = std::min(random.pick<int>({-70, -31, -20, -20, -1, 1, 20, 70}), today - event.issue_day());
  const bool moves_issue = event.ship_day() == 0 || !random.one_in(4);
  if (moves_issue) {
    event.set_issue_day(event.issue_day() + days);
    event.set_expiry_day(event.expiry_day() + days);
  }
  if (event.ship_day() == 0) return;
  const int wanted = event.ship_day() + (moves_issue && random.one_in(3) ? 0 : days);
  event.set_ship_day(std::max(event.issue_day(), std::min({wanted, event.expiry_day(), today})));
}

void state_shipment(RandomSource& random, int today, v1::CorrectCertificate& event) {
  event.set_ship_day(std::min({event.issue_day() + random.pick<int>({0, 2, 25, 60}), event.expiry_day(), today}));
  if (event.seals().empty()) event.add_seals("S1");
}

}  // namespace kimberlite::test
