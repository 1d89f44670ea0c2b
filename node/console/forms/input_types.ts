// The types that all inputs of a generated form share.
import {Ledger, Row} from '../api/ledger';
import {Attachment} from '../documents/attachments';
import {Field, Fields, Json} from '../proof/wire';
import {FieldError} from '../ui/fields';

/// What the inputs of one form share.
export interface FormContext {
  ledger: Ledger;
  event: string;
  participants: Row<'participants'>[];  ///< empty until they are loaded; country codes can be parsed without them
  current: () => Fields;                ///< returns the valid values that the form has now
  hidden: Fields;                       ///< the preset values that the form does not show
  /// One function for each file chooser. It returns the file if the user has chosen to upload it.
  attachments: (() => Attachment | undefined)[];
}

/// A field at its place in a form.
export interface Slot {
  field: Field;
  scope: string;  ///< see records/labels.ts
  name: string;   ///< the control's name
  preset: Json|undefined;
  isRequired: boolean;
}

export interface Input {
  element: HTMLElement;
  /// Returns the parsed value, or undefined if there is none. Appends to `errors` what is missing or malformed.
  read(errors: FieldError[]): Json|undefined;
  /// Returns the unparsed input, which can later be a form's initial value.
  typed(): Json;
  /// Returns the controls by the path of their value, where `path` is the path of this input.
  controls(path: string): [string, HTMLElement][];
}
