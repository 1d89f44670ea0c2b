// Turns duties and private records into the rows of the work queue, with the names of countries and companies.
import {CompanyNames} from '../api/company_names';
import {Application, Invitation} from '../api/office';
import {Assessment, Concern, concernText} from '../concerns/concern';
import {Assessments} from '../concerns/load';
import {isCertificateId} from '../formats/codes';
import {applicationWeight} from '../records/applications';
import {originNames, originsIn, territoryName} from '../records/origins';
import {Draft} from '../signing/drafts';
import {actionLabel, capitalized, dutyHeading, periodName, TextKey, translate} from '../words/words';

import {Duty, ListName} from './duties';
import {Discrepancy, Work} from './work';

export type Receipt = 'waiting'|'confirmed'|'discrepancy'|'unchecked';

/// One row of the work queue. All texts are in the user's language.
export interface Task {
  id: string;  ///< unique within its list
  subject: string;
  address?: string;  ///< the page on which the user does the task
  duty?: string;     ///< the `duty_id` in the view `today`
  what?: string;
  country?: string;  ///< the other party
  company?: string;
  centicarats?: number|undefined;
  parcels?: number|undefined;
  seals?: string;
  receipt?: Receipt;
  assessment?: Assessment;  ///< absent if the task is not about a certificate
  details?: string[];
  date?: string;  ///< when the goods arrived, or else when the task arose
  due?: string;
  draft?: Draft;
}

export interface Names {
  countries: Map<string, string>;
  companies: CompanyNames;
  assessments: Assessments;
}

const textOf = (value: unknown) => String(value ?? '');
const numberOf = (value: unknown) => value === undefined ? undefined : Number(value);
const countryOf = (code: unknown, {countries}: Names) =>
    /^[A-Z]{2}$/.test(textOf(code)) ? territoryName(textOf(code), countries) : textOf(code);

/// The explanation of each duty whose name does not tell the user what to do.
const advice: Partial<Record<string, TextKey>> = {
  confirmation_to_request: 'advice_confirmation_to_request',
  contest_to_answer: 'advice_contest_to_answer',
  correction_lapsed: 'advice_correction_failed',
  correction_needs_motion: 'advice_correction_needs_motion',
  correction_refused: 'advice_correction_failed',
  correction_to_sign: 'advice_correction_to_sign',
  duplicate_reported: 'advice_duplicate_reported',
  exports_to_prove: 'advice_to_prove',
  imports_to_prove: 'advice_to_prove',
  incident_to_answer: 'advice_incident_to_answer',
  incident_to_close: 'advice_incident_to_close',
  key_assigned: 'advice_key_assigned',
  origin_to_add: 'advice_origin_to_add',
  presented_twice: 'advice_presented_twice',
  recovery_key_change: 'advice_recovery_key_change',
  report_to_restate: 'advice_report_to_restate',
  rest_to_come: 'advice_rest_to_come',
  revision_to_print: 'advice_revision_to_print',
  shipment_corrected: 'advice_shipment_corrected',
  stock_to_compare: 'advice_stock_to_compare',
  stock_to_settle: 'advice_stock_to_settle',
  to_attest: 'advice_to_attest',
  to_correct: 'advice_to_correct',
  to_expire: 'advice_to_expire',
  value_does_not_open: 'advice_value_does_not_open',
  viewing_key_to_register: 'advice_viewing_key_to_register',
  viewing_key_to_renew: 'advice_viewing_key_to_renew',
  withdrawal: 'advice_withdrawal',
  write_quota: 'advice_write_quota',
};
/// The duties whose remarks quote a party. Remarks in English are not shown.
const quotingDuties = [
  'contest_to_answer', 'correction_refused', 'motion_about_you', 'decision_about_you', 'withdrawal', 'stock_to_compare',
  'stock_to_settle'
];

/// Returns the heading and the advice that all duties of a kind share. The advice may be empty.
export function textsOfKind(kind: string): [string, string] {
  const explanation = advice[kind];
  return [capitalized(dutyHeading(kind)), explanation ? translate(explanation) : ''];
}

/// Returns what a duty is about: a country, a period, a key's holder, or the id of a record or certificate.
function subjectOf(duty: Duty, names: Names): string {
  const [about, event, record] = [textOf(duty['about']), textOf(duty['event']), textOf(duty['record'])];
  if (['chair.handover', 'key.viewing', 'participant.merge'].includes(event)) return countryOf(about, names);
  // The key of a total or a report ends with its quarter, as in BW-export-2007Q2.
  if (['encrypted-total', 'statistics-report'].includes(record)) return periodName(about.split('-').pop() ?? '');
  if (duty['duty_id'] === 'office_key_to_approve') return textOf(duty['remarks']);
  if (event === 'key.approve' || event === 'key.register') return names.companies.ofTrader(duty['remarks']) || about;
  return record || isCertificateId(about) ? about : periodName(about);
}

/// The concerns that come from the importing trader's signed report.
const reportCodes = ['seals', 'importer_parcels', 'importer_declared', 'importer_confirmed'];
const isFromReport = ({code, source}: Concern) => !source && reportCodes.includes(code);

function receiptOf(duty: Duty, {discrepancies}: Work, {concerns, failed}: Assessment): Receipt|undefined {
  if (discrepancies.some(({number}) => number === duty['about']) || concerns.some(isFromReport)) return 'discrepancy';
  if (!duty['acknowledgement_at']) return duty['importer_trader'] ? 'waiting' : undefined;
  return failed ? 'unchecked' : 'confirmed';
}

function remarksOf({duty_id: id, remarks}: Duty, names: Names): string {
  if (id === 'origin_to_add')
    return originNames(originsIn({origins: textOf(remarks)}), (code) => countryOf(code, names)).join(', ');
  return quotingDuties.includes(textOf(id)) ? textOf(remarks) : '';
}

function dutyTask(duty: Duty, work: Work, names: Names): Task {
  const name = textOf(duty['duty_id']);
  const [what, explanation] = textsOfKind(name);
  const about = textOf(duty['about']);
  const assessment = names.assessments(about);
  const task: Task = {
    // A shipment keeps its id when it arrives, so that it stays selected.
    id: about,
    ...isCertificateId(about) ? {assessment} : {},
    subject: subjectOf(duty, names),
    address: textOf(duty['page']),
    duty: name,
    what,
    country: countryOf(duty['partner'], names),
    details: [remarksOf(duty, names), explanation].filter(Boolean),
    due: textOf(duty['due'])
  };
  if (!duty['state']) return task;
  const isImport = duty['exporter'] === duty['partner'];
  const receipt = isImport && receiptOf(duty, work, assessment);
  return {
    ...task,
    ...receipt ? {receipt} : {},
    company: names.companies.ofTraderOn(duty['about'], duty[isImport ? 'importer_trader' : 'exporter_trader']),
    centicarats: numberOf(duty['weight_centicarats']),
    parcels: numberOf(duty['parcels']),
    seals: textOf(duty['seals']),
    date: textOf(isImport ? duty['arrived'] : duty['issue_date'] ?? duty['issued'])
  };
}

export function discrepancyTask(
    {number, certificate, duties, remarks}: Discrepancy, party: string, names: Names): Task {
  const dispute = duties.find(({duty_id: id}) => id === 'dispute');
  const hasFindings = duties.some(({duty_id: id}) => id === 'discrepancy');
  const times = [
    hasFindings ? certificate?.['acknowledgement_at'] : '', dispute ? certificate?.['dispute_at'] : '',
    ...remarks.map(({at}) => at)
  ];
  const assessment = names.assessments(number);
  const isExport = certificate?.['exporter'] === party;
  return {
    id: number,
    subject: number,
    assessment,
    address: `/certificate/${number}`,
    country: countryOf(certificate?.[isExport ? 'importer' : 'exporter'] ?? duties[0]?.['partner'], names),
    company: names.companies.ofTraderOn(number, remarks[0]?.trader ?? certificate?.['importer_trader']),
    centicarats: numberOf(certificate?.['weight_centicarats']),
    details: [
      ...assessment.concerns.filter(isFromReport).map((concern) => concernText(concern, names.countries)),
      ...dispute ? [translate('queue_dispute', {text: textOf(dispute['remarks'])})] : [],
      ...remarks.map(({text}) => translate('queue_remark', {text}))
    ],
    date: times.map(textOf).sort().pop() ?? ''
  };
}

function applicationTask(application: Application, names: Names): Task {
  const {id, trader, event, consignee, submitted} = application;
  return {
    id: String(id),
    subject: translate('application_title', {id}),
    address: `/application/${id}`,
    country: countryOf(event['importer'], names),
    company: names.companies.ofTrader(trader),
    centicarats: applicationWeight(application),
    details: [consignee?.name].filter(Boolean),
    date: submitted
  };
}

function enrolmentTask({id, trader, name, state, replaces, created}: Invitation): Task {
  const kind = replaces ? 'queue_replacement_key' : 'queue_new_key';
  return {
    id: String(id),
    subject: name || trader,
    address: `/traders/${encodeURIComponent(trader)}`,
    what: translate(state === 'needs_second_approval' ? 'queue_second_approval' : kind),
    date: created
  };
}

function draftTask(draft: Draft): Task {
  const action = textOf(draft.event['action']);
  return {
    id: String(draft.id),
    subject: textOf(draft.event['number']),
    what: actionLabel(action),
    details: [draft.by],
    date: draft.at,
    draft
  };
}

/// Returns the ids of the certificates whose concerns the rows of `list`, and the alerts above every list, need.
export function certificatesIn(work: Work, list: ListName): string[] {
  const duties = work[list].flatMap((row) => 'duty_id' in row ? [textOf(row['about'])] : []);
  return [...duties.filter(isCertificateId), ...work.discrepancies.map(({number}) => number)];
}

/// Returns the rows of one list.
export function tasksOf(work: Work, list: ListName, party: string, names: Names): Task[] {
  switch (list) {
    case 'applications':
      return work.applications.map((one) => applicationTask(one, names));
    case 'discrepancies':
      return work.discrepancies.map((one) => discrepancyTask(one, party, names));
    case 'enrolments':
      return work.enrolments.map(enrolmentTask);
    case 'drafts':
      return work.drafts.map(draftTask);
    default:
      return work[list].map((duty) => dutyTask(duty, work, names));
  }
}
