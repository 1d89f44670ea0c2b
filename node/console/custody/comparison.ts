// Compares the chain that a page displays with the chain that the browser has verified.
import {Chain} from '../proof/chain';

/// Returns a text for each step, link and share, in an order that does not depend on the chain's. A field that is
/// unset, false or 0 is left out, because the page displays these alike.
function factsOf({steps, links, shares}: Chain): string[] {
  const fact = (part: object) =>
      JSON.stringify(Object.entries(part).filter(([, value]) => value).sort(([one], [other]) => one < other ? -1 : 1));
  return [String(steps[0]?.id), ...[...steps, ...links, ...shares].map(fact).sort()];
}

function withoutReexports({steps, links, shares}: Chain): Chain {
  const reexports = new Set(steps.filter(({side}) => side === 'reexport').map(({id}) => id));
  return {
    steps: steps.filter(({id}) => !reexports.has(id)).map((step) => ({...step, unlistedCenticarats: undefined})),
    links: links.filter(({to}) => !reexports.has(to)),
    shares,
  };
}

/// Returns true if both chains state the same facts. With `ignoresReexports`, compares only the subject and its
/// sources.
export function isSameChain(shown: Chain, verified: Chain, ignoresReexports: boolean): boolean {
  const compared = (chain: Chain) => factsOf(ignoresReexports ? withoutReexports(chain) : chain).join('\n');
  return compared(shown) === compared(verified);
}
