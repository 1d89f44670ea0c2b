// States who vouches for a certificate and for its receipt, and who knows its confidential value. The public page uses
// this module too.
import {Cell} from '../api/ledger';
import {Fields, Json} from '../proof/wire';
import {h} from '../ui/dom';
import {language, TextKey, translate} from '../words/words';

const sentences: Partial<Record<string, TextKey>> = {
  importer_only: 'vouch_importer_only',
  exporter_only: 'vouch_exporter_only',
};

/// Returns true if only one side vouches for what the other side did on paper.
export const isOneSided = (voucher: Cell) => voucher === 'importer_only' || voucher === 'exporter_only';

/// Renders a sentence for each one-sided voucher, such as "importer_only". That is normal for trade on paper.
export function vouchingNotes(...vouchers: Cell[]): HTMLElement {
  const texts = vouchers.flatMap((voucher) => sentences[String(voucher)] ?? []).map((text) => translate(text));
  return h('div', {id: 'vouching'}, texts.length > 0 ? h('p', {class: 'soft'}, texts.join(' ')) : null);
}

/// Returns "Confidential: known to Botswana and India" for a ConfidentialValue, given the names of the certificate's
/// two participants. It omits a side that has no box. Without a value, it names both.
export function confidentialText(value: Json|undefined, exporter: string, importer: string): string {
  const hasBox = (side: string) => !value || (value as Fields)[`${side}_box`];
  const names = [hasBox('exporter') ? exporter : '', hasBox('importer') ? importer : ''];
  return translate('confidential_known', {parties: new Intl.ListFormat(language).format(names.filter(Boolean))});
}

/// Extends a confidentialText() with the names of the participants from which the certificate was redirected.
export function withFormerImporters(known: string, former: string[], importer: string): string {
  const parties = new Intl.ListFormat(language).format(former.filter((name) => name !== importer));
  return parties ? translate('confidential_former', {known, parties}) : known;
}
