// Links to the flows by origin, and to the records that hold certain stones. The standalone verifier bundles this file.
import {link} from '../ui/dom';
import {translate} from '../words/words';

/// What stones can be followed from.
export const stoneSources = ['origin', 'zone', 'licence'] as const;
export type StoneSource = typeof stoneSources[number];

/// Returns an address with those of the parameters that have a value.
export function addressWith(path: string, parameters: Record<string, string|undefined>): string {
  const given = Object.entries(parameters).flatMap(([name, value]) => value ? [[name, value]] : []);
  return given.length > 0 ? `${path}?${new URLSearchParams(given)}` : path;
}

export function flowsPath(filters: Record<string, string|undefined>): string {
  return addressWith('/flows', filters);
}

/// `minedIn` is the code of a zone's participant. Without it, the page covers all zones of that name.
export function stonesPath(source: StoneSource, id: string, minedIn?: string): string {
  return addressWith('/stones', {[source]: id, mined_in: source === 'zone' ? minedIn : undefined});
}

export function stonesLink(source: StoneSource, id: string, minedIn?: string): HTMLAnchorElement {
  return link(stonesPath(source, id, minedIn), translate('stones_follow'));
}
