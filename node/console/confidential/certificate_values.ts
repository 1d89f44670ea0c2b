// The parts of a certificate's page that concern its confidential values.
import {isLocalConsole} from '../account/local_console';
import {Side} from '../api/company_names';
import {isConfidential} from '../api/confidentiality';
import {Ledger, Row} from '../api/ledger';
import {optional} from '../api/optional_data';
import {prove} from '../api/proofs';
import {fetchSeeds, revealRecord} from '../checking/openings';
import {hundredths} from '../proof/wire';
import {confidentialText, withFormerImporters} from '../records/vouching';
import {Child, h} from '../ui/dom';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

/// Returns the row with the dollars that the local console can decrypt. The row lacks them if the local console has
/// relayed the query to another government's node. After a failed request, the values stay confidential.
export async function withLocalValues(ledger: Ledger, certificate: Row<'certificates'>): Promise<Row<'certificates'>> {
  const {number, exporter, importer, value_cents: declared} = certificate;
  const isParty = [exporter, importer].includes(ledger.key?.party);
  if (!isLocalConsole() || !isConfidential(ledger) || !isParty || declared !== undefined) return certificate;
  const opening = Promise.all([prove(ledger, `certificate/${number}`), fetchSeeds(ledger, String(number))]);
  const [{record = {}}, seeds] = await optional(opening, [{record: undefined}, new Map()] as const);
  const {usd, received_usd: received} = revealRecord(record, ledger.status.chain_id, seeds);
  const cents = (column: string, dollars: unknown) => dollars ? {[column]: Number(hundredths(String(dollars)))} : {};
  return {...certificate, ...cents('value_cents', usd), ...cents('received_value_cents', received)};
}

export class CertificateValues {
  /// `values` are rows of the table `certificates_values`. `known` maps participant codes to names.
  constructor(
      private readonly certificate: Row<'certificates'>, private readonly values: Row<'certificates_values'>[],
      private readonly known: Map<string, string>, private readonly formerImporters: string[]) {}

  /// Returns the rows for the constructor. A network with plaintext values has none.
  static async load(ledger: Ledger, number: string): Promise<Row<'certificates_values'>[]> {
    return isConfidential(ledger) ? ledger.query('certificates_values', {key: number}) : [];
  }

  /// Returns "Confidential: known to ..." if the user cannot read the value with this role. Otherwise returns "".
  hiddenText(role: 'declared'|'received'): string {
    const value = this.values.find((row) => row['role'] === role);
    if (!value || this.certificate[role === 'declared' ? 'value_cents' : 'received_value_cents'] !== undefined)
      return '';
    if (this.isInvalid(role)) return translate('value_invalid_short');
    const name = (side: Side) => this.known.get(String(this.certificate[side])) ?? String(this.certificate[side]);
    const boxes = {exporter_box: Boolean(value['exporter_serial']), importer_box: Boolean(value['importer_serial'])};
    const former = role === 'declared' ? this.formerImporters.map((code) => this.known.get(code) ?? code) : [];
    return withFormerImporters(confidentialText(boxes, name('exporter'), name('importer')), former, name('importer'));
  }

  private isInvalid(role: string): boolean {
    return this.values.some((row) => row['role'] === role && row['invalid_for']);
  }

  /// Renders what to do about a value that does not open, or that the user's government can read only elsewhere.
  advice({key, status}: Ledger): Child {
    if (this.isInvalid('declared') || this.isInvalid('received')) {
      const advice = translate(this.isInvalid('declared') ? 'advice_value_does_not_open' : 'value_invalid_received');
      return h(
          'section', {id: 'invalid-value'},
          alertBox('attention', h('b', {}, translate('value_invalid')), h('p', {}, advice)));
    }
    const side = (['exporter', 'importer'] as const).find((one) => this.certificate[one] === key?.party);
    const hasBox = this.values.some((row) => row['role'] === 'declared' && side && row[`${side}_serial`]);
    if (!hasBox || !this.hiddenText('declared')) return null;
    return alertBox(
        'attention', translate(key?.party === status.participant ? 'value_key_missing' : 'value_elsewhere'));
  }
}
