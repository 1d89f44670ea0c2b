// The lists of changed rules and of reported validators, which appear at the end of the explorer.
import {replace} from '../ui/dom';
import {backLink, pageHead} from '../ui/layout';
import {translate} from '../words/words';

import {Context} from './context';
import {listCards} from './lists';
import {networkLists} from './participant_lists';

/// Renders the lists for a signed-in user other than a trader.
export async function networkCards(context: Context): Promise<HTMLElement[]> {
  const {key} = context.ledger;
  return key && key.kind !== 'trader' ? listCards(context, networkLists) : [];
}

/// Shows only the lists, as the page below the form for one of their events.
export async function showNetwork(context: Context, page: HTMLElement): Promise<void> {
  replace(
      page, backLink('/explorer', translate('nav_explorer')), pageHead(translate('network_lists_title')),
      await networkCards(context));
}
