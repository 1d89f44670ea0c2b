// Shows the anomalies as translated sentences, most severe first, each with a link to its subject.
import {correctionPage} from '../api/corrections';
import {ColumnName, Ledger, periodsIn, Refusal, Row, Selected, tablePage} from '../api/ledger';
import {isCertificateId} from '../formats/codes';
import {certificateLink} from '../records/certificate_link';
import {Child, h, link, replace} from '../ui/dom';
import {showIncomplete} from '../ui/failures';
import {tag, Tone} from '../ui/status';
import {carats, count, periodName, translate, translateMessage, translateName} from '../words/words';

const levels = ['urgent', 'ask', 'watch'];
const levelTones: Record<string, Tone> = {
  urgent: 'blocked',
  ask: 'attention',
  watch: 'waiting'
};
const linesShown = 60;
/// If not all anomalies fit, each indicator (type of anomaly) gets this many lines before any gets more.
const linesPerIndicator = 5;
const rowsPerQueryMax = 1_000;
/// The anomalies of these indicators have no period, so they appear in every year.
const undatedIndicators = ['A04'];

interface Anomaly {
  row: Row<'anomalies'>;
  indicator: Row<'indicators'>;
}

/// Returns true if the row of the node's overview stands for several anomalies. Its value is their number.
const isGroup = (row: Row<'anomalies'>) => String(row['quantity']).endsWith('_group');

/// Returns the anomaly's value divided by the threshold of its severity level, or 0 if that threshold is 0.
function excess(row: Row<'anomalies'>, indicator: Row<'indicators'>): number {
  const threshold = Number(indicator[row['level'] as keyof typeof indicator]);
  return threshold > 0 && !isGroup(row) ? Math.abs(Number(row['value'])) / threshold : 0;
}

/// The anomaly indicators whose subject is a lot or an office. Each maps to the address of the subject's rows.
const subjectPages: Partial<Record<string, (subject: string) => string>> = {
  A04: (lot) => tablePage('lots', {lot}),
  A16: (office) => tablePage('certificates', {receiving_body: office}),
  A27: (office) => tablePage('certificates', {issuing_body: office}),
};

function subjectLink(row: Row<'anomalies'>, nameOf: (code: string) => string): Child {
  const subject = String(row['subject']);
  if (isCertificateId(subject)) return certificateLink(subject);
  if (/^[A-Z]{2}$/.test(subject)) return link(`/participant/${subject}`, nameOf(subject));
  const [participant = '', partner] = subject.split('/');
  if (partner) {
    const flow = {flow: 'export', participant, partner, year: String(row['period']).slice(0, 4)};
    return link(tablePage('flows', flow), `${nameOf(participant)} → ${nameOf(partner)}`);
  }
  const page = subjectPages[String(row['indicator'])];
  return page ? link(page(subject), subject) : subject;
}

/// The columns of `anomalies` that hold certificate numbers.
const numberColumns: ColumnName<'anomalies'>[] = ['first_number', 'last_number'];
/// The columns of the table `anomalies` that hold single values. The English sentence in the column `detail` contains
/// the same values.
export const figureColumns: typeof numberColumns =
    ['observed', 'baseline', 'sample_size', 'missing_carats', ...numberColumns];

/// For each indicator, the columns that fill {first}, {second} and {third} in its translated sentence.
const placeholderColumns: Partial<Record<string, ColumnName<'anomalies'>[]>> = {
  A01: ['baseline', 'observed'],
  A02: ['baseline', 'observed'],
  A03: ['observed', 'baseline'],
  A05: ['observed', 'baseline'],
  A07: ['sample_size', 'baseline'],
  A08: ['observed', 'baseline'],
  A10: ['first_number', 'last_number'],
  A14: ['observed', 'sample_size'],
  A15: ['sample_size'],
  A16: ['observed', 'baseline'],
  A17: ['observed', 'sample_size', 'missing_carats'],
  A18: ['first_number'],
  A19: ['observed', 'sample_size'],
  A20: ['first_number', 'last_number'],
  A23: ['observed', 'baseline'],
  A24: ['observed', 'baseline'],
  A27: ['observed', 'sample_size'],
  A28: ['baseline', 'observed'],
  A33: ['observed', 'baseline'],
  A34: ['observed', 'baseline'],
  A35: ['first_number', 'last_number'],
  A36: ['first_number', 'baseline', 'observed'],
  A37: ['first_number'],
  A38: ['observed', 'sample_size'],
  A39: ['first_number'],
  A41: ['first_number'],
  A42: ['baseline', 'observed'],
  A43: ['observed', 'baseline'],
  A45: ['first_number'],
  A46: ['first_number'],
  A47: ['first_number'],
};

/// The indicators that measure several quantities, each of which has its own sentence.
const indicatorsByQuantity = ['A26', 'A33', 'A40', 'A47'];

/// For each quantity of A14, the centicarats of which a round weight is a multiple.
const roundingSteps: Partial<Record<string, number>> = {
  round_carat_share_pct: 100,
  round_ten_share_pct: 1_000,
  round_hundred_share_pct: 10_000
};

/// An A03 anomaly is a figure in a participant's report that differs from the ledger. Returns that figure's translated
/// name, such as "exported, carats", or '' if `quantity` belongs to another kind of anomaly.
function reportedFigure(quantity: string): string {
  const names: Partial<Record<string, string[]>> = {
    reported_export_certs_vs_ledger_pct: [translate('exported'), translateName('certificates')],
    reported_export_carats_vs_ledger_pct: [translate('exported'), translate('carats')],
    reported_export_usd_vs_ledger_pct: [translate('exported'), translate('usd')],
    reported_import_certs_vs_ledger_pct: [translate('imported'), translateName('certificates')],
    reported_import_carats_vs_ledger_pct: [translate('imported'), translate('carats')],
    reported_import_usd_vs_ledger_pct: [translate('imported'), translate('usd')],
  };
  return names[quantity]?.join(', ') ?? '';
}

/// Wraps a certificate number in Unicode isolates, so that it reads from left to right in Arabic text too.
const isolated = (text: string) => `\u2066${text}\u2069`;

/// Returns the translated sentence for an anomaly, or the node's English text if no translation fits.
function sentence(row: Row<'anomalies'>, indicator: Row<'indicators'>): string {
  const [name, quantity] = [String(row['indicator']), String(row['quantity'])];
  const columns = placeholderColumns[name] ?? [];
  const [first = '', second = '', third = ''] =
      columns.map((column) => numberColumns.includes(column) ? isolated(String(row[column])) : count(row[column]));
  const step = carats(roundingSteps[quantity]);
  const values = {value: count(row['value']), first, second, third, step, what: reportedFigure(quantity)};
  const plain = `${indicator['name']}: ${row['value'] ?? ''} ${indicator['unit']} ${row['detail'] ?? ''}`;
  // The node omits `detail` and its figures for observers if they would disclose a price. Use a sentence without them.
  if (row['detail'] === undefined) return translateMessage('odd', `${name}_hidden`, plain, values);
  // While a node rebuilds its tables after an upgrade, it serves the previous release's view, which may lack a column.
  if (columns.some((column) => row[column] === undefined)) return plain;
  return translateMessage('odd', indicatorsByQuantity.includes(name) ? quantity : name, plain, values);
}

/// Returns the number of confidential values that a price indicator could not include, as a sentence, or "".
function leftOut({detail}: Row<'anomalies'>): string {
  const omitted = /; confidential values left out: (\d+)$/.exec(String(detail))?.[1];
  return omitted ? ` ${translate('odd_left_out', {count: count(omitted)})}` : '';
}

/// Renders what tells an anomaly from others with the same subject, period and sentence. For these indicators, the
/// column `detail` begins with that origin or id.
function distinction({indicator, detail}: Row<'anomalies'>, nameOf: (code: string) => string): Child {
  const [id] = /^[\w-]+/.exec(String(detail ?? '')) ?? [];
  if (!id) return null;
  if (indicator === 'A18')
    return [' ', translate('odd_origin', {country: /^[A-Z]{2}$/.test(id) ? nameOf(id) : translateName(id)})];
  if (indicator === 'A40') return [' ', link(correctionPage(id), h('bdi', {}, id))];
  return ['A29', 'A30', 'A31'].includes(String(indicator)) ? [' ', link(`/record/need/${id}`, h('bdi', {}, id))] : null;
}

/// Returns the conditions that select the anomalies of a participant and a year.
function conditionsOf(indicator: string, {participant, year}: Selected) {
  return {...undatedIndicators.includes(indicator) ? {} : periodsIn(year), ...participant ? {party: participant} : {}};
}

/// Returns the title and the text of a group, with a link to its single anomalies.
function groupParts(row: Row<'anomalies'>, choice: Selected, nameOf: (code: string) => string): [Child, Child] {
  const [indicator, quantity] = [String(row['indicator']), String(row['quantity'])];
  const [home = '', partner] = String(row['subject'] ?? '').split('/');
  const selected = partner ? {subject: home, period: String(row['period'])} : conditionsOf(indicator, choice);
  const rows = link(tablePage('anomalies', {indicator, ...selected, limit: rowsPerQueryMax}), translate('odd_all'));
  const cases = [translate('odd_cases', {count: count(row['value'])}), ' ', rows];
  if (!partner) return [translateMessage('odd', quantity, quantity), cases];
  const trips = translate('odd_came_back', {value: count(row['observed']), country: nameOf(partner)});
  return [link(`/participant/${home}`, nameOf(home)), [trips, ' ', ...cases]];
}

function line({row, indicator}: Anomaly, choice: Selected, nameOf: (code: string) => string): HTMLElement {
  const level = String(row['level']);
  const [title, text] = isGroup(row) ?
      groupParts(row, choice, nameOf) :
      [subjectLink(row, nameOf), [sentence(row, indicator), leftOut(row), distinction(row, nameOf)]];
  const heading =
      h('div', {class: 'row'}, h('strong', {}, title),
        h('span', {class: 'soft'}, periodName(String(row['period'] ?? ''))),
        h('span', {class: 'end'}, tag(levelTones[level] ?? 'waiting', translateMessage('odd', level, level))));
  return h('li', {}, heading, h('p', {}, text));
}

/// Returns false for the indicators of a node of release 0.5.0, which has neither an overview nor the column `applies`.
export const hasOverview = (indicators: Row<'indicators'>[]) => indicators.some((one) => 'applies' in one);

/// Returns the indicators that can find anything. Those whose anomalies the node groups are in one list.
function queriedTogether(indicators: Row<'indicators'>[]): Row<'indicators'>[][] {
  const applying = indicators.filter((one) => one['applies'] ?? !one['not_here']);
  const keyOf = (one: Row<'indicators'>) => one['group_name'] ?? one['indicator'];
  return [...new Set(applying.map(keyOf))].map((key) => applying.filter((one) => keyOf(one) === key));
}

/// Fetches the overview of some indicators. `more` is true if the list is incomplete or the query timed out.
async function fetchAnomalies(ledger: Ledger, indicators: Row<'indicators'>[], choice: Selected):
    Promise<{rows: Row<'anomalies'>[], more: boolean}> {
  const names = indicators.map((one) => one['indicator']).join();
  const query = {indicator: names, ...conditionsOf(names, choice), limit: rowsPerQueryMax};
  try {
    return await ledger.table('anomalies', {...query, ...hasOverview(indicators) ? {overview: 1} : {}});
  } catch (error) {
    if (!(error instanceof Refusal) || error.reason !== 'OVERLOADED') throw error;
    showIncomplete(error);
    return {rows: [], more: true};
  }
}

/// Returns the anomalies that fit on the page, most severe first.
export function mostSevere(found: Anomaly[]): Anomaly[] {
  const rank = ({row}: Anomaly) => levels.indexOf(String(row['level']));
  const sorted =
      [...found].sort((a, b) => rank(a) - rank(b) || excess(b.row, b.indicator) - excess(a.row, a.indicator));
  const seen = new Map<Row<'indicators'>, number>();
  const preferred = sorted.filter(({indicator}) => {
    const before = seen.get(indicator) ?? 0;
    seen.set(indicator, before + 1);
    return before < linesPerIndicator;
  });
  const chosen = [...new Set([...preferred, ...sorted])].slice(0, linesShown);
  return sorted.filter((anomaly) => chosen.includes(anomaly));
}

/// Renders the anomalies into `place`, and updates the list as results arrive. It queries each indicator or group
/// separately, because on a large ledger one indicator can fill the limit of 1,000 rows.
export async function showAnomalies(
    ledger: Ledger, place: HTMLElement, indicators: Row<'indicators'>[], choice: Selected,
    nameOf: (code: string) => string): Promise<void> {
  const found: Anomaly[] = [];
  const partly: string[] = [];
  const list = h('ul', {class: 'list anomalies'});
  const status = h('p', {class: 'pad soft', role: 'status'}, translate('loading'));
  replace(place, list, status);
  for (const together of queriedTogether(indicators)) {
    const {rows, more} = await fetchAnomalies(ledger, together, choice);
    if (!place.isConnected) return;
    for (const indicator of together) {
      const name = String(indicator['indicator']);
      if (more) partly.push(name);
      found.push(...rows.filter((row) => String(row['indicator']).startsWith(name)).map((row) => ({row, indicator})));
    }
    replace(list, mostSevere(found).map((anomaly) => line(anomaly, choice, nameOf)));
  }
  const left = found.length - list.children.length;
  replace(
      status,
      found.length === 0 && partly.length === 0 ? translate('no_anomalies') :
          left > 0                              ? translate('odd_more', {count: count(left)}) :
                                                  '',
      partly.length > 0 ? ` ${translate('odd_partly', {names: partly.join(', ')})}` : '');
}
