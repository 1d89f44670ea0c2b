// The application form's section on references and attachments.
import {AttachmentLimits} from '../api/attachments';
import {Ledger} from '../api/ledger';
import {AttachedFile, Enclosures, Reference} from '../api/office';
import {Fields} from '../proof/wire';
import {h} from '../ui/dom';
import {field} from '../ui/fields';
import {translate} from '../words/words';

import {AttachmentField} from './attachment_field';
import {entriesOf, Section, sectionOf, textInput} from './controls';

const referenceKinds = ['invoice', 'air_waybill', 'licence', 'other'] as const;
/// The node's limit for a reference.
const referenceLettersMax = 100;

export interface EnclosuresSection extends Section {
  enclosures(): Required<Omit<Enclosures, 'consignee_erased'>>;
}

/// Returns one control for each kind. An application that a program submitted can have more.
function referenceInputs(given: Fields[]): {kind: Reference['kind'], input: HTMLInputElement}[] {
  return referenceKinds.flatMap((kind) => {
    const [first, ...further] = given.filter((one) => one['kind'] === kind).map(({text}) => text);
    return [first, ...further].map(
        (text) => ({kind, input: textInput(`reference_${kind}`, text, {maxlength: referenceLettersMax, dir: 'auto'})}));
  });
}

export function enclosuresSection(ledger: Ledger, limits: AttachmentLimits, values: Fields): EnclosuresSection {
  const inputs = referenceInputs(entriesOf(values['references']));
  const attached = new AttachmentField(ledger, limits, entriesOf(values['attachments']) as AttachedFile[]);
  const enclosures = () => ({
    references:
        inputs.map(({kind, input}) => ({kind, text: input.value.replace(/\s+/g, ' ').trim()})).filter(({text}) => text),
    attachments: attached.files
  });
  const fields = inputs.map(({kind, input}) => field(translate(`reference_${kind}`), input, {isOptional: true}));
  return {
    element: sectionOf('enclosures_title', h('div', {class: 'field-row pair'}, fields), attached.element),
    read: (answers) => {
      attached.check(answers);
      return {};
    },
    typed: enclosures,
    enclosures
  };
}
