// The library: the published documents by participant and year, and for a signed-in party its own documents and all
// that it may read. /library/DIGEST shows what the ledger has on one digest.
import {Cell, Row, Selected} from '../api/ledger';
import {fileButton} from '../documents/file_picker';
import {documentAddress, DocumentRow, documentRows, formatAndSize, mayAddDocuments} from '../documents/records';
import {isDigest} from '../frame/search';
import {choiceInAddress, numberInAddress, refuseOtherParameters, textInAddress} from '../ui/address';
import {Child, h, link, replace} from '../ui/dom';
import {showLoaded} from '../ui/failures';
import {field} from '../ui/fields';
import {icon} from '../ui/icons';
import {backLink, card, emptyState, pageHead, tabs} from '../ui/layout';
import {tag} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {actionLabel, count, day, language, optionalText, TextKey, translate} from '../words/words';

import {Context, ownCitation, removalNote, titleOf} from './context';
import {openAddition} from './document_forms';
import {checkFile, digestReport} from './file_check';

/// The list of published documents draws at most this many of the newest. The filters lead to the others.
const publishedRowsMax = 300;
/// Each row of the other lists needs a request for its title.
const rowsPerPage = 20;

const parameter = (name: string) => new URLSearchParams(location.search).get(name) ?? '';

function commonColumns(context: Context): Column<DocumentRow>[] {
  // The digest tells apart documents with the same title.
  const name = (row: DocumentRow) =>
      [link(documentAddress(row), h('bdi', {}, titleOf(context, row))),
       h('small', {}, formatAndSize(row), ' · ', h('code', {dir: 'ltr'}, String(row['digest']).slice(0, 8))),
       removalNote(row)];
  return [
    {label: translate('kind_document'), isUnlabelled: true, cell: name},
    {label: translate('document_added_by'), cell: ({party}) => context.nameOf(String(party))},
    {label: translate('document_added'), cell: ({added}) => h('span', {class: 'whole'}, day(added))},
  ];
}

function byName({nameOf}: Context, one: Cell, other: Cell): number {
  return nameOf(String(one)).localeCompare(nameOf(String(other)), language);
}

/// Renders a card for each participant that has documents in `selection`.
async function participantCards(context: Context, selection: Selected): Promise<Child> {
  const {ledger} = context;
  const {rows, more} = await ledger.table('library', {...selection, order: '-added', limit: publishedRowsMax});
  const further = more ? Number((await ledger.sums('library', selection))['rows']) - rows.length : 0;
  rows.sort(
      (one, other) =>
          byName(context, one['participant'], other['participant']) || Number(other['year']) - Number(one['year']));
  const columns = commonColumns(context);
  columns.splice(1, 0, {label: translate('record_year'), cell: ({year}) => year});
  const cardOf = (code: Cell) =>
      card(context.nameOf(String(code)), dataTable(columns, rows.filter(({participant}) => participant === code)));
  return [
    [...new Set(rows.map(({participant}) => participant))].map(cardOf),
    rows.length === 0 ? h('div', {class: 'card'}, emptyState(translate('table_no_match'))) : null,
    more ? h('p', {}, translate('library_more', {count: count(further)})) : null
  ];
}

async function publishedList(context: Context): Promise<Child> {
  const {ledger, nameOf} = context;
  const valuesOf = async (name: keyof Selected) =>
      (await ledger.query('library', {sums: name})).map((row) => String(row[name]));
  const [participants, years] = await Promise.all([valuesOf('participant'), valuesOf('year')]);
  if (participants.length === 0) return h('div', {class: 'card'}, emptyState(translate('library_empty')));
  const select = (name: string, values: string[], label: (value: string) => string) =>
      h('select', {name, change: () => draw()}, h('option', {value: ''}, translate('library_all')),
        [...new Set([...values, parameter(name)])].filter(Boolean).map(
            (value) => h('option', {value, selected: value === parameter(name)}, label(value))));
  const participant = select('participant', participants.sort((one, other) => byName(context, one, other)), nameOf);
  const year = select('year', years.sort().reverse(), String);
  const place = h('div', {class: 'stack published'});
  const chosen = () =>
      Object.fromEntries([participant, year].filter(({value}) => value).map(({name, value}) => [name, value]));
  const showCards = () => showLoaded(place, () => participantCards(context, chosen()));
  const draw = () => {
    history.replaceState(null, '', `/library?${new URLSearchParams(chosen())}`.replace(/\?$/, ''));
    void showCards();
  };
  await showCards();
  return [
    h('div', {class: 'row selection noprint'}, field(translate('record_participant'), participant),
      field(translate('record_year'), year)),
    place
  ];
}

/// Renders one page of the party's own documents, or of all that it may read, newest first.
async function partyList(context: Context, list: 'own'|'readable'): Promise<Child> {
  const {ledger} = context;
  const skip = numberInAddress('skip') ?? 0;
  const own = list === 'own' ? {party: ledger.key?.party ?? ''} : {};
  const {rows, more} = await ledger.table('documents', {...own, order: '-added', limit: rowsPerPage, offset: skip});
  if (rows.length === 0) return h('div', {class: 'card'}, emptyState(translate('library_none')));
  const titled = await Promise.all(rows.map(async (row) => {
    const query = {digest: String(row['digest']), party: String(row['party']), order: '-log_index', limit: 1} as const;
    return {...ownCitation(await documentRows(ledger, 'citations', query), row['party']), ...row};
  }));
  const audience: Column<Row<'documents'>> = {
    label: translate('field_audience'),
    cell: (row) => row['withdrawn'] ? tag('attention', translate('document_withdrawn')) :
                                      optionalText(`audience_${row['audience']}`)
  };
  const turn = (text: TextKey, first: number) => link(`/library?list=${list}&skip=${first}`, translate(text));
  const paging = [
    skip > 0 ? turn('table_earlier', Math.max(0, skip - rowsPerPage)) : null,
    more ? turn('table_more', skip + rowsPerPage) : null
  ];
  return h(
      'section', {class: 'card'}, dataTable([...commonColumns(context), audience], titled),
      skip > 0 || more ? h('footer', {class: 'row noprint'}, paging) : null);
}

function checkCard(context: Context): HTMLElement {
  const chooser =
      fileButton('checked-file', translate('file_choose'), (file) => void checkFile(file, async () => context));
  return h(
      'section', {class: 'card pad row check-file noprint'},
      h('div', {class: 'grow'}, h('h2', {}, translate('check_file')),
        h('p', {class: 'soft'}, translate('check_file_text'))),
      h('div', {class: 'acts row'}, chooser));
}

export const lists = ['published', 'own', 'readable'] as const;

/// Shows the library, or the report on the digest `subject`. The parameter `add` in the address opens the form that
/// adds a document.
export async function showLibraryPage(context: Context, page: HTMLElement, subject: string): Promise<void> {
  const {ledger} = context;
  const title = translate('nav_library');
  if (!ledger.hasDocuments)
    return replace(page, pageHead(title), h('div', {class: 'card'}, emptyState(translate('library_unsupported'))));
  const digest = isDigest(subject) ? subject.toLowerCase() : undefined;
  if (subject && !digest) return replace(page, pageHead(title), emptyState(translate('address_damaged')));
  const mayAdd = await mayAddDocuments(ledger);
  if (digest) {
    replace(page, backLink('/library', title), await digestReport(context, digest));
  } else {
    const isParty = ledger.key !== undefined && ledger.key.kind !== 'trader';
    const list = choiceInAddress('list', isParty ? lists : ['published'] as const) ?? 'published';
    refuseOtherParameters(['list', 'add', ...list === 'published' ? ['participant', 'year'] : ['skip']]);
    textInAddress('year', /^\d{4}$/, 'address_year');
    const tab = (one: typeof lists[number]) =>
        ({address: `/library?list=${one}`, text: translate(`library_${one}`), isCurrent: one === list});
    const add =
        h('button', {type: 'button', class: 'primary', 'data-event': 'document.add', click: () => openAddition(ledger)},
          icon('plus'), actionLabel('document.add'));
    replace(
        page, pageHead(title, {lead: translate('library_lead'), actions: mayAdd ? add : null}), checkCard(context),
        isParty ? h('div', {class: 'page-tabs noprint'}, tabs(translate('page_sections'), lists.map(tab))) : null,
        await (list === 'published' ? publishedList(context) : partyList(context, list)));
  }
  if (!mayAdd || !page.isConnected || !new URLSearchParams(location.search).has('add')) return;
  history.replaceState(null, '', location.pathname);
  openAddition(ledger, digest);
}
