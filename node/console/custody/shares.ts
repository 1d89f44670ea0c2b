// Renders how a certificate's weight divides: by how far it is traced, by origin, by voucher and by mining zone.
import {Concern} from '../concerns/concern';
import {Share} from '../proof/chain';
import {Child, h, svg} from '../ui/dom';
import {icon} from '../ui/icons';
import {amount, capitalized, carats, percentOf, translate} from '../words/words';

import {placeNames, voucherMark} from './step_texts';
import {voucherOf} from './steps';

/// Returns the weight in centicarats that the shares of one kind divide. Pages compute percentages from it, because a
/// share's `basisPoints` are adjusted to add up to 100%, and so can differ between equal weights.
export function wholeOf(shares: Share[], kind: string): number {
  return shares.reduce((total, share) => total + (share.kind === kind ? share.centicarats : 0), 0);
}

/// Renders the allocated part of a share, unless the share's name already says it.
function allocatedNote(share: Share|undefined): Child {
  if (!share?.allocatedCenticarats || share.name === 'allocated') return null;
  return h('small', {}, translate('shares_allocated', {weight: carats(share.allocatedCenticarats)}));
}

/// Renders the reservation that must accompany "Traced to a mine" if one of `concerns` is about an ended licence.
export function licenceReservation(concerns: Concern[]): Child {
  if (!concerns.some(({code}) => code === 'licence_revoked' || code === 'licence_cancelled')) return null;
  return h('small', {class: 'warn'}, icon('warn'), ' ', translate('reach_licence_ended'));
}

/// Renders the shares that are traced to a mine, to a country, to an allocation, and not at all. Returns null if there
/// are no shares of the kind "reach".
export function reachFigures(shares: Share[], concerns: Concern[]): HTMLElement|null {
  const reaches = shares.filter(({kind}) => kind === 'reach');
  if (reaches.length === 0) return null;
  const shareOf = (reach: string) => reaches.find(({name}) => name === reach);
  const figure = (reach: 'mine'|'country'|'allocated'|'unknown') => {
    // The groups add up to the whole weight, so a group that is absent has the share 0.
    const {centicarats = 0} = shareOf(reach) ?? {};
    return h(
        'div', {}, h('dt', {}, translate(`reach_${reach}`)),
        h('dd', {}, percentOf(centicarats, wholeOf(shares, 'reach')),
          h('small', {}, translate(`reach_${reach}_text`, {weight: carats(centicarats)})),
          allocatedNote(shareOf(reach)), reach === 'mine' ? licenceReservation(concerns) : null));
  };
  return h(
      'dl', {id: 'reach', class: 'stats card'}, figure('mine'), figure('country'),
      shareOf('allocated') ? figure('allocated') : null, figure('unknown'));
}

function shareName({kind, name}: Share, names: Map<string, string>): string {
  if (kind === 'voucher') return voucherMark(voucherOf({vouchedBy: name})).text;
  if (kind === 'zone') return name === 'unknown' ? translate('shares_no_zone') : name;
  const codes = name.split(' or ');
  const list = placeNames(codes, names);
  return codes.length > 1 ? capitalized(translate('shares_either', {list})) : list;
}

function shareBar({name, basisPoints}: Share): SVGElement {
  const bar = (width: string, style: string) => svg('rect', {width, height: 8, rx: 2, class: style});
  return svg(
      'svg', {class: 'share-bar', 'aria-hidden': 'true'}, bar('100%', 'track'),
      bar(`${basisPoints / 100}%`, name === 'unknown' ? 'unknown' : 'part'));
}

/// Renders the shares of one kind. If there are several, the table ends with their total.
export function shareTable(shares: Share[], kind: 'origin'|'voucher'|'zone', names: Map<string, string>): HTMLElement {
  const rows = shares.filter((share) => share.kind === kind);
  const whole = wholeOf(shares, kind);
  const line = (name: Child, bar: SVGElement|null, centicarats: number) =>
      h('tr', {}, h('th', {scope: 'row'}, name), h('td', {class: 'desktop'}, bar),
        h('td', {class: 'n'}, amount(centicarats)), h('td', {class: 'n'}, h('b', {}, percentOf(centicarats, whole))));
  return h(
      'table', {class: 'shares', 'data-kind': kind},
      h('thead', {},
        h('tr', {}, h('th', {scope: 'col'}, translate(`shares_${kind}`)), h('td', {class: 'desktop'}),
          h('th', {scope: 'col', class: 'n'}, translate('shares_carats')),
          h('th', {scope: 'col', class: 'n'}, translate('shares_percent')))),
      h('tbody', {},
        rows.map((share) => line([shareName(share, names), allocatedNote(share)], shareBar(share), share.centicarats))),
      rows.length > 1 ? h('tfoot', {}, line(translate('shares_total'), null, whole)) : null);
}
