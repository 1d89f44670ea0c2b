// Attachments: the documents that are added in the same envelope as the event that cites them.
import {Ledger} from '../api/ledger';
import {Fields} from '../proof/wire';
import {Child, h} from '../ui/dom';
import {FieldError} from '../ui/fields';
import {card} from '../ui/layout';
import {Progress} from '../ui/progress';
import {fileSize, translate} from '../words/words';

import {formatAndSize} from './records';
import {copiesNotice, upload} from './transfer';

export const audiences = ['participants', 'members', 'public'] as const;
export type Audience = typeof audiences[number];

export interface Attachment {
  name: string;  ///< names the file for the user; it is never sent
  digest: string;
  bytes: number;
  type: string;
  content?: Blob|undefined;  ///< the file to upload; absent if only the audience of a document changes
  audience: Audience;
  readers: Map<string, string>;  ///< the names of the further readers, by code
  review?: string|undefined;     ///< the published review whose report the file is
}

/// A part of a form that adds documents.
export interface AttachmentSource {
  element?: HTMLElement;
  /// Appends to `errors` what is missing.
  check?: (errors: FieldError[]) => void;
  /// Returns the attachments once check() has found no error. Throws if it cannot get a file.
  attachments: () => Promise<Attachment[]>;
}

/// Returns one attachment for each file. Throws if the user gave one file different readers in two fields.
export function distinctAttachments(all: Attachment[]): Attachment[] {
  const access = ({audience, readers}: Attachment) => [audience, ...readers.keys()].join();
  return all.filter((one) => {
    const first = all.find(({digest}) => digest === one.digest) ?? one;
    if (access(first) !== access(one)) throw new Error(translate('attach_conflict', {name: one.name}));
    return first === one;
  });
}

export function additionOf({digest, bytes, type, audience, readers, review}: Attachment): Fields {
  return {
    action: 'document.add',
    digest,
    bytes,
    type,
    audience,
    readers: [...readers.keys()],
    ...review ? {review} : {}
  };
}

/// Returns the review step's warning on who will be able to read the file.
export function audienceWarning({name, audience, readers}: Attachment): Child {
  const names = [...readers.values()].join(' · ');
  return [
    h('b', {}, h('bdi', {}, name)), h('p', {}, translate(`audience_${audience}_warning`)),
    names && audience !== 'public' ? h('p', {}, translate('readers_warning', {names})) : null,
    h('p', {}, translate('copies_cannot_be_recalled'))
  ];
}

/// Renders all that the attachment's `document.add` signs, for the review step.
export function attachmentCard({name, digest, bytes, type, content, audience, readers, review}: Attachment): Child {
  const rows: [string, Child][] = [
    [translate('document_file'), [h('bdi', {}, name), h('small', {}, formatAndSize({type, bytes}))]],
    [translate('field_audience'), translate(`audience_${audience}`)],
    [translate('field_readers'), [...readers.values()].join(' · ')],
    [translate('field_document_review'), review],
    [translate('field_digest'), h('code', {dir: 'ltr'}, digest)],
  ];
  const row = ([label, value]: [string, Child]) =>
      value ? h('tr', {}, h('th', {scope: 'row'}, label), h('td', {}, value)) : null;
  return card(translate(content ? 'attach_card' : 'document_change'), h('table', {class: 'fields'}, rows.map(row)));
}

/// Uploads the attachments' files one after another. It is safe to repeat. Throws Refusal.
export async function uploadAll(
    ledger: Ledger, all: Pick<Attachment, 'digest'|'content'>[], progress: Progress): Promise<void> {
  const total = all.reduce((sum, {content}) => sum + (content?.size ?? 0), 0);
  let before = 0;
  const report = (bytes: number) => progress(
      before + bytes, total, translate('attach_uploading', {done: fileSize(before + bytes), total: fileSize(total)}));
  for (const {digest, content} of all) {
    if (!content) continue;
    report(0);
    await upload(ledger, digest, content, report);
    before += content.size;
  }
}

/// Renders a line for each uploaded file, with its link and its copies.
export function uploadedLines(ledger: Ledger, all: Pick<Attachment, 'name'|'digest'|'content'>[]): Child {
  const party = ledger.key?.party ?? '';
  return all.filter(({content}) => content)
      .map(
          ({name, digest}) =>
              h('p', {class: 'uploaded'}, h('a', {href: `/document/${party}-${digest}`}, h('bdi', {}, name)),
                copiesNotice(ledger, {party, digest})));
}
