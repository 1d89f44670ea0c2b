// Reads the parameters of the page's address. One that cannot be read is an error, because a page that ignored it would
// show other rows than the user asked for. An empty value counts as a missing parameter.
import {TextKey, translate} from '../words/words';

import {h} from './dom';
import {Explained, explanationOf} from './explanation';
import {alertBox} from './status';

/// E-mail services and social networks add these parameters to links.
const trackingParameter = /^(utm_\w+|fbclid|gclid)$/;
const shownCharactersMax = 60;

const currentParameters = () => new URLSearchParams(location.search);

/// A page lets this error propagate, and is then replaced by addressProblem(). The message states the rule.
export class UnreadableAddress extends Error {
  constructor(readonly parameter: string, rule: TextKey, allowed: readonly string[] = []) {
    super(translate(rule, {allowed: allowed.join(', ')}));
  }
}

/// Throws UnreadableAddress if a parameter occurs twice, unless it is one of `lists`.
export function refuseRepeatedParameters(lists: readonly string[]): void {
  const names = [...currentParameters()].map(([name]) => name);
  const repeated = names.find((name, at) => names.indexOf(name) < at && !lists.includes(name));
  if (repeated !== undefined) throw new UnreadableAddress(repeated, 'address_repeated');
}

/// Throws UnreadableAddress if the address has a parameter that is not `known`.
export function refuseOtherParameters(known: readonly string[]): void {
  for (const [name] of currentParameters())
    if (!known.includes(name) && !trackingParameter.test(name))
      throw new UnreadableAddress(name, known.length > 0 ? 'address_unknown' : 'address_no_filters', known);
}

/// Throws UnreadableAddress with the text `rule` if the value does not match `format`.
export function textInAddress(name: string, format: RegExp, rule: TextKey): string|undefined {
  const text = currentParameters().get(name) || undefined;
  if (text !== undefined && !format.test(text)) throw new UnreadableAddress(name, rule);
  return text;
}

/// Throws UnreadableAddress if the value is not a whole number.
export function numberInAddress(name: string): number|undefined {
  const text = textInAddress(name, /^\d{1,15}$/, 'address_number');
  return text === undefined ? undefined : Number(text);
}

/// Throws UnreadableAddress if the value is not a whole number above 0.
export function countInAddress(name: string): number|undefined {
  const text = textInAddress(name, /^0*[1-9]\d{0,14}$/, 'address_count');
  return text === undefined ? undefined : Number(text);
}

/// Throws UnreadableAddress if the value is not one of `choices`.
export function choiceInAddress<Choice extends string>(name: string, choices: readonly Choice[]): Choice|undefined {
  const text = currentParameters().get(name);
  const chosen = choices.find((one) => one === text);
  if (text && !chosen) throw new UnreadableAddress(name, 'address_choice', choices);
  return chosen;
}

/// Returns the error for a query that the node refused because of `field`, if the address has that parameter.
export function refusedParameter(refusal: Explained&{field: string}): UnreadableAddress|undefined {
  const column = (refusal.field === 'column' && explanationOf(refusal).field) || refusal.field;
  const name = [column, `${column}.from`, `${column}.to`].find((one) => currentParameters().has(one));
  return name ? new UnreadableAddress(name, 'address_refused') : undefined;
}

/// Renders the error, with a link to the same address without that parameter.
export function addressProblem({parameter, message}: UnreadableAddress): HTMLElement {
  const rest = new URL(location.href);
  const given = rest.searchParams.getAll(parameter).map((value) => `${parameter}=${value}`).join('&');
  const shown = given.length > shownCharactersMax ? `${given.slice(0, shownCharactersMax)}…` : given;
  rest.searchParams.delete(parameter);
  const box = alertBox(
      'blocked', h('p', {}, h('b', {}, translate('address_unreadable')), ' ', h('code', {dir: 'ltr'}, shown)),
      h('p', {}, message), h('p', {}, h('a', {href: rest.href}, translate('address_continue'))));
  box.id = 'address-problem';
  box.setAttribute('role', 'alert');
  return box;
}
