// Checks a file against the ledger: which records cite its digest, and who signed them. The file stays in the browser.
import {Row} from '../api/ledger';
import {inspectFile} from '../documents/files';
import {documentLink, DocumentRow, documentRows, mayAddDocuments} from '../documents/records';
import {Child, h, link, replace} from '../ui/dom';
import {messageOf} from '../ui/fields';
import {card, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {closeStep, openStep} from '../ui/step';
import {translate} from '../words/words';

import {citationTable, Context, ownCitation, removalNote, titleOf} from './context';
import {openAddition} from './document_forms';
import {proveDocument, reportCard} from './document_page';

function verdict({ledger}: Context, isCited: boolean, isDocument: boolean): HTMLElement {
  if (isCited) return alertBox('done', h('b', {}, translate('check_file_cited')));
  if (isDocument) return alertBox('progress', translate('check_file_only_stored'));
  return alertBox(
      'attention', h('b', {}, translate('citations_none')), h('p', {}, translate('check_file_unknown_text')),
      ledger.key ? null : h('p', {}, link('/signin', translate('sign_in'))));
}

/// Renders what the ledger has on a digest, with the page's heading. `file` is the file that has the digest, if the
/// page has it. Throws Refusal.
export async function digestReport(context: Context, digest: string, file?: File): Promise<Child> {
  const {ledger, nameOf} = context;
  const [citations, documents, published, mayAdd] = await Promise.all([
    documentRows(ledger, 'citations', {digest, order: 'log_index'}), documentRows(ledger, 'documents', {digest}),
    documentRows(ledger, 'library', {digest}), mayAddDocuments(ledger)
  ]);
  const report = documents.find(({review}) => review);
  const proven = report && await proveDocument(context, {party: String(report['party']), digest});
  const isAdded = documents.some(({party, withdrawn}) => party === ledger.key?.party && !withdrawn);
  const add = () => openAddition(ledger, digest, file);
  const actions = mayAdd && !isAdded ? h('button', {type: 'button', click: add}, translate('document_add_file')) : null;
  // The library also has the documents that the reader could read only while they were public.
  const inLibrary = ({key}: DocumentRow) => published.find((row) => row['key'] === key) ?? {} as Row<'library'>;
  const item = (row: DocumentRow) =>
      h('li', {},
        documentLink(
            inLibrary(row)['removed'] ? inLibrary(row) : row,
            titleOf(context, {...ownCitation(citations, row['party']), ...row})),
        h('small', {}, translate('document_added_by_party', {who: nameOf(String(row['party']))})),
        removalNote(inLibrary(row)));
  const items = [...documents, ...published.filter(({key}) => !documents.some((row) => row['key'] === key))].map(item);
  const lead = [file ? [h('b', {}, h('bdi', {}, file.name)), h('br')] : null, h('code', {dir: 'ltr'}, digest)];
  return [
    pageHead(translate('check_file'), {lead, actions}), verdict(context, citations.length > 0, items.length > 0),
    proven && reportCard(context, proven.record),
    citations.length > 0 ? card(translate('citations_title'), citationTable(context, citations)) : null,
    items.length > 0 ? card(translate('check_file_documents'), h('ul', {class: 'list'}, items)) : null,
    h('p', {class: 'soft'}, translate('check_file_private'))
  ];
}

/// Checks a file, and shows the result as a step, so that the page below keeps the user's input. `loadContext` is
/// called only for a file that can be checked.
export async function checkFile(file: File, loadContext: () => Promise<Context>): Promise<void> {
  const earlier = document.querySelector('.file-check');
  if (earlier) closeStep(earlier);
  const place = openStep();
  place.classList.add('file-check');
  const head = () => pageHead(translate('check_file'), {lead: h('bdi', {}, file.name)});
  replace(place, head(), h('p', {role: 'status'}, translate('file_reading')));
  try {
    const {digest} = await inspectFile(file);
    replace(place, await digestReport(await loadContext(), digest, file));
  } catch (error) {
    replace(place, head(), h('div', {role: 'alert'}, alertBox('blocked', messageOf(error))));
  }
  place.querySelector('h1')?.focus();
}
