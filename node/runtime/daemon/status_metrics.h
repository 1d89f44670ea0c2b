// Converts a node's status to the values of its metrics. Thread-safe: pure.
#pragma once

#include "node/runtime/daemon/node.h"
#include "node/runtime/mail/mailer.h"
#include "node/runtime/platform/metrics.h"

namespace kimberlite::runtime {

/// Leaves the figures of the disk and of the peer port at 0.
MetricsSnapshot metrics_of(const NodeStatus& now, const mail::MailCounts& mails);

}  // namespace kimberlite::runtime
