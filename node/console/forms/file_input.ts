// Adds a file chooser to the input of a digest in a generated form.
import {FileField} from '../documents/file_field';
import {reportReaders} from '../documents/reports';
import {Field} from '../proof/wire';
import {h} from '../ui/dom';
import {translate} from '../words/words';

import {FormContext, Input, Slot} from './input_types';

/// Returns true if the user can fill the field by choosing a file. A team member who signs a report only hashes it.
export function isFileDigest(event: string, field: Field): boolean {
  return field.of_document === true || (event === 'review.sign' && field.json === 'digest');
}

/// Returns `text`, the input for a typed digest, with a file chooser. Adds the file to the form's attachments.
export function withFileChooser(context: FormContext, {field, name}: Slot, text: Input): Input {
  const {ledger, event, hidden} = context;
  const input = text.element.querySelector('input') as HTMLInputElement;
  const hashed = (digest: string) => {
    input.value = digest;
    input.readOnly = digest !== '';
    input.dispatchEvent(new Event('input', {bubbles: true}));
  };
  const readers = async () =>
      event === 'review.report' ? reportReaders(ledger, hidden['id'] ?? context.current()['id']) : [];
  const caution = field.json === 'scan_digest' ? translate('attach_scan_caution') : undefined;
  const file =
      new FileField(ledger, {name, upload: field.of_document ? 'optional' : 'never', caution, readers, hashed});
  input.placeholder = translate('attach_or_type');
  input.parentElement?.before(file.picker.element);
  const element = h('div', {class: 'attach'}, text.element, file.details);
  file.picker.acceptDrops(element);
  // The line of a list is no longer on the page once the user has removed it.
  context.attachments.push(() => element.isConnected ? file.attachment() : undefined);
  const read: Input['read'] = (errors) => {
    const before = errors.length;
    file.check(errors);
    return text.read(errors.length > before ? [] : errors);
  };
  return {...text, element, read};
}
