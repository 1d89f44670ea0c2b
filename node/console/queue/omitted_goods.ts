// Says which goods a filter by origin leaves out of a list, and leads to them.
import {Table} from '../api/ledger';
import {addressWith, stonesLink} from '../records/flow_links';
import {Child, link} from '../ui/dom';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

/// Renders the node's warning about its response to `conditions`, or null if it has none.
export function omittedGoods({omits}: Table<unknown>, conditions: Record<string, string>): Child {
  if (!omits) return null;
  const {origin, origins, ...others} = conditions;
  const sought = origin ?? origins ?? others['mined_in'] ?? others['value'] ?? '';
  const [first] = sought.split(/[; ]+/);
  if (omits === 'undeclared')
    return alertBox('progress', translate('origin_filter_declared'), ' ', first && stonesLink('origin', first));
  const widened = link(addressWith(location.pathname, {...others, mined_in: first}), translate('origin_filter_widen'));
  return alertBox('attention', translate('origin_filter_exact'), ' ', first && widened);
}
