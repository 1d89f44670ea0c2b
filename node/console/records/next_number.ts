// Proposes the number of a new certificate.
import {Cell, Ledger} from '../api/ledger';

const defaultDigits = 7;

function numberAfter(number: Cell): string {
  return String(number).replace(/\d+$/, (digits) => String(Number(digits) + 1).padStart(digits.length, '0'));
}

/// Returns the next unused certificate number after the office's last certificate. Throws Refusal.
export async function nextNumber({ledger, party}: {ledger: Ledger, party: string}): Promise<string> {
  const office = {exporter: party, issuing_body: ledger.key?.holder ?? ''};
  const [last] = await ledger.query('parcels', {...office, order: '-issued', limit: 1});
  const [prefix] = last ? [] : await ledger.query('prefixes_holders', {participant: party, order: '-from', limit: 1});
  const zeros = '0'.repeat(Number(prefix?.['digits'] || defaultDigits));
  const number = numberAfter(last?.['number'] ?? `${prefix?.['key'] ?? party}-${zeros}`);
  // Another office of the same participant may already have used that number.
  if ((await ledger.query('certificates', {number})).length === 0) return number;
  const [highest] = await ledger.query('certificates', {exporter: party, order: '-number', limit: 1});
  return numberAfter(highest?.['number']);
}
