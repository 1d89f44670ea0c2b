// Shows the progress of a long task, such as sending many rows or uploading a file.
import {count, translate} from '../words/words';

import {Child, h} from './dom';

/// Reports that `done` of `total` rows have been sent. `text` replaces the usual words, for other units than rows.
export type Progress = (done: number, total: number, text?: string) => void;

export function progressBar(
    done: number, total: number,
    text = translate('sending_progress', {done: count(done), total: count(total)})): Child {
  return h('label', {class: 'row'}, h('progress', {value: done, max: total}), text);
}
