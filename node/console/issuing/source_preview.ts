// Shows what the node makes of an event's sources while the user types: the allocated lots, and a re-export's origins
// and concerns.
import {unlessRefused} from '../api/ledger';
import {concernPanel} from '../concerns/panel';
import {Fields} from '../proof/wire';
import {isMixedProduction, statedOrigins} from '../records/origins';
import {allocationCard, refusalWith} from '../signing/allocation';
import {complete} from '../signing/completion';
import {completeWithMove} from '../signing/write_off_move';
import {Child, h} from '../ui/dom';
import {showLoaded} from '../ui/failures';
import {alertBox} from '../ui/status';
import {afterTyping} from '../ui/typing';
import {translate} from '../words/words';

import {entriesOf, textOf} from './controls';
import {FormContext} from './form_context';

/// The warnings about the sources. Most others concern the fields that a preview omits.
const previewWarnings = ['ambiguous', 'other_traders_lots', 'own_production', 'small_lots_skipped', 'write_off_moved'];

async function previewOf({ledger, countries, names, stock}: FormContext, outline: Fields): Promise<Child> {
  const named = isMixedProduction(outline) ? [] : entriesOf(outline['sources']);
  const origin = await stock.sharedOrigin(named.map(({number}) => textOf(number))) ?? '';
  const given = Object.fromEntries(Object.entries({...outline, origin}).filter(([, value]) => value !== ''));
  const [completed] = await (given['allocated'] ? completeWithMove : complete)(ledger, [given]);
  if (!completed) return null;
  const {event, allocation, refusal, warnings, assessment} = completed;
  const lots = allocation && allocationCard(allocation, {participants: countries, companies: names});
  const notes =
      warnings.filter(({code}) => previewWarnings.includes(code)).map(({text}) => alertBox('attention', text));
  // Any other refusal is about a field that the preview omits, such as the price.
  if (refusal && event['allocated'] && ['carats', 'allocated'].includes(refusal.field))
    return [alertBox('blocked', h('p', {class: 'remark'}, refusalWith(refusal, allocation).message)), lots, notes];
  const list = statedOrigins(event, countries);
  const origins = list && alertBox('progress', translate('origin_derived', {list}));
  return [lots, notes, event['action'] === 'cert.issue' ? [origins, concernPanel(assessment, countries)] : null];
}

export interface SourcePreview {
  element: HTMLElement;
  /// Call it after each input. `outline` is the event without its prices, where an empty text means no value.
  update: (outline: Fields|null) => void;
}

/// Shows `placeholder` while the outline is null.
export function sourcePreview(context: FormContext, id: string, placeholder?: Child): SourcePreview {
  const element = h('div', {id, class: 'stack', 'aria-live': 'polite'});
  const show = afterTyping((load: () => Promise<Child>) => void showLoaded(element, load));
  let previewed = '';
  const update = (outline: Fields|null) => {
    if (JSON.stringify(outline) === previewed) return;
    previewed = JSON.stringify(outline);
    // The node may refuse the input because it is incomplete. The form reports that when it is submitted.
    show(async () => outline ? unlessRefused(previewOf(context, outline), null) : placeholder);
  };
  return {element, update};
}
