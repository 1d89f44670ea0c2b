// Renders a chain of custody as a paged table, and as a CSV file. Both have one row for the certificate and one for
// each link.
import {csvText} from '../formats/csv';
import {Link, Step} from '../proof/chain';
import {h, replace} from '../ui/dom';
import {icon} from '../ui/icons';
import {saveFile} from '../ui/save_file';
import {Column, dataTable} from '../ui/table';
import {amount, capitalized, count, translate, translateName} from '../words/words';

import {ChainOptions, detailTexts, markLine, marksOf, stepLink, stepName} from './step_texts';
import {IndexedChain} from './steps';

const rowsPerPage = 50;

/// A step, and the link that leads from it towards the subject. The subject's own row has no link.
interface ChainRow {
  far: Step;
  near?: Step;
  link?: Link;
}

function rowsOf({subject, connections}: IndexedChain): ChainRow[] {
  return [{far: subject}, ...connections];
}

function placeInChain({far, near, link}: ChainRow): string {
  if (!near) return translate('chain_subject');
  const record = stepName(near);
  if (far.side === 'reexport') return translate('chain_reexport_of', {record});
  const isReplacement = far.kind === 'certificate' && link?.drawnCenticarats === undefined;
  return translate(isReplacement ? 'chain_replaces' : 'chain_source_of', {record});
}

function columnsOf(indexed: IndexedChain, options: ChainOptions): Column<ChainRow>[] {
  const record = ({far}: ChainRow) =>
      [stepLink(far, options), far.state ? h('small', {}, capitalized(translateName(far.state))) : null];
  const details = ({far}: ChainRow) => {
    const [first, ...others] = detailTexts(far, options.names);
    return [first, h('small', {}, others.join(' · '))];
  };
  const drawn = ({link}: ChainRow) => link?.drawnCenticarats === undefined ? null : amount(link.drawnCenticarats);
  return [
    {label: translate('chain_record'), cell: record, isUnlabelled: true},
    {label: translate('chain_connection'), cell: placeInChain},
    {label: translate('chain_details'), cell: details},
    {label: translate('chain_evidence'), cell: ({far, link}) => marksOf(far, indexed, link).map(markLine)},
    {label: translate('chain_drawn'), cell: drawn, isNumber: true},
    {label: translate('chain_share'), cell: ({far, link}) => amount((link ?? far).shareCenticarats), isNumber: true},
  ];
}

const csvCarats = (centicarats: number|undefined) => centicarats === undefined ? '' : (centicarats / 100).toFixed(2);
const csvFlag = (flag: boolean|undefined) => flag ? '1' : '0';

/// The columns of the CSV file. Their names and codes are those of the node's tables, and are never translated.
const csvColumns: Record<string, (row: ChainRow) => string | undefined> = {
  side: ({far}) => far.side,
  kind: ({far}) => far.kind,
  record: ({far}) => far.name,
  linked_kind: ({near}) => near?.kind,
  linked_record: ({near}) => near?.name,
  drawn_carats: ({link}) => csvCarats(link?.drawnCenticarats),
  share_carats: ({far, link}) => csvCarats((link ?? far).shareCenticarats),
  record_share_carats: ({far}) => csvCarats(far.shareCenticarats),
  weight_carats: ({far}) => csvCarats(far.weightCenticarats),
  unlisted_carats: ({far}) => csvCarats(far.unlistedCenticarats),
  origins: ({far}) => far.origins?.join('; '),
  vouched_by: ({far}) => far.vouchedBy,
  receipt_vouched_by: ({far}) => far.receiptVouchedBy,
  state: ({far}) => far.state,
  exporter: ({far}) => far.exporter,
  importer: ({far}) => far.importer,
  issue_date: ({far}) => far.issueDate,
  printed_number: ({far}) => far.printedNumber,
  contested: ({far}) => csvFlag(far.isContested),
  presented_twice: ({far}) => csvFlag(far.isPresentedTwice),
  participant: ({far}) => far.participant,
  zone: ({far}) => far.zone,
  licence: ({far}) => far.licence,
  licence_kind: ({far}) => far.licenceKind,
  holder: ({far}) => far.holder,
  mined: ({far}) => far.minedDate,
  licence_revoked: ({far}) => csvFlag(far.isLicenceRevoked),
  buyer_signed: ({far}) => csvFlag(far.isSignedByBuyer),
  allocated: ({link}) => csvFlag(link?.isAllocated),
  sources_allocated: ({far}) => csvFlag(far.hasAllocatedSources),
  reexported_carats: ({far}) => csvCarats(far.balance?.reexportedCenticarats),
  written_off_carats: ({far}) => csvCarats(far.balance?.writtenOffCenticarats),
  left_carats: ({far}) => csvCarats(far.balance?.leftCenticarats),
  added: ({far}) => far.addition?.date,
  motion: ({far}) => far.addition?.motion,
  cause: ({far}) => far.addition?.cause,
  ban_exception: ({far}) => far.banException,
};

/// Renders the button that saves all rows as a CSV file.
export function csvButton(indexed: IndexedChain, {reportDownload}: ChainOptions): HTMLElement {
  const save = async () => {
    const name = `${indexed.subject.name}-custody.csv`;
    await reportDownload?.(name);
    const cells = (row: ChainRow) => Object.values(csvColumns).map((cell) => csvText(cell(row) ?? ''));
    const lines = [Object.keys(csvColumns), ...rowsOf(indexed).map(cells)].map((line) => `${line.join(',')}\r\n`);
    saveFile(name, lines, 'text/csv');
  };
  return h('button', {type: 'button', class: 'link', click: save}, icon('download'), translate('chain_csv'));
}

/// Renders a table. With more than `rowsPerPage` rows, it has buttons that turn its pages.
export function pagedTable<Row>(columns: Column<Row>[], rows: Row[]): HTMLElement[] {
  const [place, range] = [h('div'), h('p', {role: 'status'})];
  let first = 0;
  const show = (wanted: number) => {
    if (wanted < 0 || wanted >= rows.length) return;
    first = wanted;
    const last = Math.min(first + rowsPerPage, rows.length);
    replace(place, dataTable(columns, rows.slice(first, last)));
    replace(range, translate('chain_rows', {first: count(first + 1), last: count(last), count: count(rows.length)}));
    // A button with the attribute `disabled` would lose the keyboard's focus.
    previous.setAttribute('aria-disabled', String(first === 0));
    next.setAttribute('aria-disabled', String(last === rows.length));
  };
  const previous = h('button', {type: 'button', click: () => show(first - rowsPerPage)}, translate('chain_previous'));
  const next = h('button', {type: 'button', click: () => show(first + rowsPerPage)}, translate('chain_next'));
  show(0);
  const pager = h('div', {class: 'pad row pager'}, range, h('div', {class: 'row end noprint'}, previous, next));
  return rows.length > rowsPerPage ? [pager, place] : [place];
}

export function chainTable(indexed: IndexedChain, options: ChainOptions): HTMLElement {
  return h('div', {class: 'chain-table'}, pagedTable(columnsOf(indexed, options), rowsOf(indexed)));
}
