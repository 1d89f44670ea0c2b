// Looks up the names of the companies on certificates. Only the participant's own node knows names, so every lookup
// falls back to the trader's pseudonym.
import {Ledger} from './ledger';
import {companies, foreignParties, foreignPartiesMax, ForeignParty, isOwnOfficer, isOwnTrader} from './office';
import {optional} from './optional_data';

/// A table row or record with `number`, `exporter`, `importer`, `exporter_trader` and `importer_trader`.
type Certificate = Record<string, unknown>;
export type Side = 'exporter'|'importer';

/// Foreign parties are loaded for at most this many certificates of one page.
const certificatesMax = 1_000;

export class CompanyNames {
  constructor(
      private readonly participant: string, private readonly own: Map<string, ForeignParty>,
      private readonly foreign: Record<string, ForeignParty>) {}

  /// Returns the name of one of the node's own traders, or its pseudonym.
  ofTrader(trader: unknown): string {
    return this.own.get(String(trader))?.name || String(trader ?? '');
  }

  /// Returns the pseudonyms of the node's own traders whose name `matches` accepts.
  tradersNamed(matches: (name: string) => boolean): string[] {
    return [...this.own].filter(([, {name}]) => matches(name)).map(([trader]) => trader);
  }

  /// Returns the name and address of one of the node's own traders, or of a certificate's foreign party.
  stored(subject: {trader: string}|{number: string}): ForeignParty|undefined {
    return 'trader' in subject ? this.own.get(subject.trader) : this.foreign[subject.number];
  }

  /// Returns the name and address of the company on one side of a certificate, if the node knows them.
  details(certificate: Certificate, side: Side): ForeignParty|undefined {
    return certificate[side] === this.participant ? this.own.get(String(certificate[`${side}_trader`])) :
                                                    this.foreign[String(certificate['number'])];
  }

  /// Returns the company's name, or else its pseudonym, or else an empty string.
  of(certificate: Certificate, side: Side): string {
    return this.details(certificate, side)?.name || String(certificate[`${side}_trader`] ?? '');
  }
}

/// Loads the node's own companies, and the foreign parties of `certificates`. A page stays usable without names, so a
/// refused or failed request yields pseudonyms.
export async function loadCompanyNames(ledger: Ledger, certificates: Certificate[] = []): Promise<CompanyNames> {
  const {participant} = ledger.status;
  const none = new CompanyNames(participant, new Map(), {});
  if (!isOwnOfficer(ledger) && !isOwnTrader(ledger)) return none;
  const numbers = [...new Set(certificates.map(({number}) => String(number)))].slice(0, certificatesMax);
  const load = async () => {
    const own = new Map((await companies(ledger)).companies.map((company) => [company.trader, company]));
    const foreign = {};
    for (let at = 0; at < numbers.length; at += foreignPartiesMax)
      Object.assign(foreign, await foreignParties(ledger, numbers.slice(at, at + foreignPartiesMax)));
    return new CompanyNames(participant, own, foreign);
  };
  return optional(load(), none);
}
