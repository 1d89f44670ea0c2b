// The card with the files that a certificate cites: its scans, and the evidence of its notes.
import {Cell, Ledger, Row} from '../api/ledger';
import {Citing, documentRows, linkForDigest} from '../documents/records';
import {Child, h} from '../ui/dom';
import {card} from '../ui/layout';
import {translate} from '../words/words';

/// The card considers this many of the newest notes.
const notesMax = 20;

/// Returns null if the certificate cites no file. Throws Refusal.
export async function documentsCard(ledger: Ledger, certificate: Row<'certificates'>): Promise<Child> {
  if (!ledger.hasDocuments) return null;
  const number = String(certificate['number']);
  const item = async (title: Child, digest: Cell, citing: Citing = {record: `certificate/${number}`}) => digest ?
      h('li', {}, h('p', {}, title), h('div', {class: 'cited'}, await linkForDigest(ledger, String(digest), citing)),
        h('code', {dir: 'ltr'}, digest)) :
      null;
  const notes = await documentRows(ledger, 'notes_notes', {key: number, order: '-entry', limit: notesMax});
  const items = await Promise.all([
    item(translate('scan_of_certificate'), certificate['scan_digest']),
    item(translate('scan_of_confirmation'), certificate['receipt_digest']),
    ...notes.map(({text, digest, by}) => item(h('q', {dir: 'auto'}, text), digest, {party: String(by)}))
  ]);
  return items.some(Boolean) ? card(translate('table_of_documents'), h('ul', {class: 'list'}, items)) : null;
}
