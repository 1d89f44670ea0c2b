// Requests the concerns of certificates and lots from the node.
import {Ledger} from '../api/ledger';
import {optional} from '../api/optional_data';

import {Assessment, assessmentIn, notChecked} from './concern';

/// Maximum number of ids in one request to /v1/concerns.
const idsPerRequestMax = 200;

/// Returns the assessment of a certificate or lot. An id that was not requested is `notChecked`.
export type Assessments = (id: string) => Assessment;

/// Requests the concerns of certificates and lots. Never throws: the ids of a failed request are `notChecked`.
export async function loadConcerns(ledger: Ledger, ids: string[]): Promise<Assessments> {
  const wanted = [...new Set(ids)];
  const found = new Map<string, Assessment>();
  for (let first = 0; first < wanted.length; first += idsPerRequestMax) {
    const numbers = wanted.slice(first, first + idsPerRequestMax).map(encodeURIComponent).join(',');
    const response = await optional(ledger.request(`/v1/concerns?number=${numbers}`), {});
    const {records = []} = response as {records?: (Assessment & {number: string})[]};
    for (const record of records) found.set(record.number, assessmentIn(record));
  }
  return (id) => found.get(id) ?? notChecked;
}

/// Like loadConcerns(), for one certificate or lot.
export async function loadConcernsOf(ledger: Ledger, id: string): Promise<Assessment> {
  return (await loadConcerns(ledger, [id]))(id);
}
