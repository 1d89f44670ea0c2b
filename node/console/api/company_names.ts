// Looks up the names of the companies on certificates. Only the participant's own node knows names, so every lookup
// falls back to the trader's pseudonym.
import {Ledger} from './ledger';
import {companies, FixedNames, fixedNames, foreignPartiesMax, ForeignParty, isOwnOfficer, isOwnTrader, MailState, NameChange} from './office';
import {optional} from './optional_data';

/// A table row or record with `number`, `exporter`, `importer`, `exporter_trader` and `importer_trader`.
type Certificate = Partial<Record<'number'|Side|`${Side}_trader`, unknown>>;
export type Side = 'exporter'|'importer';

/// The parts other than `parties` are missing until the node has returned names.
type LoadedNames = Pick<FixedNames, 'parties'>&Partial<FixedNames>;

export class CompanyNames {
  constructor(
      readonly participant: string, private readonly own: Map<string, ForeignParty&MailState>,
      private readonly fixed: LoadedNames = {parties: {}}) {}

  /// False if the names could not be loaded.
  get areFixed(): boolean {
    return this.fixed.changes !== undefined;
  }

  /// Returns a copy that has the names on these certificates. If the request fails, the copy has only pseudonyms.
  async on(ledger: Ledger, numbers: string[]): Promise<CompanyNames> {
    if (!mayReadNames(ledger)) return this;
    const fixed = await optional(loadFixedNames(ledger, [...new Set(numbers)]), undefined);
    return new CompanyNames(this.participant, fixed ? this.own : new Map(), fixed);
  }

  /// Returns a copy for one certificate's page, in which even ofTrader() gives the name that is fixed on it.
  asOn(number: string): CompanyNames {
    const company = this.fixed.companies?.[number];
    return company?.trader ?
        new CompanyNames(this.participant, new Map(this.own).set(company.trader, company), this.fixed) :
        this;
  }

  /// Returns the current name of one of the node's own traders, or its pseudonym.
  ofTrader(trader: unknown): string {
    return this.own.get(String(trader))?.name || String(trader ?? '');
  }

  /// Returns true if the company's address gets no e-mail, because it is a removed person's.
  isMailStopped(trader: string): boolean {
    return !!this.own.get(trader)?.mail_stopped;
  }

  /// Returns the pseudonyms of the node's own traders whose name `matches` accepts.
  tradersNamed(matches: (name: string) => boolean): string[] {
    return [...this.own].filter(([, {name}]) => matches(name)).map(([trader]) => trader);
  }

  /// Returns the name and address of one of the node's own traders, or of a certificate's foreign party.
  stored(subject: {trader: string}|{number: string}): ForeignParty|undefined {
    return 'trader' in subject ? this.own.get(subject.trader) : this.fixed.parties[subject.number];
  }

  /// Returns the name and address on one side of a certificate, if the node knows them.
  details(certificate: Certificate, side: Side): ForeignParty|undefined {
    const number = String(certificate['number']);
    return certificate[side] === this.participant ? this.ownOn(number, certificate[`${side}_trader`]) :
                                                    this.fixed.parties[number] ?? this.fixed.known_exporters?.[number];
  }

  /// Returns the letterhead of one of the node's own offices that has received one of the certificates.
  ofOffice(office: unknown): ForeignParty|undefined {
    return this.fixed.offices?.[String(office)];
  }

  /// Like ofTrader(), but returns the name that is fixed on the certificate if it names this trader.
  ofTraderOn(number: unknown, trader: unknown): string {
    return this.ownOn(String(number), trader)?.name || String(trader ?? '');
  }

  private ownOn(number: string, trader: unknown): ForeignParty|undefined {
    const company = this.fixed.companies?.[number];
    return company?.trader === (trader ?? '') ? company : this.own.get(String(trader));
  }

  /// Takes note of a foreign party that the node has just stored.
  setForeignParty(number: string, party: ForeignParty): void {
    this.fixed.parties[number] = party;
  }

  /// Returns how the certificate's names were entered and changed, oldest first.
  changes({number}: Certificate): NameChange[] {
    return this.fixed.changes?.[String(number)] ?? [];
  }

  /// Returns the company's name, or else its pseudonym, or else an empty string.
  of(certificate: Certificate, side: Side): string {
    return this.details(certificate, side)?.name || String(certificate[`${side}_trader`] ?? '');
  }
}

const mayReadNames = (ledger: Ledger) => isOwnOfficer(ledger) || isOwnTrader(ledger);

async function loadFixedNames(ledger: Ledger, numbers: string[]): Promise<LoadedNames> {
  const all: LoadedNames = {parties: {}};
  for (let at = 0; at < numbers.length; at += foreignPartiesMax) {
    const some = await fixedNames(ledger, numbers.slice(at, at + foreignPartiesMax));
    for (const part of ['parties', 'companies', 'changes', 'known_exporters', 'offices'] as const)
      Object.assign(all[part] ??= {}, some[part]);
  }
  return all;
}

/// Loads the node's own companies, and the names on `certificates`. A page stays usable without names, so a
/// refused or failed request yields pseudonyms.
export async function loadCompanyNames(ledger: Ledger, certificates: Certificate[] = []): Promise<CompanyNames> {
  const found = mayReadNames(ledger) ? await optional(companies(ledger), undefined) : undefined;
  const names = new CompanyNames(ledger.status.participant, new Map(found?.companies.map((one) => [one.trader, one])));
  return found ? names.on(ledger, certificates.map(({number}) => String(number))) : names;
}
