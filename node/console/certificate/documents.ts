// The card with the files that a certificate cites: its scans, and the evidence of its notes.
import {Cell, Ledger} from '../api/ledger';
import {Citing, linkForDigest} from '../documents/records';
import {Child, h} from '../ui/dom';
import {card} from '../ui/layout';
import {moment, translate} from '../words/words';

import {Contents} from './contents';

/// The card considers this many of the newest notes.
const notesMax = 20;

/// Returns null if the certificate cites no file. Throws Refusal.
export async function documentsCard(ledger: Ledger, {certificate, attachedNotes}: Contents): Promise<Child> {
  if (!ledger.hasDocuments) return null;
  const number = String(certificate['number']);
  const item = async (title: Child, digest: Cell, citing: Citing = {record: `certificate/${number}`}) => digest ?
      h('li', {}, h('p', {}, title), h('div', {class: 'cited'}, await linkForDigest(ledger, String(digest), citing)),
        h('code', {dir: 'ltr'}, digest)) :
      null;
  const notes = attachedNotes.slice(-notesMax).reverse();
  const items = await Promise.all([
    item(translate('scan_of_certificate'), certificate['scan_digest']),
    item(translate('scan_of_confirmation'), certificate['receipt_digest']),
    ...notes.map(
        ({at, digest, by}) =>
            item([translate('concern_title_note_attached'), h('small', {}, moment(at))], digest, {party: String(by)}))
  ]);
  return items.some(Boolean) ? card(translate('table_of_documents'), h('ul', {class: 'list'}, items)) : null;
}
