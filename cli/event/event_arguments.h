// The command-line arguments of an event command.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/documents/attachments.h"
#include "cli/event/keys/review_arguments.h"

namespace kimberlite::cli {

/// The command-line arguments for proposing an event in a motion.
struct ProposalArguments {
  std::string motion;   ///< the motion's id; empty to submit the event directly
  std::string closes;   ///< deadline for objections; empty for the earliest allowed
  std::string meeting;  ///< id of the meeting that decides; empty to decide in writing, without a meeting
};

struct EventArguments {
  std::string first;                                      ///< the positional argument: the event's first field
  std::string party;                                      ///< --as
  std::string holder;                                     ///< --body: the office or trader that signs
  std::map<std::string, std::string> texts;               ///< single-valued options, by flag
  std::map<std::string, std::vector<std::string>> lists;  ///< repeated options, by flag
  std::map<std::string, bool> switches;                   ///< boolean options, by flag
  std::set<std::string> given_switches;                   ///< the switches that were given, also as --flag=false
  std::string raw;                                        ///< for `send`: the whole event as JSON
  bool seals_broken = false;                              ///< --seals-broken
  bool yes = false;                                       ///< --yes
  bool dry_run = false;                                   ///< --dry-run
  bool quorum_checked = false;     ///< whether the caller has already checked that the event leaves a quorum online
  bool with_recovery_key = false;  ///< Sign with the recovery key instead of the usual key.
  ProposalArguments proposal;      ///< --propose, --closes and --meeting
  std::string offer;               ///< --offer: the applicant's signed offer file, which supplies an admission's fields
  std::string save;                ///< --save: file to write the signed envelope to, instead of sending it
  std::uint32_t rules = 0;         ///< --rules: the network's rules version, for signing offline; 0 if it was not given
  KeyReviewArguments key_review;   ///< the further options of `key replace`
  std::vector<std::string> proof_files = {};  ///< --with-proof: proofs of the records that encryption needs offline
  std::string findings_file = {};             ///< --findings of the review commands
  std::string replaced_record = {};           ///< --replaces of `record`
  std::vector<std::string> cleared = {};      ///< --clear: options, without their dashes
  AttachOptions attach = {};                  ///< --audience, --reader and --no-readers
  bool moves_write_offs = false;              ///< --move-write-offs
  bool is_batch = false;                      ///< whether the command has several numbers, and nobody confirms each
  bool only_reviews = false;                  ///< If set, sign_draft() makes no envelope.
};

}  // namespace kimberlite::cli
