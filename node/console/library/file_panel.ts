// Downloads a document's file, and saves or draws it only if it has the proven digest. Pages can sign, so a file never
// opens in a frame or a tab, and its blob never has a type that a browser would run.
import {Ledger} from '../api/ledger';
import {safeExtension, typeOf} from '../documents/files';
import {download} from '../documents/transfer';
import {Fields} from '../proof/wire';
import {Child, h, replace} from '../ui/dom';
import {messageOf} from '../ui/fields';
import {icon} from '../ui/icons';
import {progressBar} from '../ui/progress';
import {saveFile} from '../ui/save_file';
import {alertBox} from '../ui/status';
import {fileSize, TextKey, translate} from '../words/words';

/// The longer side of a drawn image, in pixels. Phones cannot allocate much larger canvases.
const imageSideMax = 2_400;

/// Draws a JPEG or PNG file on a canvas, which has no address that the user could open in a tab. Throws for any other
/// content.
async function drawImage(bytes: Uint8Array, declared: string): Promise<HTMLCanvasElement> {
  const type = typeOf(bytes);
  const isImage = type === declared && (type === 'jpeg' || type === 'png');
  const image = isImage && await createImageBitmap(new Blob([bytes], {type: `image/${type}`})).catch(() => undefined);
  if (!image) throw new Error(translate('document_not_an_image'));
  const scale = Math.min(1, imageSideMax / Math.max(image.width, image.height));
  const [width, height] = [Math.ceil(image.width * scale), Math.ceil(image.height * scale)];
  const canvas = h('canvas', {width, height, role: 'img', 'aria-label': translate('document_image')});
  canvas.getContext('2d')?.drawImage(image, 0, 0, width, height);
  image.close();
  return canvas;
}

export class FilePanel {
  /// Shows the progress and the result.
  readonly element = h('div', {class: 'file-result stack', role: 'status'});
  readonly buttons: HTMLButtonElement[];
  private verified: Uint8Array|undefined;

  /// Any signers in `record` must come from a proof. `stem` is the name of the saved file, without its extension.
  constructor(private readonly ledger: Ledger, private readonly record: Fields, private readonly stem: string) {
    const button = (text: TextKey, isPrimary: boolean, use: (bytes: Uint8Array) => Promise<Child>) =>
        h('button', {type: 'button', class: isPrimary && 'primary', click: () => void this.run(use)},
          isPrimary ? icon('download') : null, translate(text));
    this.buttons = [button('document_download', true, async (bytes) => this.save(bytes))];
    const type = String(record['type']);
    if (type === 'jpeg' || type === 'png')
      this.buttons.push(
          button('document_show_image', false, async (bytes) => [this.match(), await drawImage(bytes, type)]));
  }

  private match(...more: Child[]): HTMLElement {
    const isSigned = this.record['review_signers'] !== undefined;
    return alertBox('done', h('b', {}, translate(isSigned ? 'report_file_matches' : 'document_matches')), more);
  }

  private save(bytes: Uint8Array): Child {
    const declared = String(this.record['type']);
    const name = `${this.stem.replace(/[^\w-]+/g, '-')}.${safeExtension(bytes, declared)}`;
    saveFile(name, [bytes], 'application/octet-stream');
    return [
      this.match(h('p', {}, translate('document_saved_as'), ' ', h('bdi', {}, name))),
      declared === 'other' || declared === typeOf(bytes) ? null :
                                                           alertBox('attention', translate('document_wrong_format'))
    ];
  }

  private async run(use: (bytes: Uint8Array) => Promise<Child>): Promise<void> {
    const id = {party: String(this.record['party']), digest: String(this.record['digest'])};
    const total = Number(this.record['bytes']);
    const report = (done: number) => replace(
        this.element,
        progressBar(done, total, translate('document_downloading', {done: fileSize(done), total: fileSize(total)})));
    for (const button of this.buttons) button.disabled = true;
    try {
      report(0);
      this.verified ??= await download(this.ledger, id, total, report);
      replace(this.element, await use(this.verified));
    } catch (error) {
      replace(this.element, alertBox('blocked', h('p', {class: 'reason'}, messageOf(error))));
    }
    for (const button of this.buttons) button.disabled = false;
  }
}
