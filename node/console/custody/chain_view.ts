// Renders a chain of custody. The standalone verifier bundles this file, so neither it nor its imports may use a node.
import {Chain} from '../proof/chain';
import {Child} from '../ui/dom';
import {card} from '../ui/layout';
import {translate} from '../words/words';

import {chainTable, csvButton} from './chain_table';
import {reachFigures, shareTable} from './shares';
import {ChainOptions} from './step_texts';
import {IndexedChain} from './steps';

/// Renders the sections of a chain as children for a `.stack`. Throws if the chain has no steps.
export function chainSections(chain: Chain, options: ChainOptions): Child {
  const indexed = new IndexedChain(chain);
  return [
    reachFigures(chain.shares),
    card(translate('flow_title'), chainTable(indexed, options), csvButton(indexed)),
    card(translate('shares_by_origin'), shareTable(chain.shares, 'origin', options.names)),
  ];
}
