// What the library's pages share: the names of parties and documents, and the table of citations.
import {Ledger, Row} from '../api/ledger';
import {roleOfFile} from '../documents/records';
import {recordMatch} from '../frame/search';
import {Child, h, link} from '../ui/dom';
import {dataTable} from '../ui/table';
import {actionLabel, moment, translate} from '../words/words';

export interface Context {
  ledger: Ledger;
  /// Returns the name of a participant or an observer. Returns any other code unchanged.
  nameOf: (code: string) => string;
}

/// Returns a title for a document, which has none on the ledger. `row` has its `digest` and `review`, and the `record`,
/// `action` and `field` of an event that cites it.
export function titleOf(row: Row): string {
  const {review, record, digest} = row;
  if (review) return translate('report_of_review', {id: review});
  if (!record) return translate('document_untitled', {code: String(digest).slice(0, 8)});
  const {kind, name} = recordMatch(String(record));
  return [`${kind} ${name}`, roleOfFile(row)].filter(Boolean).join(' · ');
}

/// Returns the citation that says what a document is: the latest one by the party that added it. Any party can cite any
/// digest, so another party's citation must not name the document.
export function ownCitation(citations: Row[], party: Row[string]): Row|undefined {
  return citations.filter((row) => row['party'] === party).pop();
}

/// Renders rows of the table `citations`.
export function citationTable({nameOf}: Context, citations: Row[]): HTMLElement {
  const recordCell = (row: Row): Child => {
    if (!row['record']) return null;
    const {address, kind, name} = recordMatch(String(row['record']));
    return [link(address, kind, ' ', h('bdi', {}, name)), h('small', {}, roleOfFile(row))];
  };
  return dataTable<Row>(
      [
        {label: translate('citation_record'), isUnlabelled: true, cell: recordCell},
        {label: translate('record_action'), cell: ({action}) => actionLabel(String(action))},
        {label: translate('envelope_signer'), cell: ({party}) => nameOf(String(party))},
        {label: translate('explorer_time'), cell: ({at, envelope_id: id}) => link(`/envelope/${id}`, moment(at))},
      ],
      citations);
}
