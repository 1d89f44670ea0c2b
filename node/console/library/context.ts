// What the library's pages share: the names of parties and documents, and the table of citations.
import {Cell, Ledger, Row} from '../api/ledger';
import {roleOfFile} from '../documents/records';
import {recordMatch} from '../frame/search';
import {eventName} from '../records/labels';
import {Child, h, link} from '../ui/dom';
import {tag} from '../ui/status';
import {dataTable} from '../ui/table';
import {day, moment, translate} from '../words/words';

export interface Context {
  ledger: Ledger;
  /// Returns the name of a participant or an observer. Returns any other code unchanged.
  nameOf: (code: string) => string;
}

/// Returns a title for a document, which has none on the ledger. `row` has its `party`, `added` and `review`, and the
/// `record`, `action` and `field` of an event that cites it.
export function titleOf({nameOf}: Context, row: Partial<Row<'library'>>): string {
  const {review, record, party, added} = row;
  if (review) return translate('report_of_review', {id: review});
  if (!record) return translate('document_untitled', {who: nameOf(String(party)), day: day(added)});
  const {kind, name} = recordMatch(String(record));
  return [`${kind} ${name}`, roleOfFile(row)].filter(Boolean).join(' · ');
}

/// Renders when and why a row of the table `library` stopped being public, or null if it still is.
export function removalNote({removed, removal, cause}: Partial<Row<'library'>>): Child {
  if (!removed) return null;
  const state = removal === 'withdrawn' ? 'withdrawn' : 'restricted';
  return h(
      'p', {class: 'removal'}, tag('attention', translate(`document_${state}`)), ' ',
      translate(`document_${state}_on`, {day: day(removed)}), cause ? [' ', h('q', {dir: 'auto'}, cause)] : null);
}

/// Returns the citation that says what a document is: the latest one by the party that added it. Any party can cite any
/// digest, so another party's citation must not name the document.
export function ownCitation(citations: Row<'citations'>[], party: Cell): Row<'citations'>|undefined {
  return citations.filter((row) => row['party'] === party).pop();
}

/// Renders rows of the table `citations`.
export function citationTable({nameOf}: Context, citations: Row<'citations'>[]): HTMLElement {
  const recordCell = (row: Row<'citations'>): Child => {
    if (!row['record']) return null;
    const {address, kind, name} = recordMatch(String(row['record']));
    return [link(address, kind, ' ', h('bdi', {}, name)), h('small', {}, roleOfFile(row))];
  };
  return dataTable<Row<'citations'>>(
      [
        {label: translate('citation_record'), isUnlabelled: true, cell: recordCell},
        {label: translate('record_action'), cell: ({action}) => eventName(String(action))},
        {label: translate('envelope_signer'), cell: ({party}) => nameOf(String(party))},
        {label: translate('explorer_time'), cell: ({at, envelope_id: id}) => link(`/envelope/${id}`, moment(at))},
      ],
      citations);
}
