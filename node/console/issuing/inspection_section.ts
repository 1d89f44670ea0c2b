// The fields in which the approving officer enters what the inspection found. They never start with the trader's
// figures.
import {Inspection} from '../api/office';
import {plainAmount} from '../formats/values';
import {Fields, hundredths} from '../proof/wire';
import {h} from '../ui/dom';
import {Answers, field} from '../ui/fields';
import {translate} from '../words/words';

import {messageLettersMax} from './application_form';
import {parseWeight, Section, sectionOf, textInput, textOf} from './controls';
import {parseParcels} from './goods_section';

export interface InspectionSection extends Section {
  /// Returns the inspection, and reports each invalid answer to `answers`.
  inspection(answers?: Answers): Inspection;
}

function parseValuation(text: string): string {
  const value = plainAmount(text, 'value_cents');
  if (hundredths(value) === 0n) throw new Error(translate('inspection_value_zero'));
  return value;
}

/// `values` has what this officer has typed before. If `isOptional`, any field may stay empty.
export function inspectionSection(values: Fields, isOptional = false): InspectionSection {
  const input = (name: string, inputmode: string) => textInput(name, values[name], {inputmode});
  const weight = input('inspected_carats', 'decimal');
  const parcels = input('inspected_parcels', 'numeric');
  const value = input('inspected_usd', 'decimal');
  const finding = h('textarea', {name: 'inspected_finding', rows: 2, maxlength: messageLettersMax, dir: 'auto'});
  finding.value = textOf(values[finding.name]);
  const inspection = (answers = new Answers()): Inspection => {
    const text = finding.value.replace(/\t/g, ' ').trim();
    const carats = text || isOptional ? answers.optional(weight, parseWeight) :
                                        answers.required(weight, 'inspection_weight_missing', parseWeight);
    const counted = text || isOptional ? answers.optional(parcels, parseParcels) :
                                         answers.required(parcels, 'inspection_parcels_missing', parseParcels);
    return {
      carats,
      parcels: counted ? Number(counted) : undefined,
      usd: answers.optional(value, parseValuation),
      finding: text
    };
  };
  return {
    element: sectionOf(
        'inspection_title', h('p', {class: 'soft'}, translate('inspection_lead')),
        h('div', {class: 'field-row inspected'}, field(translate('inspection_weight'), weight, {isOptional}),
          field(translate('field_counted_parcels'), parcels, {isOptional}),
          field(translate('inspection_value'), value, {isOptional: true})),
        field(translate('inspection_finding'), finding, {isOptional: true})),
    read: (answers) => {
      inspection(answers);
      return {};
    },
    typed: () => Object.fromEntries([weight, parcels, value, finding].map((control) => [control.name, control.value])),
    inspection
  };
}
