// Reveals a certificate's confidential values with seeds from the node. The browser recomputes each value against its
// commitment, so it never trusts the node's own figures.
import {amountOf} from '../proof/decode';
import {OpenedValue, openValue, revealPrices} from '../proof/value';
import {Fields} from '../proof/wire';
import {language, translate} from '../words/words';

import {Ledger, Refusal} from './ledger';

/// Seeds by commitment, both in hexadecimal.
export type Seeds = Map<string, string>;

/// Returns the seeds of a certificate's values. The result is empty if the node does not open them for this user.
/// Throws Refusal if the node is unreachable.
export async function fetchSeeds(ledger: Ledger, number: string): Promise<Seeds> {
  const response = await ledger.request(`/v1/opening/${number}`).catch((error: unknown) => {
    if (error instanceof Refusal && error.reason !== 'UNAVAILABLE') return {};
    throw error;
  }) as {values?: {commitment: string, seed: string}[]};
  return new Map(response.values?.map(({commitment, seed}) => [commitment, seed]));
}

/// Opens a value with its seed. Returns undefined if there is no value or no seed, or if it does not open.
export function openWith(seeds: Seeds, chainId: string, value: Fields|undefined): OpenedValue|undefined {
  return value && openValue(value, chainId, seeds.get(String(value['commitment'])) ?? '');
}

/// Returns a copy of a certificate record with `usd`, the dollars of its goods lines and `received_usd`. A field stays
/// absent unless all of its values open. The result is for display only.
export function revealRecord(record: Fields, chainId: string, seeds: Seeds): Fields {
  const declared = openWith(seeds, chainId, record['declared_value'] as Fields | undefined);
  const revealed = (declared && revealPrices(record, declared)) ?? {...record};
  const received = ((record['received_values'] ?? []) as Fields[]).map((value) => openWith(seeds, chainId, value));
  if (received.length > 0 && !received.includes(undefined))
    revealed['received_usd'] = amountOf(received.reduce((sum, opened) => sum + (opened?.cents ?? 0n), 0n));
  return revealed;
}

/// Returns "Confidential: known to Botswana and India" for a ConfidentialValue, given the names of the certificate's
/// two participants. It omits a side that has no box. Without a value, it names both.
export function confidentialText(value: Fields|undefined, exporter: string, importer: string): string {
  const names = [!value || value['exporter_box'] ? exporter : '', !value || value['importer_box'] ? importer : ''];
  return translate('confidential_known', {parties: new Intl.ListFormat(language).format(names.filter(Boolean))});
}
