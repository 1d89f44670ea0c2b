// The certificate form's section on the number and the dates, which the console fills in and only an officer sees.
import {newNumber} from '../formats/values';
import {Fields} from '../proof/wire';
import {nextNumber} from '../records/next_number';
import {complete} from '../signing/completion';
import {h} from '../ui/dom';
import {Answers, field} from '../ui/fields';
import {translate} from '../words/words';

import {Section, sectionOf, textInput, textOf} from './controls';
import {FormContext} from './form_context';

/// Returns the next number, with the dates of a certificate that is issued today. Throws Refusal.
export async function numberAndDates(context: FormContext): Promise<Fields> {
  const number = await nextNumber(context);
  const [begun] = await complete(context.ledger, [{action: 'cert.issue', number}]);
  return {number, issue_date: begun?.event['issue_date'] ?? '', expiry_date: begun?.event['expiry_date'] ?? ''};
}

/// `defaults` is the result of numberAndDates(). Saved input omits the defaults, which are stale on another day.
export function numberSection(context: FormContext, defaults: Fields, given: Fields): Section {
  const values = {...defaults, ...given};
  const number = textInput('number', values['number']);
  const issued = textInput('issue_day', values['issue_date'], {type: 'date'});
  const expires = textInput('expiry_day', values['expiry_date'], {type: 'date'});
  const lateCause = textInput('late_cause', values['late_cause']);
  // The expiry date moves with the issue date, until the officer changes it.
  let isExpirySet = expires.value !== defaults['expiry_date'];
  expires.addEventListener('input', () => isExpirySet = true);
  issued.addEventListener('input', async () => {
    const date = issued.value;
    if (isExpirySet || !date) return;
    // If the request is slow or fails, the review fills in the empty field.
    expires.value = '';
    const event = {action: 'cert.issue', number: textOf(defaults['number']), issue_date: date};
    const [dated] = await complete(context.ledger, [event]).catch(() => []);
    if (!isExpirySet && issued.value === date) expires.value = textOf(dated?.event['expiry_date']);
  });
  const late =
      h('details', {class: 'stack', open: lateCause.value !== ''}, h('summary', {}, translate('late_entry')),
        field(translate('field_late_cause'), lateCause, {hint: translate('late_entry_hint'), isOptional: true}));
  issued.addEventListener('input', () => {
    if (issued.value && issued.value < textOf(defaults['issue_date'])) late.open = true;
  });
  const element = sectionOf(
      'section_number',
      h('div', {class: 'field-row dates'}, field(translate('paper_number'), number),
        field(translate('paper_issued'), issued), field(translate('details_valid_until'), expires)),
      context.fields.has('late_cause') ? late : null);
  const read = (answers: Answers) => ({
    number: answers.required(number, 'certificate_number_missing', newNumber),
    issue_date: answers.optional(issued, String),
    expiry_date: answers.optional(expires, String),
    late_cause: answers.optional(lateCause, String),
  });
  const typed = () => {
    const all = {number, issue_date: issued, expiry_date: expires, late_cause: lateCause};
    return Object.fromEntries(Object.entries(all)
                                  .filter(([name, {value}]) => value !== (defaults[name] ?? ''))
                                  .map(([name, {value}]) => [name, value]));
  };
  return {element, read, typed};
}
