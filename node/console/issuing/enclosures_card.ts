// Shows an application's references and attachments. A file can contain anything, and pages can sign, so it is only
// ever saved, and never displayed.
import {downloadAttachment} from '../api/attachments';
import {Ledger} from '../api/ledger';
import {AttachedFile, Enclosures} from '../api/office';
import {digestOf} from '../documents/file_digest';
import {downloadName} from '../documents/file_names';
import {Child, h, replace} from '../ui/dom';
import {messageOf} from '../ui/fields';
import {icon} from '../ui/icons';
import {card, padded} from '../ui/layout';
import {saveFile} from '../ui/save_file';
import {fileSize, translate} from '../words/words';

import {typedFacts} from './application_summary';

export function fileTitle({kind, name, size}: AttachedFile): HTMLElement {
  return h(
      'div', {}, h('b', {}, h('bdi', {}, name)),
      h('small', {}, translate(`attachment_${kind}`), ' · ', h('bdi', {}, fileSize(size))));
}

export function transferBar({name, size}: AttachedFile, bytes: number): HTMLElement {
  return h('progress', {max: size, value: bytes, 'aria-label': name});
}

export function fileProblem(text: string): HTMLElement {
  return h('p', {class: 'error remark'}, icon('stop'), ' ', text);
}

/// Returns a warning for each file that the node cannot deliver.
export function attachmentWarnings({attachments = []}: Enclosures): string[] {
  return attachments.flatMap(({name, problem}) => problem ? translate(`attachment_${problem}`, {name}) : []);
}

function downloadControls(ledger: Ledger, file: AttachedFile): Child {
  const {name, sha256, problem} = file;
  const status = h('div', {role: 'status'}, attachmentWarnings({attachments: [file]}).map(fileProblem));
  const download = async () => {
    status.classList.add('in-use');  // a live page must not redraw over the progress or an error
    const bytes = await downloadAttachment(ledger, file, (received) => replace(status, transferBar(file, received)));
    if (await digestOf(bytes) !== sha256) throw new Error(translate('attachment_damaged', {name}));
    saveFile(downloadName(name, bytes), [bytes], 'application/octet-stream');
    replace(status);
    status.classList.remove('in-use');
  };
  const click = () => {
    if (!status.querySelector('progress'))
      download().catch((error: unknown) => replace(status, fileProblem(messageOf(error))));
  };
  const text = translate('attachment_download');
  return [
    problem ? null : h('button', {type: 'button', class: 'noprint', 'aria-label': `${text}: ${name}`, click}, text),
    status
  ];
}

/// The files can be downloaded if there is a `ledger`. `aside` appears beside the heading.
export function enclosuresCard(
    {references = [], attachments = [], consignee_erased: isErased}: Enclosures, ledger?: Ledger,
    aside?: Child): HTMLElement {
  const item = (file: AttachedFile) => h('li', {}, fileTitle(file), ledger && downloadControls(ledger, file));
  const files = [
    attachments.length > 0 ? h('ul', {class: 'attached-files'}, attachments.map(item)) : null,
    isErased || attachments.length === 0 ?
        h('p', {class: 'soft'}, translate(isErased ? 'attachments_erased' : 'attachments_none')) :
        null,
  ];
  const numbers = references.length > 0 ?
      typedFacts(references.map(({kind, text}) => [translate(`reference_${kind}`), text])) :
      null;
  return card(translate('enclosures_title'), h('div', {class: 'enclosures'}, numbers, padded(files)), aside);
}
