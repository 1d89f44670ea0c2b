// Under rules version 4, some mistakes in a recorded certificate need a new record. The old one is voided in the same
// envelope, so that it stays if the ledger refuses the new one.
import {Ledger} from '../api/ledger';
import {EventForm, eventForm} from '../forms/event_form';
import {afterPriceWarning} from '../forms/price_warning';
import {kindOf} from '../proof/prices';
import {reviewEvents} from '../signing/event_review';
import {h, replace} from '../ui/dom';
import {pageHead} from '../ui/layout';
import {openStep} from '../ui/step';
import {translate} from '../words/words';

import {Contents} from './contents';
import {openRecord, withoutLineAmounts} from './recording';

/// Opens the form as a step. Throws Refusal.
export async function recordAgain(ledger: Ledger, {certificate, actions: {actions}}: Contents): Promise<void> {
  const id = String(certificate['number']);
  const [schema, record = {}] = await Promise.all([ledger.schema(), ledger.record(`certificate/${id}`)]);
  const kind = kindOf(schema, {action: 'cert.record'});
  if (!kind) return;
  // The amendment's values have the prices that the record keeps confidential.
  const amended = actions.find(({event}) => event === 'cert.amend_record')?.values;
  const presets = {
    values: withoutLineAmounts({...record, ...amended, number: String(certificate['printed_number'])}),
    about: id,
    info: translate('record_again_text'),
    moreFields: schema.messages['CertificateVoidRecord']?.filter(({json}) => json === 'cause') ?? [],
    required: ['cause']
  };
  const review = async (form: EventForm) => {
    const {cause = '', ...recording} = form.read();
    await reviewEvents(ledger, [{action: 'cert.void_record', number: id, cause}, recording], {
      done: () => void openRecord(ledger, String(recording['number'])),
      saved: form.saved,
      attachments: await form.attachments(),
      signLabel: translate('record_again_sign')
    });
  };
  const place = h('div');
  const head = pageHead(translate('do_record_again'), {lead: id});
  replace(openStep(), h('div', {class: 'narrow stack'}, head, place));
  head.querySelector('h1')?.focus();
  await afterPriceWarning(
      ledger, place, () => replace(place, eventForm(ledger, schema, kind, presets, review).element));
}
