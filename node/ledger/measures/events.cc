#include "node/ledger/measures/events.h"

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/measures.pb.h"
#include "node/ledger/subjects.h"

namespace kimberlite::ledger {

const Subject kMeasures = handlers_of<v1::MeasureImpose, v1::MeasureLift, v1::MeasureAmend, v1::MeasureRenew,
                                      v1::BanImpose, v1::BanAmend, v1::BanLift>;

}  // namespace kimberlite::ledger
