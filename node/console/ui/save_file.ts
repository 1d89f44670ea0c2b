// Downloads content that the page has generated as a file.
import {h} from './dom';

export function saveFile(name: string, content: BlobPart[], type: string): void {
  const address = URL.createObjectURL(new Blob(content, {type}));
  h('a', {href: address, download: name}).click();
  URL.revokeObjectURL(address);
}
