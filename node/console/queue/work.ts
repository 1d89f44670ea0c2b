// Loads the pending work of the signed-in key, and sorts it into the lists of the work queue. Duties come from the
// ledger. Applications, enrolments, remarks and drafts are private records of the participant's own node.
import {forEachConcurrently} from '../api/batches';
import {Ledger, Row, unlessRefused} from '../api/ledger';
import {Application, applications, Invitation, invitations, isOwnOfficer, Remark, remarks} from '../api/office';
import {isInPhase} from '../records/facts';
import {Draft, sharedDrafts} from '../signing/drafts';

import {Duties, Duty, hasDutyAbout, isInList, ListName, listNames, loadDuties, unloadedCount} from './duties';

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
  certificate: Row<'certificates'>|undefined;  ///< its row of `certificates`; absent beyond `lookupsMax`
  duties: Duty[];
  remarks: Remark[];
}

/// The lists with one row for each duty.
const dutyLists = ['arrivals', 'to_ship', 'overdue', 'other'] as const;
type DutyList = typeof dutyLists[number];

/// In a long queue, the lists lack most duties until withDuties() adds them.
export interface Work extends Omit<OfficeRecords, 'remarks'>, Record<DutyList, Duty[]> {
  duties: Duties;
  discrepancies: Discrepancy[];
}

/// At most this many certificates with a discrepancy are requested. The others are listed without their details.
const lookupsMax = 100;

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

/// Returns true if a trader's remarks on a certificate are the work of `office`, although it has no duty about it.
function concernsOffice({certificate}: Discrepancy, party: string, office: string|undefined): boolean {
  if (!office || !certificate) return true;
  if (certificate['exporter'] === party) return certificate['issuing_body'] === office;
  // Goods that await their receipt are a duty of some office, and here it is another one.
  if (isInPhase(certificate['state'], 'underWay')) return false;
  return (certificate['receiving_body'] ?? office) === office;
}

async function discrepanciesOf(ledger: Ledger, duties: Duties, remarked: Remark[]): Promise<Discrepancy[]> {
  const reported = duties.rows.filter((row) => isInList('discrepancies', row));
  const numbers = [...new Set([...reported.map(({about}) => String(about)), ...remarked.map(({number}) => number)])];
  const certificates = new Map<string, Row<'certificates'>|undefined>();
  await forEachConcurrently(numbers.slice(0, lookupsMax), async (number) => {
    certificates.set(number, (await ledger.query('certificates', {number}))[0]);
  });
  const discrepancyOf = (number: string): Discrepancy => ({
    number,
    certificate: certificates.get(number),
    duties: reported.filter(({about}) => about === number),
    remarks: remarked.filter((remark) => remark.number === number)
  });
  const all = numbers.map(discrepancyOf);
  const foreign = new Set(all.filter((one) => !concernsOffice(one, ledger.key?.party ?? '', duties.office)));
  await forEachConcurrently([...foreign], async (one) => {
    if (await hasDutyAbout(ledger, duties, one.number)) foreign.delete(one);
  });
  return all.filter((one) => !foreign.has(one));
}

/// The work that was last loaded through each page's connection to the node.
const loaded = new WeakMap<Ledger, Work>();

/// Loads the private records, and sorts them and `duties` into lists.
export async function loadWork(ledger: Ledger, duties: Duties): Promise<Work> {
  const {remarks: remarked, ...records} = await loadOfficeRecords(ledger, duties.office);
  const listed = (name: ListName) => duties.rows.filter((row) => isInList(name, row));
  const isEnrolment = ({duty_id: id, about}: Duty) =>
      id === 'key_to_approve' && records.enrolments.some(({public_key: key}) => key === about);
  const work = {
    ...records,
    duties,
    arrivals: listed('arrivals'),
    to_ship: listed('to_ship'),
    discrepancies: await discrepanciesOf(ledger, duties, remarked),
    overdue: listed('overdue'),
    other: listed('other').filter((row) => !isEnrolment(row))
  };
  loaded.set(ledger, work);
  return work;
}

/// Returns the length of a whole list. `work` is a result of loadWork().
export const countOf = (work: Work, list: ListName) => work[list].length + unloadedCount(work.duties, list);

/// Returns a copy of `work` whose list also has these duties of a long queue.
export function withDuties(work: Work, list: ListName, rows: Duty[]): Work {
  const name = dutyLists.find((one) => one === list);
  return name ? {...work, [name]: [...work[name], ...rows]} : work;
}

/// Returns the number of tasks for the navigation, or undefined if a list is incomplete. Overdue tasks count once, in
/// their own lists. On the work queue, this needs no request.
export async function pendingCount(ledger: Ledger): Promise<number|undefined> {
  const shown = location.pathname === '/today' ? loaded.get(ledger) : undefined;
  const work = shown ?? await loadWork(ledger, await loadDuties(ledger));
  if (work.incomplete.size > 0) return undefined;
  return listNames.reduce((all, name) => all + (name === 'overdue' ? 0 : countOf(work, name)), 0);
}
