// Compares the chain that a page displays with the chain that the browser has verified.
import {Chain} from '../proof/chain';

/// Returns a text for each step, link, share and correction, in an order that does not depend on the chain's. A field
/// that is unset, false or 0 is left out, because the page displays these alike.
function factsOf({steps, links, shares, corrections}: Chain): string[] {
  const fact = (part: object) =>
      JSON.stringify(Object.entries(part).filter(([, value]) => value).sort(([one], [other]) => one < other ? -1 : 1));
  return [String(steps[0]?.id), ...[...steps, ...links, ...shares, ...corrections].map(fact).sort()];
}

function withoutReexports({steps, links, shares, corrections}: Chain): Chain {
  const reexports = new Set(steps.filter(({side}) => side === 'reexport').map(({id}) => id));
  return {
    steps: steps.filter(({id}) => !reexports.has(id)).map((step) => ({...step, unlistedCenticarats: undefined})),
    links: links.filter(({to}) => !reexports.has(to)),
    shares,
    corrections: corrections.filter(({kind, record}) => !reexports.has(`${kind}/${record}`)),
  };
}

/// Returns true if both chains state the same facts. With `ignoresReexports`, compares only the subject and its
/// sources.
export function isSameChain(shown: Chain, verified: Chain, ignoresReexports: boolean): boolean {
  const compared = (chain: Chain) => factsOf(ignoresReexports ? withoutReexports(chain) : chain).join('\n');
  return compared(shown) === compared(verified);
}
