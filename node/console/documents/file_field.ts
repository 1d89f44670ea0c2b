// The part of a form in which the user chooses a file, and then who may read it.
import {Ledger} from '../api/ledger';
import {h, replace} from '../ui/dom';
import {FieldError} from '../ui/fields';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

import {Attachment} from './attachments';
import {AudienceChoice, audienceChoice} from './audience';
import {FilePicker} from './file_picker';
import {ChosenFile, tooLargeText} from './files';
import {mayAddDocuments} from './records';

export interface FileFieldOptions {
  name: string;  ///< the prefix of the controls' names
  /// "never" only hashes the file. "optional" also offers to upload it. "always" requires a file and an audience.
  upload: 'never'|'optional'|'always';
  expected?: string|undefined;        ///< the digest that the file must have
  caution?: string|undefined;         ///< shown above the choice of audience
  readers?: () => Promise<string[]>;  ///< returns the further readers to suggest
  hashed?: (digest: string) => void;  ///< receives the file's digest, or an empty string if it was removed
}

export class FileField {
  readonly picker: FilePicker;
  /// Shows the choice of audience, or why the file cannot be uploaded. Place it below the picker.
  readonly details = h('div', {class: 'attach-details'});
  private audience: AudienceChoice|undefined;

  constructor(private readonly ledger: Ledger, private readonly options: FileFieldOptions) {
    const {name, expected} = options;
    this.picker = new FilePicker({name: `${name}-file`, expected, changed: (file) => this.update(file)});
  }

  check(errors: FieldError[]): void {
    this.picker.check(errors, this.options.upload === 'always');
    this.audience?.check(errors);
  }

  /// Returns undefined unless the user has chosen both a file and an audience.
  attachment(): Attachment|undefined {
    return this.audience?.attachment();
  }

  private async update(file: ChosenFile|undefined): Promise<void> {
    const {ledger, options: {name, upload, caution, readers, hashed}} = this;
    this.audience = undefined;
    replace(this.details);
    if (!file) return hashed?.('');
    if (upload === 'always' && !file.content) throw new Error(tooLargeText());
    if (upload === 'never' || !await mayAddDocuments(ledger)) {
      replace(this.details, h('small', {}, translate('attach_stays_here')));
    } else if (!file.content) {
      replace(this.details, alertBox('attention', tooLargeText(), ' ', translate('attach_stays_here')));
    } else {
      this.audience = await audienceChoice(
          ledger, file,
          {name: `${name}-audience`, mayStayPrivate: upload === 'optional', readers: await readers?.() ?? []});
      if (caution) this.audience.element.prepend(alertBox('attention', caution));
      replace(this.details, this.audience.element);
    }
    hashed?.(file.digest);
  }
}
