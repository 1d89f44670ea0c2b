// The page that records one event for several certificates, one per row: /several/receipt.confirm for the weights of
// arrivals, and /several/cert.ship for the seals of shipments.
import {Ledger} from '../api/ledger';
import {BatchForm, batchKinds, Line} from '../bulk/batch_form';
import {localizedNames} from '../parts/check';
import {afterPriceWarning} from '../parts/confidentiality';
import {formFields} from '../parts/form';
import {carriesValue} from '../proof/prices';
import {append, h, replace} from '../ui/dom';
import {actionLabel, translate, translateName} from '../words/words';

export async function showSeveral(ledger: Ledger, page: HTMLElement, name: string): Promise<void> {
  const kind = batchKinds[name];
  const party = ledger.key?.party;
  if (!kind || !party) return replace(page, h('h1', {}, name), h('p', {}, translate('nothing')));
  const [schema, known, ...found] = await Promise.all([
    ledger.schema(), localizedNames(ledger),
    ...kind.states.map((state) => ledger.query('parcels', {[kind.side]: party, state}))
  ]);
  const lines = found.flat().map((parcel): Line => ({
                                   parcel,
                                   input: h('input', {
                                     name: String(parcel['number']),
                                     autocomplete: 'off',
                                     'aria-label': `${translateName(kind.field)} ${parcel['number']}`,
                                     inputmode: kind.field === 'carats' ? 'decimal' : undefined
                                   }),
                                   usd: h('input', {inputmode: 'decimal', autocomplete: 'off'}),
                                   note: h('div', {})
                                 }));
  replace(page, h('h1', {}, actionLabel(name, '')), h('p', {}, translate(lines.length > 0 ? kind.text : 'nothing')));
  if (lines.length === 0) return;
  const event = schema.events.find((one) => one.name === name);
  const batch = new BatchForm(ledger, name, kind, lines, event ? formFields(ledger, schema, event) : []);
  const place = h('div');
  const open = () => {
    replace(place, batch.form((code) => known.get(String(code)) ?? String(code)));
    lines[0]?.input.focus();
  };
  append(page, place);
  if (carriesValue(schema, event))
    await afterPriceWarning(ledger, place, open);
  else
    open();
}
