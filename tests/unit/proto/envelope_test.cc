#include "proto/messages/envelope.h"

#include <gtest/gtest.h>
#include <rapidcheck.h>

#include "proto/messages/strict.h"
#include "samples.h"
#include "tests/world/must.h"

namespace kimberlite {
namespace {

// Signs any payload, even an invalid one.
std::string sign_payload(const std::string& payload, const SecretKey& key = test::sample_key(1)) {
  v1::SignedEnvelope signed_envelope;
  signed_envelope.set_payload(payload);
  signed_envelope.set_public_key(std::string(key.public_key().view()));
  signed_envelope.set_signature(std::string(key.sign_tagged(kEnvelopeSignatureTag, payload).view()));
  return serialize_canonical(signed_envelope);
}

v1::SignedEnvelope sample_signed_envelope() {
  v1::SignedEnvelope signed_envelope;
  signed_envelope.ParseFromString(sign_envelope(test::sample_envelope(), test::sample_key(1)));
  return signed_envelope;
}

void expect_refused(const std::string& bytes, Reason reason, const std::string& field) {
  const Error error = test::error_of(open_envelope(bytes, test::sample_chain_id()));
  EXPECT_EQ(error.reason, reason) << error.to_string();
  EXPECT_EQ(error.field, field) << error.to_string();
  EXPECT_FALSE(error.message.text().empty());
}

TEST(Envelope, SignedEnvelopeRoundTrips) {
  const v1::Envelope envelope = test::sample_envelope();
  const SecretKey key = test::sample_key(1);
  const std::string bytes = sign_envelope(envelope, key);
  const auto opened = test::must(open_envelope(bytes, test::sample_chain_id()));
  EXPECT_EQ((*opened)->signed_bytes(), bytes);
  EXPECT_EQ((*opened)->key(), key.public_key());
  EXPECT_EQ((*opened)->id(), tagged_digest("kimberlite/v1/envelope", bytes));
  EXPECT_EQ((*opened)->id(), envelope_id(bytes));
  EXPECT_EQ((*opened)->envelope().ShortDebugString(), envelope.ShortDebugString());
}

TEST(Envelope, AcceptsEveryKindOfEvent) {
  v1::Envelope envelope = test::sample_envelope();
  for (const v1::Event& event : test::sample_events()) *envelope.add_events() = event;
  EXPECT_TRUE(open_envelope(sign_envelope(envelope, test::sample_key(1)), test::sample_chain_id()).has_value());
}

TEST(Envelope, EveryFlippedBitIsRefused) {
  const std::string bytes = sign_envelope(test::sample_envelope(), test::sample_key(1));
  for (std::size_t bit = 0; bit < 8 * bytes.size(); ++bit) {
    std::string flipped = bytes;
    flipped[bit / 8] = static_cast<char>(flipped[bit / 8] ^ (1 << (bit % 8)));
    EXPECT_FALSE(open_envelope(flipped, test::sample_chain_id()).has_value()) << "bit " << bit;
  }
}

TEST(Envelope, EveryTruncationAndExtensionIsRefused) {
  const std::string bytes = sign_envelope(test::sample_envelope(), test::sample_key(1));
  for (std::size_t size = 0; size < bytes.size(); ++size)
    EXPECT_FALSE(open_envelope(bytes.substr(0, size), test::sample_chain_id()).has_value()) << size;
  EXPECT_FALSE(open_envelope(bytes + bytes, test::sample_chain_id()).has_value());
  EXPECT_FALSE(open_envelope(bytes + std::string(1, '\0'), test::sample_chain_id()).has_value());
}

TEST(Envelope, AnyChangeOfAByteIsRefused) {
  const std::string bytes = sign_envelope(test::sample_envelope(), test::sample_key(1));
  EXPECT_TRUE(rc::check("an altered byte", [&bytes] {
    std::string altered = bytes;
    const auto at = *rc::gen::inRange<std::size_t>(0, bytes.size());
    altered[at] = *rc::gen::distinctFrom(bytes[at]);
    RC_ASSERT(!open_envelope(altered, test::sample_chain_id()).has_value());
  }));
}

TEST(Envelope, UnverifiedOpeningLeavesTheSignatureToTheCaller) {
  v1::SignedEnvelope signed_envelope = sample_signed_envelope();
  const auto good = test::must(open_envelope_unverified(serialize_canonical(signed_envelope), test::sample_chain_id()));
  EXPECT_TRUE(open_envelope((*good)->signed_bytes(), test::sample_chain_id()));
  signed_envelope.set_signature(std::string(64, 'x'));
  const auto bad = test::must(open_envelope_unverified(serialize_canonical(signed_envelope), test::sample_chain_id()));
  EXPECT_FALSE(open_envelope((*bad)->signed_bytes(), test::sample_chain_id()));
  EXPECT_NE((*bad)->id(), (*good)->id()) << "the id covers the signature";
}

TEST(Envelope, SignatureOverOtherBytesOrByAnotherKey) {
  v1::SignedEnvelope signed_envelope = sample_signed_envelope();
  signed_envelope.set_signature(std::string(test::sample_key(1).sign(signed_envelope.payload()).view()));
  expect_refused(serialize_canonical(signed_envelope), Reason::BAD_SIGNATURE, "signature");  // without the tag
  signed_envelope = sample_signed_envelope();
  signed_envelope.set_public_key(test::sample_public_key(2));
  expect_refused(serialize_canonical(signed_envelope), Reason::BAD_SIGNATURE, "signature");
  signed_envelope = sample_signed_envelope();
  v1::Envelope other = test::sample_envelope();
  other.set_nonce("fedcba9876543210");
  signed_envelope.set_payload(serialize_canonical(other));
  expect_refused(serialize_canonical(signed_envelope), Reason::BAD_SIGNATURE, "signature");
}

TEST(Envelope, RejectsSignedEnvelopeFieldsOfWrongLength) {
  v1::SignedEnvelope signed_envelope = sample_signed_envelope();
  signed_envelope.clear_payload();
  expect_refused(serialize_canonical(signed_envelope), Reason::MISSING_FIELD, "payload");
  signed_envelope = sample_signed_envelope();
  signed_envelope.clear_public_key();
  expect_refused(serialize_canonical(signed_envelope), Reason::MISSING_FIELD, "public_key");
  signed_envelope.set_public_key(std::string(31, 'x'));
  expect_refused(serialize_canonical(signed_envelope), Reason::MALFORMED, "public_key");
  signed_envelope = sample_signed_envelope();
  signed_envelope.clear_signature();
  expect_refused(serialize_canonical(signed_envelope), Reason::MISSING_FIELD, "signature");
  signed_envelope.set_signature(std::string(65, 'x'));
  expect_refused(serialize_canonical(signed_envelope), Reason::MALFORMED, "signature");
}

TEST(Envelope, RejectsOtherNetwork) {
  const std::string bytes = sign_envelope(test::sample_envelope(), test::sample_key(1));
  const Error error = test::error_of(open_envelope(bytes, sha256("another network")));
  EXPECT_EQ(error.reason, Reason::WRONG_NETWORK);
  EXPECT_NE(error.message.text().find(test::sample_chain_id().hex()), std::string::npos);
  EXPECT_NE(error.message.text().find(sha256("another network").hex()), std::string::npos);
}

TEST(Envelope, RejectsUnknownFieldsAtEveryLevel) {
  expect_refused(sign_payload("\x7a\x01x"), Reason::UNKNOWN_FIELD, "15");
  v1::SignedEnvelope signed_envelope = sample_signed_envelope();
  signed_envelope.GetReflection()->MutableUnknownFields(&signed_envelope)->AddVarint(4, 1);
  expect_refused(serialize_canonical(signed_envelope), Reason::UNKNOWN_FIELD, "4");
  v1::Envelope envelope = test::sample_envelope();
  v1::CertificateIssue& issue = *envelope.mutable_events(0)->mutable_certificate_issue();
  issue.GetReflection()->MutableUnknownFields(&issue)->AddVarint(99, 1);
  expect_refused(sign_envelope(envelope, test::sample_key(1)), Reason::UNKNOWN_FIELD, "events[0].certificate_issue.99");
}

TEST(Envelope, RejectsMalformedPayload) {
  expect_refused(sign_payload("\xff\xff"), Reason::MALFORMED, "");
  expect_refused("not an envelope", Reason::MALFORMED, "");
}

TEST(Envelope, TextThatIsNotUtf8) {
  std::string payload = serialize_canonical(test::sample_envelope());
  const std::size_t at = payload.find("BW-AUTHORITY");
  payload[at] = '\xff';
  expect_refused(sign_payload(payload), Reason::NOT_UTF8, "events[0].certificate_issue.body");
}

TEST(Envelope, OverlongText) {
  v1::Envelope envelope = test::sample_envelope();
  envelope.mutable_events(0)->mutable_certificate_void()->set_number("BW-0002601");
  envelope.mutable_events(0)->mutable_certificate_void()->set_cause(std::string(kTextBytesMax + 1, 'x'));
  expect_refused(sign_envelope(envelope, test::sample_key(1)), Reason::TEXT_TOO_LONG,
                 "events[0].certificate_void.cause");
}

TEST(Envelope, SizeAtAndOverTheLimit) {
  v1::Envelope envelope = test::sample_envelope();
  v1::Event seals;
  seals.mutable_certificate_ship()->set_number("BW-0002601");
  for (int i = 0; i < 3; ++i) seals.mutable_certificate_ship()->add_seals(std::string(500, 's'));
  std::string bytes = sign_envelope(envelope, test::sample_key(1));
  while (bytes.size() < kEnvelopeBytesMax - 2'000) {
    *envelope.add_events() = seals;
    bytes = sign_envelope(envelope, test::sample_key(1));
  }
  ASSERT_TRUE(open_envelope(bytes, test::sample_chain_id()).has_value());
  *envelope.add_events() = seals;
  *envelope.add_events() = seals;
  bytes = sign_envelope(envelope, test::sample_key(1));
  ASSERT_GT(bytes.size(), kEnvelopeBytesMax);
  expect_refused(bytes, Reason::ENVELOPE_TOO_LARGE, "");
}

TEST(Envelope, NumberOfEventsAtAndOverTheLimit) {
  v1::Envelope envelope = test::sample_envelope();
  envelope.clear_events();
  expect_refused(sign_envelope(envelope, test::sample_key(1)), Reason::TOO_MANY_EVENTS, "events");
  for (std::size_t i = 0; i < kEnvelopeEventsMax; ++i)
    envelope.add_events()->mutable_certificate_arrive()->set_number("BW-0002601");
  EXPECT_TRUE(open_envelope(sign_envelope(envelope, test::sample_key(1)), test::sample_chain_id()).has_value());
  envelope.add_events()->mutable_certificate_arrive()->set_number("BW-0002601");
  expect_refused(sign_envelope(envelope, test::sample_key(1)), Reason::TOO_MANY_EVENTS, "events");
}

}  // namespace
}  // namespace kimberlite
