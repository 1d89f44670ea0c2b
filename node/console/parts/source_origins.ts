// Shows the origins of a re-export while the user picks its sources, with the node's warnings about them.
import {Ledger} from '../api/ledger';
import {Fields} from '../proof/wire';
import {Child, h, replace} from '../ui/dom';
import {translate} from '../words/words';

import {localizedNames} from './check';
import {complete} from './completion';
import {originsText, territoryName} from './origins';

/// How long the form must stay unchanged before the node is queried.
const typingPauseMs = 300;

/// Returns the part of a `cert.issue` that its origins and the importer's bans depend on. It has no amounts, so the
/// node adds no warnings about prices.
function outline({importer, sources, hs}: Fields): Fields {
  const entries = (list: Fields[string]|undefined, name: string) =>
      ((list ?? []) as Fields[]).map((entry) => ({[name]: entry[name] ?? ''}));
  return {
    action: 'cert.issue',
    basis: 'reexport',
    ...importer ? {importer} : {},
    sources: entries(sources, 'number'),
    hs: entries(hs, 'hs')
  };
}

async function describe(ledger: Ledger, event: Fields): Promise<Child> {
  const [[completed], known] = await Promise.all([complete(ledger, [event]), localizedNames(ledger)]);
  if (!completed) return null;
  const {origin, origins, unknown_origin: unknown} = completed.event;
  const derived = {codes: (origin ? [origin] : origins ?? []) as string[], hasUnknown: unknown === true};
  const list = originsText(derived, (code) => territoryName(code, known));
  return [
    derived.codes.length > 0 || derived.hasUnknown ? h('p', {class: 'next'}, translate('origin_derived', {list})) :
                                                     null,
    completed.warnings.map((warning) => h('p', {class: 'warning'}, warning))
  ];
}

/// Returns an element that follows the input of `form`. The callback `fields` returns the form's current values.
export function sourceOrigins(ledger: Ledger, form: HTMLElement, fields: () => Fields): HTMLElement {
  const place = h('div', {id: 'source-origins', 'aria-live': 'polite'});
  let timer: ReturnType<typeof setTimeout>|undefined;
  let latest = '';
  const update = async () => {
    const event = outline(fields());
    const request = JSON.stringify(event);
    if (request === latest) return;
    latest = request;
    // Ignore errors, because the input may be incomplete. The preview reports them.
    const shown = (event['sources'] as Fields[]).length > 0 ? await describe(ledger, event).catch(() => null) : null;
    if (request === latest) replace(place, shown);
  };
  form.addEventListener('input', () => {
    clearTimeout(timer);
    timer = setTimeout(() => void update(), typingPauseMs);
  });
  return place;
}
