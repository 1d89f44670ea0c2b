// Explains why a file was rejected, and what the user should do.
import {Rejection, RejectionKind} from '../proof/rejection';
import {Child, h} from '../ui/dom';
import {icon} from '../ui/icons';
import {optionalText, translate} from '../words/words';

/// These files may be sound, so their texts give their own advice.
const otherFiles: RejectionKind[] = ['not_evidence', 'fork_file', 'needs_genesis', 'not_genesis', 'newer_format'];
/// The key of a damaged record can be any text, so only this many characters are shown.
const shownCharactersMax = 160;

/// Renders a verdict whose heading can take the focus.
export function verdictBox(colour: 'green'|'amber'|'red', title: string, ...content: Child[]): HTMLElement {
  const mark = icon(({green: 'shield', amber: 'warn', red: 'stop'} as const)[colour]);
  return h('div', {class: `verdict ${colour}`}, h('h2', {tabindex: -1}, mark, title), content);
}

/// Describes a state key in words, such as "certificate BW-0002601".
export function recordName(key: string): string {
  const [, kind = '', name = ''] = /^([a-z-]+)\/(.*)$/.exec(key) ?? [];
  const text = `evidence_record_${kind.replace('-', '_')}` as 'evidence_record_lot';
  return optionalText(text) === undefined ? key : translate(text, {name});
}

function detailOf(message: string): HTMLElement {
  return h('p', {class: 'detail'}, translate('evidence_detail', {detail: message.slice(0, shownCharactersMax)}));
}

/// Renders the verdict for an error from reading or verifying a file.
export function rejectionView(error: unknown): HTMLElement {
  if (!(error instanceof Rejection))
    return verdictBox(
        'amber', translate('evidence_unreadable'), h('p', {}, translate('evidence_unreadable_text')),
        detailOf(String(error)));
  const {kind, key, message} = error;
  const text = h('p', {}, translate(`evidence_${kind}_text`, {record: recordName(key.slice(0, shownCharactersMax))}));
  if (otherFiles.includes(kind)) return verdictBox('amber', translate(`evidence_${kind}`), text);
  return verdictBox(
      'red', translate(`evidence_${kind}`), text, h('p', {class: 'order'}, translate('evidence_ask_again')),
      detailOf(message));
}
