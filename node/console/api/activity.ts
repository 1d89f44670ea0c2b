// Client for the office's activity log, /v1/office/activity. Every function throws Refusal.
import type * as api from 'generated/api';

import {Ledger, unlessRefused} from './ledger';

export type ActivityValues = api.ActivityValues;

export type ActivityEntry = api.ActivityEntry;

export const activityKinds =
    ['people', 'companies', 'applications', 'certificates', 'sign_ins', 'downloads', 'erasures'] as const;

/// Returns the newest entries that match, at most `limit` of them. Only for administrators and the root key.
export async function searchActivity(
    ledger: Ledger, filter: Record<string, string>, limit: number): Promise<ActivityEntry[]> {
  const query = new URLSearchParams(filter);
  const found: ActivityEntry[] = [];
  while (found.length < limit) {
    const page =
        await ledger.request(`/v1/office/activity?${query}`) as unknown as {activity: ActivityEntry[], next?: number};
    found.push(...page.activity);
    if (!page.next) break;
    query.set('older_than', String(page.next));
  }
  return found.slice(0, limit);
}

let currentLedger: Ledger|undefined;
let hasSignedIn = false;

/// A node logs only its own participant's people. The user can go on if it refuses the report.
async function report(body: object): Promise<void> {
  const ledger = currentLedger;
  if (!ledger?.key || ledger.key.party !== ledger.status.participant) return;
  if (!['body', 'root', 'trader', 'administrator'].includes(ledger.key.kind)) return;
  await unlessRefused(ledger.request('/v1/office/activity', JSON.stringify(body)), undefined);
}

/// Call it when the user has opened a key. The next page reports the sign-in, because only it has that key.
export function noteSignIn(): void {
  hasSignedIn = true;
}

/// Names the ledger, with its key, to which the page reports. Never throws: the node also notices a sign-in by itself.
export function reportActivityTo(ledger: Ledger): void {
  currentLedger = ledger;
  if (hasSignedIn) void report({action: 'sign_in'}).catch(() => undefined);
  hasSignedIn = false;
}

/// Logs that the user is about to save a file. The node logs its own spreadsheets by itself.
export function reportDownload(fileName: string): Promise<void> {
  return report({action: 'download', file: fileName.replace(/[^\w.-]/g, '_').slice(-100)});
}
