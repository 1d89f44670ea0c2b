// The field in which a trader attaches files to an application. It uploads each file as soon as it is chosen, so that
// the saved form keeps it over a reload.
import {AttachmentLimits, uploadAttachment} from '../api/attachments';
import {Ledger} from '../api/ledger';
import {AttachedFile} from '../api/office';
import {uploadName} from '../documents/file_names';
import {fileButton} from '../documents/file_picker';
import {inspectFile} from '../documents/files';
import {Child, h, replace} from '../ui/dom';
import {Answers, messageOf} from '../ui/fields';
import {tag} from '../ui/status';
import {fileSize, translate} from '../words/words';

import {announceInput} from './controls';
import {fileProblem, fileTitle, transferBar} from './enclosures_card';

const kinds = ['invoice', 'packing_list', 'licence', 'other'] as const;

interface Entry {
  file: AttachedFile;  ///< its id is empty until the node has all of it
  element: HTMLElement;
  status: HTMLElement;
  isUploading?: boolean;
}

export class AttachmentField {
  readonly element: HTMLElement;
  private readonly list = h('ul', {class: 'attached-files'});
  private entries: Entry[] = [];
  /// Files are uploaded one after another, because a part must arrive in time even on a slow connection.
  private queue = Promise.resolve();

  constructor(private readonly ledger: Ledger, private readonly limits: AttachmentLimits, files: AttachedFile[]) {
    const button = (kind: AttachedFile['kind']) =>
        fileButton(`attach_${kind}`, translate(`attachment_add_${kind}`), (file) => this.choose(kind, file));
    this.element =
        h('fieldset', {class: 'field picker attachment-field'},
          h('legend', {}, translate('optional_label', {label: translate('attachments_title')})),
          h('small', {}, translate('attachments_hint', {size: fileSize(limits.file_bytes_max)})),
          h('p', {class: 'error'}), this.list, h('div', {class: 'row'}, kinds.map(button)));
    for (const file of files) {
      const isWhole = file.id !== '' && file.problem !== 'missing';
      const {status} = this.add(isWhole ? file : {...file, id: ''});
      replace(
          status, isWhole ? tag('done', translate('attachment_uploaded')) : fileProblem(translate('attachment_again')));
    }
  }

  get files(): AttachedFile[] {
    return this.entries.map(({file}) => file);
  }

  /// Reports each file that the node does not have yet.
  check(answers: Answers): void {
    for (const {file: {id, name}, element, isUploading} of this.entries)
      if (!id) answers.reject(element, translate(isUploading ? 'attachment_wait' : 'attachment_unfinished', {name}));
  }

  private add(file: AttachedFile): Entry {
    const click = () => {
      this.remove(entry);
      this.element.querySelector('input')?.focus();
    };
    const status = h('div', {role: 'status'});
    const remove = h('button', {type: 'button', class: 'link', click}, translate('remove'));
    const entry = {file, status, element: h('li', {}, fileTitle(file), remove, status)};
    this.entries.push(entry);
    this.list.append(entry.element);
    return entry;
  }

  private remove(entry: Entry): void {
    this.entries = this.entries.filter((other) => other !== entry);
    announceInput(entry.element);
    entry.element.remove();
  }

  /// A phone may give every photograph the same name, so only a failed upload is replaced by name.
  private choose(kind: AttachedFile['kind'], chosen: File): void {
    const name = uploadName(chosen.name);
    const failed = this.entries.find(
        ({file, isUploading}) => !file.id && !isUploading && file.name === name && file.size === chosen.size);
    if (failed) this.remove(failed);
    this.start(this.add({id: '', kind, name, size: chosen.size, sha256: ''}), chosen);
    announceInput(this.element);
  }

  /// A file that is refused before it has a digest would be refused again, so it gets no button to retry.
  private start(entry: Entry, chosen: File): void {
    const retry = h('button', {type: 'button', click: () => this.start(entry, chosen)}, translate('try_again'));
    const end = (outcome: Child) => {
      entry.isUploading = false;
      replace(entry.status, outcome);
      announceInput(entry.element);
    };
    entry.isUploading = true;
    replace(entry.status, transferBar(entry.file, 0));
    this.queue = this.queue.then(() => this.upload(entry, chosen))
                     .then(
                         () => end(tag('done', translate('attachment_uploaded'))),
                         (error: unknown) => end([fileProblem(messageOf(error)), entry.file.sha256 ? retry : null]));
  }

  private async upload(entry: Entry, chosen: File): Promise<void> {
    const {file, element, status} = entry;
    const {file_bytes_max: fileMax, application_bytes_max: totalMax, files_max: count} = this.limits;
    const inspected = file.size <= fileMax ? await inspectFile(chosen) : undefined;
    if (!inspected?.content) throw new Error(translate('attachment_too_large', {size: fileSize(fileMax)}));
    file.sha256 = inspected.digest;
    const same =
        this.entries.find(({file: other}) => other.id && other.name === file.name && other.sha256 === file.sha256);
    const others = this.files.filter((other) => other.id && other !== same?.file);
    if (others.length >= count || others.reduce((sum, {size}) => sum + size, file.size) > totalMax)
      throw new Error(translate('attachments_too_many', {count, size: fileSize(totalMax)}));
    file.id = await uploadAttachment(this.ledger, file, inspected.content, (sent) => {
      if (!element.isConnected) throw new Error(translate('attachment_again'));
      replace(status, transferBar(file, sent));
    });
    if (same && element.isConnected) this.remove(same);
  }
}
