// Reads the records and tables of documents, and links digests to them.
import {Bounded} from '../api/bounded_queries';
import {Cell, Cells, Exact, Ledger, Query, Row, RowOfQuery, TableName, unlessRefused} from '../api/ledger';
import {optional} from '../api/optional_data';
import {Fields} from '../proof/wire';
import {Child, h, link, replace} from '../ui/dom';
import {icon} from '../ui/icons';
import {fileSize, optionalText, translate} from '../words/words';

import {idText} from './transfer';

/// A row of `documents` or `library`.
export type DocumentRow = Row<'documents'|'library'>&Partial<Row<'documents'>&Row<'library'>>;

/// Returns the rows of a table of documents that the reader may see. A network without documents has none.
export async function documentRows<T extends TableName, Q extends Query<T>>(
    ledger: Ledger, table: T, query: Exact<T, Q>&Bounded<T>): Promise<RowOfQuery<T, Q>[]> {
  return ledger.hasDocuments ? unlessRefused(ledger.query<T, Q>(table, query), []) : [];
}

/// Returns true if the signed-in key can add documents. Traders and applicants cannot.
export async function mayAddDocuments(ledger: Ledger): Promise<boolean> {
  const {kind = '', party = ''} = ledger.key ?? {};
  if (!ledger.hasDocuments || !['root', 'body', 'delegate', 'observer'].includes(kind)) return false;
  const [row]: Partial<Cells<'withdrawn'|'left'>>[] =
      await ledger.query(kind === 'observer' ? 'observers' : 'participants', {code: party});
  return row !== undefined && !ledger.hasPassed(row['withdrawn'] ?? row['left']);
}

/// Returns the record of the signed-in party's document with this digest, unless there is none or it is withdrawn.
export async function ownDocument(ledger: Ledger, digest: string): Promise<Fields|undefined> {
  const key = `document/${idText({party: ledger.key?.party ?? '', digest})}`;
  const record = await unlessRefused(ledger.record(key), undefined);
  return record?.['withdrawn'] ? undefined : record;
}

/// Returns the document of `party` among rows of the table `documents`, or else any. It prefers a document that is not
/// withdrawn.
export function preferredDocument(rows: Row<'documents'>[], party: Cell): Row<'documents'>|undefined {
  const rank = (row: Row<'documents'>) => (row['withdrawn'] ? 2 : 0) + (row['party'] === party ? 0 : 1);
  return [...rows].sort((one, other) => rank(one) - rank(other))[0];
}

/// Returns a document's format and size, such as "PDF · 1.2 MB".
export function formatAndSize({type, bytes}: DocumentRow|Fields): Child {
  return [optionalText(`format_${type}`), ' · ', h('bdi', {class: 'whole'}, fileSize(Number(bytes)))];
}

export const documentAddress = ({party, digest}: DocumentRow) => `/document/${party}-${digest}`;

/// Renders the link to a row of the table `documents`.
export function documentLink(row: DocumentRow, text = translate('document_open')): HTMLElement {
  return h(
      'div', {class: 'document-link'}, link(documentAddress(row), icon('file'), text),
      h('small', {}, row['withdrawn'] ? translate('document_withdrawn') : formatAndSize(row)));
}

/// Names the event that cites a digest, by its signer or by the state key of its record.
export type Citing = {
  party: string
}|{record: string};

/// Returns the link to the citing party's document, or else to any that the reader may have. If there is none, it
/// offers the citing party to add the file.
export async function linkForDigest(ledger: Ledger, digest: string, citing: Citing): Promise<Child> {
  const [documents, citations] = await Promise.all([
    documentRows(ledger, 'documents', {digest}),
    'party' in citing ? [citing] : documentRows(ledger, 'citations', {digest, ...citing, order: 'log_index'})
  ]);
  const party = citations[0]?.['party'];
  const found = preferredDocument(documents, party);
  if (found) return documentLink(found);
  if (!ledger.hasDocuments) return null;
  const mayAdd = party === ledger.key?.party && await mayAddDocuments(ledger);
  return h(
      'small', {}, translate('document_none'),
      mayAdd ? [' ', link(`/library/${digest}?add`, translate('document_add_file'))] : null);
}

/// The fields whose digest is of a key or of a confidential text, and never of a document.
const otherDigests = /^(private|name|warranty|findings|next|next_root|later)_digest$/;

/// Renders the value of the field `name`. If it is a digest that can be a document's, its link appears above it once
/// the node has responded.
export function linkedDigest(ledger: Ledger, name: string, digest: string, citing: Citing): Child {
  const code = h('code', {dir: 'ltr'}, digest);
  if (!name.endsWith('digest') || otherDigests.test(name)) return code;
  const place = h('div', {class: 'cited'});
  void optional(linkForDigest(ledger, digest, citing), null).then((found) => replace(place, found));
  return [place, code];
}

/// Returns the name of the file's role in an event, such as "Agenda", for a row of `citations` or `library`. Returns
/// undefined for a record's main document.
export function roleOfFile({action, field}: Partial<Row<'citations'>>): string|undefined {
  return optionalText(`file_role_${/^[a-z]*/.exec(String(field))?.[0]}`) ??
      optionalText(`file_role_${String(action).split('.')[1]}`);
}
