// Connects the sender of e-mail notifications to a node. Call it once, before the node accepts clients.
#pragma once

#include <memory>

#include "node/runtime/daemon/node.h"
#include "node/runtime/mail/mailer.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::runtime {

/// Returns null if mail is turned off. It then deletes the outbox, so that turning mail on again sends nothing about
/// the time in between. `node` must outlive the mailer.
std::unique_ptr<mail::Mailer> start_mailer(const Configuration& configuration, Node& node, const PublicKey& node_key);

}  // namespace kimberlite::runtime
