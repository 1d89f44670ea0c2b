// Shows the origins of a re-export while the user picks its sources, with the node's concerns and warnings.
import {unlessRefused} from '../api/ledger';
import {concernPanel} from '../concerns/panel';
import {Fields} from '../proof/wire';
import {originsText, territoryName} from '../records/origins';
import {complete} from '../signing/completion';
import {Child, h} from '../ui/dom';
import {showLoaded} from '../ui/failures';
import {alertBox} from '../ui/status';
import {afterTyping} from '../ui/typing';
import {translate} from '../words/words';

import {FormContext} from './form_context';

/// The warnings about the sources. The others concern the fields that an outline omits.
const sourceWarnings = ['ambiguous', 'unknown_origin'];

/// The part of a re-export that its origins and the importer's bans depend on. It has no amounts, so the node sees no
/// price and adds no warnings about prices.
export interface Outline {
  importer: string|undefined;
  sources: string[];
  hsCodes: string[];
}

/// Says which origins a completed certificate will state.
export function derivedOrigins(
    {origin, origins, unknown_origin: unknown}: Fields, countries: Map<string, string>): Child {
  const derived = {codes: (origin ? [origin] : origins ?? []) as string[], hasUnknown: unknown === true};
  const list = originsText(derived, (code) => territoryName(code, countries));
  return derived.codes.length > 0 || derived.hasUnknown ? alertBox('progress', translate('origin_derived', {list})) :
                                                          null;
}

async function describe({ledger, countries, stock}: FormContext, outline: Outline): Promise<Child> {
  const shared = await stock.sharedOrigin(outline.sources);
  const event: Fields = {
    action: 'cert.issue',
    basis: 'reexport',
    ...outline.importer ? {importer: outline.importer} : {},
    ...shared ? {origin: shared} : {},
    sources: outline.sources.map((number) => ({number})),
    hs: outline.hsCodes.map((hs) => ({hs}))
  };
  const [completed] = await complete(ledger, [event]);
  if (!completed) return null;
  return [
    derivedOrigins(completed.event, countries), concernPanel(completed.assessment, countries),
    completed.warnings.filter(({code}) => sourceWarnings.includes(code)).map(({text}) => alertBox('attention', text))
  ];
}

/// Returns the element, and a function to call with the form's outline after each input.
export function sourceOrigins(context: FormContext): {element: HTMLElement, update: (outline: Outline) => void} {
  const element = h('div', {id: 'source-origins', class: 'stack', 'aria-live': 'polite'});
  let latest = '';
  const show = async (outline: Outline) => {
    const request = JSON.stringify(outline);
    if (request === latest) return;
    latest = request;
    // The node may refuse the input because it is incomplete. The form reports that when it is submitted.
    await showLoaded(
        element, async () => outline.sources.length > 0 ? unlessRefused(describe(context, outline), null) : null);
  };
  return {element, update: afterTyping((outline: Outline) => void show(outline))};
}
