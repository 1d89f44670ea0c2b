// The explorer's search box, and its results: /explorer/search?text=TEXT.
import {certificateId, searchKey} from '../formats/codes';
import {certificatesPage, certificatesWith, findById, Match, searchPage} from '../frame/search';
import {Child, h, link, replace} from '../ui/dom';
import {backLink, card, padded, pageHead} from '../ui/layout';
import {navigate, redirect} from '../ui/router';
import {TextKey, translate} from '../words/words';

import {Context} from './context';
import {loadBlocks} from './data';

/// A shorter part of a name would match too many parties.
const nameLengthMin = 3;

export function searchForm(text = ''): HTMLElement {
  const input = h('input', {
    id: 'ledger-search',
    type: 'search',
    class: 'grow',
    value: text,
    required: true,
    autocomplete: 'off',
    'aria-describedby': 'ledger-search-hint'
  });
  const submit = (event: Event) => {
    event.preventDefault();
    navigate(searchPage(input.value.trim()));
  };
  return h(
      'form', {role: 'search', class: 'field noprint', 'aria-label': translate('search_label'), submit},
      h('label',
        {for: input.id
        },
        translate('search_label')),
      h('small', {id: 'ledger-search-hint'}, translate('search_hint')),
      h('div', {class: 'row'}, input, h('button', {type: 'submit', class: 'primary'}, translate('find'))));
}

function partiesWith({participants, observers, nameOf}: Context, text: string): Match[] {
  const wanted = searchKey(text);
  const all = [...participants, ...observers].map((row) => {
    const code = String(row['code']);
    const kind = translate(participants.some((one) => one === row) ? 'record_participant' : 'kind_observer');
    const keys = [code, String(row['name']), nameOf(code)].map(searchKey);
    return {address: `/participant/${code}`, kind, name: nameOf(code), keys};
  });
  const exact = all.filter(({keys}) => keys.includes(wanted));
  if (exact.length > 0 || wanted.length < nameLengthMin) return exact;
  return all.filter(({keys}) => keys.some((key) => key.includes(wanted)));
}

function matchList({nameOf}: Context, title: TextKey, matches: Match[]): Child {
  const item = ({address, kind, name, participant}: Match) =>
      h('li', {}, link(address, h('bdi', {}, name)),
        h('small', {}, participant ? `${kind} · ${nameOf(participant)}` : kind));
  return matches.length > 0 ? card(translate(title), h('ul', {class: 'list'}, matches.map(item))) : null;
}

function noMatch(text: string, number: string|undefined, wasRestricted: boolean): HTMLElement {
  const tips: TextKey[] =
      ['search_tip_certificate', 'search_tip_block', 'search_tip_id', 'search_tip_party', 'search_tip_name'];
  const next = number ? link(`/certificate/${number}`, translate('search_verify', {number})) :
      wasRestricted ? null :
                      link(certificatesPage({text}), translate('search_certificates'));
  return card(
      h('span', {class: 'typed'}, translate('search_nothing', {text})),
      padded(
          wasRestricted ? h('p', {}, translate('search_restricted')) : null,
          h('ul', {class: 'tips'}, tips.map((tip) => h('li', {}, translate(tip)))), next && h('p', {}, next)));
}

/// Opens the only match, or else lists the matches.
export async function showSearch(context: Context, page: HTMLElement): Promise<void> {
  const {ledger} = context;
  const text = new URLSearchParams(location.search).get('text')?.trim() ?? '';
  const show = (...results: Child[]) => replace(
      page, backLink('/explorer', translate('nav_explorer')), pageHead(translate('search_title')), searchForm(text),
      results);
  if (!text) return show();
  const {number, meant} = certificateId(text);
  const certificates = await certificatesWith(ledger, number);
  const {matches: others, more} = certificates.length > 0 ? {matches: [], more: false} : await findById(ledger, text);
  const matches = [...certificates, ...partiesWith(context, text), ...others];
  const [only] = matches;
  if (only && matches.length === 1) return page.isConnected ? redirect(only.address) : undefined;
  if (only)
    return show(matchList(context, 'search_matches', matches), more ? h('p', {}, translate('search_more')) : null);
  // The readers of blocks are those who find everything.
  const [similar, blocks] = await Promise.all([certificatesWith(ledger, meant), loadBlocks(ledger, 1)]);
  show(matchList(context, 'search_meant', similar), noMatch(text, number, blocks === 'forbidden'));
}
