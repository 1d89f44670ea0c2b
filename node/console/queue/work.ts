// Loads the pending work of the signed-in key, and sorts it into the lists of the work queue. Duties come from the
// ledger. Applications, enrolments, remarks and drafts are private records of the participant's own node.
import {forEachConcurrently} from '../api/batches';
import {WorkView} from '../api/bounded_queries';
import {Ledger, Refusal, Row, unlessRefused} from '../api/ledger';
import {Application, applications, Invitation, invitations, isOwnOfficer, Remark, remarks} from '../api/office';
import {isCertificateId} from '../formats/codes';
import {Draft, sharedDrafts} from '../signing/drafts';

export const listNames =
    ['arrivals', 'to_ship', 'applications', 'discrepancies', 'overdue', 'enrolments', 'drafts', 'other'] as const;
export type ListName = typeof listNames[number];

/// Rows of the view `work_queue`: duties, with the columns of the certificates that they are about.
export interface Duties {
  rows: Row[];
  office?: string;  ///< the office whose duties these are; absent if they are those of the whole participant
}

interface OfficeRecords {
  applications: Application[];
  enrolments: Invitation[];
  remarks: Remark[];
  drafts: Draft[];
  incomplete: Set<ListName>;  ///< the lists for which the node did not return its records
}

/// Everything that traders have reported about one certificate.
export interface Discrepancy {
  number: string;
  certificate: Row|undefined;  ///< its row of `certificates`; absent beyond `lookupsMax`
  duties: Row[];
  remarks: Remark[];
}

export interface Work extends Omit<OfficeRecords, 'remarks'> {
  duties: Duties;
  arrivals: Row[];
  to_ship: Row[];
  discrepancies: Discrepancy[];
  overdue: Row[];
  other: Row[];
}

/// The duties that have a list of their own.
const listOfDuty: Partial<Record<string, ListName>> = {
  to_arrive: 'arrivals',
  to_confirm: 'arrivals',
  held: 'arrivals',
  to_ship: 'to_ship',
  discrepancy: 'discrepancies',
  dispute: 'discrepancies',
};

/// At most this many certificates with a discrepancy are requested. The others are listed without their details.
const lookupsMax = 100;

/// The local console may relay to a node of release 0.4.0, whose duties have no id and no page. Such a duty links to
/// its record or certificate, or else to the form of its event.
function withIdAndPage(row: Row): Row {
  if (row['duty_id']) return row;
  const {duty, record, about, event} = row;
  const folder = record ? `record/${record}` : isCertificateId(String(about)) ? 'certificate' : `events/${event}`;
  return {...row, duty_id: String(duty).replace(/ /g, '_'), page: `/${folder}/${about}`};
}

/// Loads the duties of the signed-in key, earliest due first. An office gets only its own, unless `isWholeParticipant`.
export async function loadDuties(ledger: Ledger, isWholeParticipant = false): Promise<Duties> {
  const {party = '', kind, holder = ''} = ledger.key ?? {};
  const load = (view: WorkView, office?: string) =>
      ledger.query(view, {participant: party, ...office ? {office} : {}, order: 'due'})
          .then((rows) => rows.map(withIdAndPage))
          .then((rows): Duties => office ? {rows, office} : {rows});
  const office = kind === 'body' && !isWholeParticipant ? holder : undefined;
  return load('work_queue', office).catch((error: unknown) => {
    // An applicant for membership may read only `today`, and no offices. A new office may not be in the tables yet.
    if (error instanceof Refusal && (error.reason === 'NOT_A_PARTICIPANT' || error.field === 'office'))
      return load('today');
    throw error;
  });
}

/// Loads the private records that wait for `office`, or for any office. The ledger's duties must stay usable without
/// them, so a failed request only marks its list as incomplete.
async function loadOfficeRecords(ledger: Ledger, office: string|undefined): Promise<OfficeRecords> {
  const incomplete = new Set<ListName>();
  const orIncomplete = <T>(list: ListName, request: Promise<T[]>) => request.catch((): T[] => {
    incomplete.add(list);
    return [];
  });
  if (!isOwnOfficer(ledger)) return {applications: [], enrolments: [], remarks: [], drafts: [], incomplete};
  const [applied, invited, remarked, drafts] = await Promise.all([
    office && !ledger.key?.exporting ? [] : orIncomplete('applications', applications(ledger, {state: 'submitted'})),
    orIncomplete('enrolments', invitations(ledger)), orIncomplete('discrepancies', remarks(ledger)),
    orIncomplete('drafts', unlessRefused(sharedDrafts(ledger), []))
  ]);
  // Any office can give a second approval, or approve a trader that the root key invited.
  const isWaiting = ({state, office: inviter, participant}: Invitation) => state === 'needs_second_approval' ||
      (state === 'submitted' && (!office || inviter === office || inviter === participant));
  return {applications: applied, enrolments: invited.filter(isWaiting), remarks: remarked, drafts, incomplete};
}

/// Returns true if a trader's remarks on a certificate are the work of the office that `duties` belong to.
function concernsOffice({number, certificate}: Discrepancy, party: string, {rows, office}: Duties): boolean {
  if (!office || !certificate || rows.some(({about}) => about === number)) return true;
  if (certificate['exporter'] === party) return certificate['issuing_body'] === office;
  // Goods that await their receipt are a duty of some office, and here it is another one.
  if (['shipped', 'arrived', 'held'].includes(String(certificate['state']))) return false;
  return (certificate['receiving_body'] ?? office) === office;
}

async function discrepanciesOf(ledger: Ledger, duties: Duties, remarked: Remark[]): Promise<Discrepancy[]> {
  const reported = duties.rows.filter(({duty_id: id}) => listOfDuty[String(id)] === 'discrepancies');
  const numbers = [...new Set([...reported.map(({about}) => String(about)), ...remarked.map(({number}) => number)])];
  const certificates = new Map<string, Row|undefined>();
  await forEachConcurrently(numbers.slice(0, lookupsMax), async (number) => {
    certificates.set(number, (await ledger.query('certificates', {number}))[0]);
  });
  const discrepancyOf = (number: string): Discrepancy => ({
    number,
    certificate: certificates.get(number),
    duties: reported.filter(({about}) => about === number),
    remarks: remarked.filter((remark) => remark.number === number)
  });
  return numbers.map(discrepancyOf).filter((one) => concernsOffice(one, ledger.key?.party ?? '', duties));
}

/// The work that was last loaded through each page's connection to the node.
const loaded = new WeakMap<Ledger, Work>();

/// Loads the private records, and sorts them and `duties` into lists.
export async function loadWork(ledger: Ledger, duties: Duties): Promise<Work> {
  const {remarks: remarked, ...records} = await loadOfficeRecords(ledger, duties.office);
  const listed = (name: ListName) =>
      duties.rows.filter(({duty_id: id}) => (listOfDuty[String(id)] ?? 'other') === name);
  const isEnrolment = ({duty_id: id, about}: Row) =>
      id === 'key_to_approve' && records.enrolments.some(({public_key: key}) => key === about);
  const work = {
    ...records,
    duties,
    arrivals: listed('arrivals'),
    to_ship: listed('to_ship'),
    discrepancies: await discrepanciesOf(ledger, duties, remarked),
    overdue: duties.rows.filter((row) => Number(row['days_late'] ?? 0) > 0),
    other: listed('other').filter((row) => !isEnrolment(row))
  };
  loaded.set(ledger, work);
  return work;
}

/// Returns the number of tasks for the navigation, or undefined if a list is incomplete. Overdue tasks count once, in
/// their own lists. On the work queue, this needs no request.
export async function pendingCount(ledger: Ledger): Promise<number|undefined> {
  const shown = location.pathname === '/today' ? loaded.get(ledger) : undefined;
  const work = shown ?? await loadWork(ledger, await loadDuties(ledger));
  if (work.incomplete.size > 0) return undefined;
  return listNames.reduce((all, name) => all + (name === 'overdue' ? 0 : work[name].length), 0);
}
