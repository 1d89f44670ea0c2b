// The warning beside a download whose file lacks the concerns that the page shows.
import {h} from '../ui/dom';
import {translate} from '../words/words';

export function downloadNote(): HTMLElement {
  return h('small', {class: 'download-note'}, translate('concerns_not_downloaded'));
}
