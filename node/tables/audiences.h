// Defines the audiences of the tables and views. An audience states which rows each kind of reader may see; the
// policy_*.cc files assign one to each table. Its SQL conditions can use the views in `kHelperViews`, and the temporary
// table `reader`, whose only row holds the reader's `participant` and `trader`.
#pragma once

#include <string_view>

#include "node/tables/table_policy.h"

namespace kimberlite::tables::audiences {

/// Temporary views for the conditions below:
/// - The view `own` lists the certificates that name the reader as a trader.
/// - The view `own_events` lists the events about those certificates, and names the only kinds that a trader sees:
///   those that a certificate's history or its corrections record. Reports, notes, comparisons, inspections and export
///   notes have records of their own, which a trader may not read. The printed number in a `cert.record` does not
///   identify a certificate, because other importers can record the same number. The view omits the events with another
///   trader's price: a proposal to name that trader, and what was declared or received before an amendment named the
///   reader.
/// - The view `own_corrections` lists the corrections that a trader may read in full, as in access::may_read_record().
/// - The view `own_write_offs` lists the write-offs that name the reader as their trader.
/// - The view `discussed` lists the reviews whose report is hidden from the reader. A report is hidden while it awaits
///   publication, unless the reader is an observer on the review team.
/// - The view `shared_documents` lists the documents that are public, or that name the reader as their party or as a
///   reader.
/// - The views `trader_citations`, `applicant_citations` and `observer_citations` add to the public citations those of
///   the events and reviews that such a reader sees.
inline constexpr std::string_view kHelperViews = R"(
CREATE TEMP VIEW own AS
  SELECT key AS number FROM main.certificates JOIN reader ON exporter_trader = trader AND exporter = participant
  UNION SELECT key FROM main.certificates JOIN reader ON importer_trader = trader AND importer = participant;
CREATE TEMP VIEW own_events AS
  SELECT log_index, position FROM (
    SELECT number, action, envelope_id, log_index, position FROM main.events
    WHERE number IN (SELECT number FROM own) AND action IN (
      'cert.amend_record', 'cert.answer_contest', 'cert.arrive', 'cert.attest', 'cert.close', 'cert.coapprove',
      'cert.contest', 'cert.correct', 'cert.deny', 'cert.expire', 'cert.issue', 'cert.lost', 'cert.replace',
      'cert.seize', 'cert.ship', 'cert.void', 'cert.void_record', 'correct.cancel', 'correct.certificate',
      'correct.receipt', 'correct.reject', 'correct.sign', 'correct.trader', 'correct.undo', 'receipt.acknowledge',
      'receipt.close_dispute', 'receipt.confirm', 'receipt.dispute', 'receipt.hold', 'receipt.record', 'receipt.refuse',
      'receipt.supplement', 'receipt.withdraw', 'seizure.forfeit', 'seizure.release', 'tech.close', 'tech.issue')
    UNION ALL SELECT number, 'cert.record', NULL, log_index, position FROM main.recording_events
    WHERE number IN (SELECT number FROM own)
  ) e
  WHERE NOT EXISTS (
    SELECT 1 FROM naming_corrections k WHERE k.about = e.number AND after_state IS NOT NULL AND (
      (NOT names_after AND k.envelope_id = e.envelope_id AND k.action = e.action) OR
      (NOT names_before AND names_after AND k.state = 'applied'
       AND k.action IN ('correct.certificate', 'cert.amend_record')
       AND e.action IN ('cert.amend_record', 'cert.correct', 'cert.issue', 'cert.record', 'cert.replace',
                        'receipt.acknowledge', 'receipt.confirm', 'receipt.record', 'receipt.supplement')
       AND (e.log_index, e.position) < (SELECT log_index, max(position) FROM main.events p WHERE p.number = k.about
                                          AND p.envelope_id = k.envelope_id AND p.action = k.action))));
CREATE TEMP VIEW naming_corrections AS
  SELECT k.*,
         (before_exporter, before_exporter_trader) IS (r.participant, trader) OR action = 'cert.record'
           OR (before_importer, before_importer_trader) IS (r.participant, trader)
           OR coalesce(before_licence_holder, before_note_holder) IS trader AS names_before,
         (after_exporter, after_exporter_trader) IS (r.participant, trader)
           OR (after_importer, after_importer_trader) IS (r.participant, trader)
           OR coalesce(after_licence_holder, after_note_holder) IS trader AS names_after
  FROM main.corrections k, reader r;
CREATE TEMP VIEW own_corrections AS
  SELECT key FROM naming_corrections k WHERE names_before AND names_after AND CASE action
    WHEN 'correct.licence' THEN (SELECT participant, holder FROM main.licences l WHERE l.key = k.about) IN reader
    WHEN 'correct.note' THEN (SELECT participant, holder FROM main.trade_notes n WHERE n.key = k.about) IN reader
    ELSE about IN (SELECT number FROM own) AND (action <> 'cert.record' OR state = 'applied') END;
CREATE TEMP VIEW own_write_offs AS SELECT key, allocated FROM main.write_offs JOIN reader USING (participant, trader);
CREATE TEMP VIEW discussed AS SELECT key FROM main.reviews WHERE state = 'reported'
  AND key NOT IN (SELECT key FROM main.reviews_observers JOIN reader ON value = participant);
CREATE TEMP VIEW shared_documents AS SELECT key FROM main.documents WHERE audience = 'public'
  UNION ALL SELECT key FROM main.documents JOIN reader ON party = participant AND trader = ''
  UNION ALL SELECT key FROM main.documents_readers JOIN reader ON value = participant AND trader = '';
CREATE TEMP VIEW trader_citations AS SELECT * FROM main.public_citations
  UNION SELECT * FROM main.citations WHERE (log_index, position) IN (SELECT log_index, position FROM own_events);
CREATE TEMP VIEW applicant_citations AS SELECT * FROM main.public_citations
  UNION SELECT * FROM main.citations WHERE record GLOB 'review/*' AND participant = (SELECT participant FROM reader);
CREATE TEMP VIEW observer_citations AS SELECT * FROM main.public_citations
  UNION SELECT * FROM main.citations WHERE record NOT IN (SELECT 'review/' || key FROM discussed);
)";

inline constexpr RowRule kNoRows{RowRule::Kind::kNoRows};
inline constexpr RowRule kEveryRow{RowRule::Kind::kUnfiltered};
inline constexpr RowRule kDerived{RowRule::Kind::kDerived};

constexpr RowRule rows_where(std::string_view condition) {
  return {RowRule::Kind::kWhere, condition};
}

constexpr RowRule rows_of(std::string_view view) {
  return {RowRule::Kind::kSubstitute, view};
}

/// Selects the steps and corrections of a trader's own certificates.
inline constexpr RowRule kOwnEvents =
    rows_where("(log_index, position) IN (SELECT log_index, position FROM own_events)");
/// Selects the reviews of an applicant.
inline constexpr RowRule kOwnReviews =
    rows_where("key IN (SELECT key FROM main.reviews JOIN reader USING (participant))");

/// Readable without a key.
inline constexpr Audience kPublic{
    .anonymous = kEveryRow, .applicant = kEveryRow, .trader = kEveryRow, .observer = kEveryRow, .member = kEveryRow};

/// Readable in full by traders, observers and members.
inline constexpr Audience kSchemeParties{.trader = kEveryRow, .observer = kEveryRow, .member = kEveryRow};

/// Readable in full by observers and members.
inline constexpr Audience kMembersAndObservers{.observer = kEveryRow, .member = kEveryRow};

/// The events that this node rejected, which only members can read.
inline constexpr Audience kLocalRefusals{.member = kEveryRow, .listed = Audience::Listed::kForMembers};

/// A trader sees the certificates that name it as the exporting or importing trader.
inline constexpr Audience kCertificates{
    .trader = rows_where("key IN (SELECT number FROM own)"), .observer = kEveryRow, .member = kEveryRow};

/// A trader sees the licences that it holds.
inline constexpr Audience kLicences{.trader = rows_where("key IN (SELECT key FROM main.licences t JOIN reader r "
                                                         "ON t.participant = r.participant AND t.holder = r.trader)"),
                                    .observer = kEveryRow,
                                    .member = kEveryRow};

/// A trader sees its own production and purchase notes.
inline constexpr Audience kTradeNotes{.trader = rows_where("key IN (SELECT key FROM main.trade_notes t JOIN reader r "
                                                           "ON t.participant = r.participant AND t.holder = r.trader)"),
                                      .observer = kEveryRow,
                                      .member = kEveryRow};

/// A trader sees the write-offs that name it.
inline constexpr Audience kWriteOffs{
    .trader = rows_where("key IN (SELECT key FROM own_write_offs)"), .observer = kEveryRow, .member = kEveryRow};

/// Allocated sources can be the lots of a trader's competitors, so it sees only named ones.
inline constexpr Audience kWriteOffSources{
    .trader = rows_where("key IN (SELECT key FROM own_write_offs WHERE NOT allocated)"),
    .observer = kEveryRow,
    .member = kEveryRow};

/// An administrator sees its participant's keys, except those of traders.
inline constexpr Audience kKeys{
    .administrator = rows_where(
        "public_key IN (SELECT key FROM main.keys JOIN reader ON party = participant WHERE kind <> 'trader')"),
    .observer = kEveryRow,
    .member = kEveryRow};

/// A trader sees the corrections of its own records, unless they add or remove it.
inline constexpr Audience kCorrections{
    .trader = rows_where("key IN own_corrections"), .observer = kEveryRow, .member = kEveryRow};

/// An applicant sees its own reviews.
inline constexpr Audience kReviews{.applicant = kOwnReviews, .observer = kEveryRow, .member = kEveryRow};

/// The contents of a review's report. An observer sees them before publication only if it is on the review team.
inline constexpr Audience kReviewReports{
    .applicant = kOwnReviews, .observer = rows_where("key NOT IN discussed"), .member = kEveryRow};

/// The list of all events, or the fields of one kind of event.
inline constexpr Audience kEventFields{.trader = kOwnEvents, .observer = kEveryRow, .member = kEveryRow};

/// Events that contain a review's report, or respond to it. Observers are restricted as in `kReviewReports`.
inline constexpr Audience kReviewReportEvents{
    .trader = kOwnEvents, .observer = rows_where("id NOT IN discussed"), .member = kEveryRow};

/// The findings listed in a `review.report` event. An observer sees them only if it may see that event.
inline constexpr Audience kReviewFindingEvents{
    .trader = kOwnEvents,
    .observer = rows_where("(log_index, position) IN (SELECT log_index, position FROM event_review_report)"),
    .member = kEveryRow};

inline constexpr RowRule kSharedDocuments = rows_where("key IN shared_documents");

/// Each reader sees the records of the documents that it may read, as in access::may_read_document().
inline constexpr Audience kDocuments{
    .anonymous = kSharedDocuments,
    .administrator = rows_where("key IN (SELECT key FROM main.documents WHERE audience = 'public')"),
    .applicant = kSharedDocuments,
    .trader = kSharedDocuments,
    .observer =
        rows_where("(key IN shared_documents OR key IN (SELECT key FROM main.documents WHERE audience = 'members'))"),
    .member = kEveryRow};

/// An observer sees the events about the documents that it may read.
inline constexpr Audience kDocumentEvents{
    .trader = kOwnEvents,
    .observer =
        rows_where("(SELECT party || '-' || shown.digest FROM main.events e WHERE e.log_index = shown.log_index "
                   "AND e.position = shown.position) IN (SELECT key FROM documents)"),
    .member = kEveryRow};

/// The readers listed in a `document.add` event. An observer sees them only if it may see that event.
inline constexpr Audience kDocumentReaderEvents{
    .trader = kOwnEvents,
    .observer = rows_where("(log_index, position) IN (SELECT log_index, position FROM event_document_add)"),
    .member = kEveryRow};

inline constexpr Audience kCitations{.anonymous = rows_of("main.public_citations"),
                                     .applicant = rows_of("applicant_citations"),
                                     .trader = rows_of("trader_citations"),
                                     .observer = rows_of("observer_citations"),
                                     .member = kEveryRow};

/// A table that traders may query, but that is empty for them.
inline constexpr Audience kGovernmentTable{.trader = kNoRows, .observer = kEveryRow, .member = kEveryRow};

/// A view about the obligations of governments. It is empty for traders, even though some of its rows could be computed
/// from public records.
inline constexpr Audience kGovernmentView{.trader = kNoRows, .observer = kDerived, .member = kEveryRow};

/// A view that is computed from the reader's visible data: a trader's own certificates, or an observer's rows without
/// dollars.
inline constexpr Audience kDerivedView{.trader = kDerived, .observer = kDerived, .member = kEveryRow};

/// A view that assesses a participant as a whole. Traders may not query it. It would be computed from their own
/// certificates only, and so give false results, such as missing reports.
inline constexpr Audience kAssessment{.observer = kDerived, .member = kEveryRow};

/// Observers see all anomalies, including those about prices, but without the dollar figures.
inline constexpr Audience kAnomalies{.observer = rows_of("main.anomalies_without_values"), .member = kEveryRow};

/// The stored totals cover all certificates, so a trader's totals are recomputed from its own certificates.
inline constexpr Audience kTotals{.trader = rows_of("sums_counted"), .observer = kEveryRow, .member = kEveryRow};

/// Selects the lots that a trader imported. The column `owner` is not enough, because after a merger another trader can
/// have the same pseudonym.
inline constexpr RowRule kOwnLots = rows_where(
    "vouched_by <> 'opening_stock' AND source IN (SELECT key FROM main.certificates "
    "JOIN reader r ON importer_trader = r.trader AND importer = r.participant)");

/// A trader sees what is left of its imports, and nothing of its customers' stock.
inline constexpr Audience kStock{.trader = kOwnLots, .observer = kEveryRow, .member = kEveryRow};

/// A trader's totals of stock are recomputed from the lots that it sees.
inline constexpr Audience kStockTotals{
    .trader = rows_of("stock_totals_counted"), .observer = kEveryRow, .member = kEveryRow};

/// A trader's balances are recomputed from its imports.
inline constexpr Audience kStockLots{
    .trader = kOwnLots, .observer = kEveryRow, .member = kEveryRow, .listed = Audience::Listed::kNever};
inline constexpr Audience kStockSums{.trader = rows_of("stock_sums_counted"),
                                     .observer = kEveryRow,
                                     .member = kEveryRow,
                                     .listed = Audience::Listed::kNever};

/// Dollar totals that observers may see, because each covers enough certificates to hide individual prices. A trader
/// sees the totals of its own certificates.
inline constexpr Audience kDollarTotals{.trader = kDerived, .observer = kEveryRow, .member = kEveryRow};

/// The list of duties. An applicant sees the duties that arise from its own reviews, and an administrator those
/// about the keys that it sees.
inline constexpr Audience kToday{
    .administrator = rows_where("record = 'key' AND about IN (SELECT key FROM keys)"),
    .applicant = rows_where("record = 'review' AND participant = (SELECT participant FROM reader)"),
    .trader = kDerived,
    .observer = kDerived,
    .member = kEveryRow};

/// A table that cannot be queried, and exists only as input to views. The row rules below determine which of its rows
/// those views see.
inline constexpr Audience kInternalTable{
    .trader = kNoRows, .observer = kEveryRow, .member = kEveryRow, .listed = Audience::Listed::kNever};

/// An internal table that describes the network, and that the views of every reader need in full.
inline constexpr Audience kInternalSetting{
    .trader = kEveryRow, .observer = kEveryRow, .member = kEveryRow, .listed = Audience::Listed::kNever};

/// A view that cannot be queried, and exists only as input to other views or to triggers. It needs no declared columns.
inline constexpr Audience kInternalView{
    .trader = kDerived, .observer = kDerived, .member = kEveryRow, .listed = Audience::Listed::kNever};

/// An internal view about certificates that is correct only if it is computed from the unfiltered tables.
inline constexpr Audience kUnfilteredInternalView{.trader = rows_where("number IN (SELECT number FROM own)"),
                                                  .observer = kEveryRow,
                                                  .member = kEveryRow,
                                                  .listed = Audience::Listed::kNever};

/// The same without the costly filter. A view that traders can read may only look up their own certificates in it.
inline constexpr Audience kLookupView = kInternalSetting;

/// The two inputs of the public table `lookup`. Each reader finds the records that it may read, and only the readers of
/// all events find traders, offices and areas.
inline constexpr Audience kRecordIds{
    .anonymous = rows_where("kind IN ('measure', 'meeting')"),
    .applicant = rows_where("kind IN ('measure', 'meeting') OR (kind = 'review' AND id IN (SELECT key FROM reviews))"),
    .trader = kDerived,
    .observer = kEveryRow,
    .member = kEveryRow,
    .listed = Audience::Listed::kNever};
inline constexpr Audience kNamedSubjects{.anonymous = rows_where("0"),
                                         .applicant = rows_where("0"),
                                         .trader = kNoRows,
                                         .observer = kEveryRow,
                                         .member = kEveryRow,
                                         .listed = Audience::Listed::kNever};

/// An internal view about offices that a query can reach through one of its conditions. It is empty for the readers
/// that may not read the whole table `keys`.
inline constexpr Audience kOfficeView{.administrator = rows_where("0"),
                                      .applicant = rows_where("0"),
                                      .trader = kNoRows,
                                      .observer = kDerived,
                                      .member = kEveryRow,
                                      .listed = Audience::Listed::kNever};

}  // namespace kimberlite::tables::audiences
