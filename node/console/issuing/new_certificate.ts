// The officer's path from the certificate form to a signed certificate.
import {SavedInput} from '../account/saved_input';
import {Ledger} from '../api/ledger';
import {ApplicationContent, ForeignParty} from '../api/office';
import {consigneeWarning} from '../forms/consignee_check';
import {afterPriceWarning} from '../forms/price_warning';
import {Fields} from '../proof/wire';
import {sharedDrafts} from '../signing/drafts';
import {reviewEvent} from '../signing/event_review';
import {Child, h, replace} from '../ui/dom';
import {card} from '../ui/layout';
import {navigate} from '../ui/router';
import {alertBox} from '../ui/status';
import {showNotice} from '../ui/step';
import {translate} from '../words/words';

import {typedFacts} from './application_summary';
import {certificateForm, formValues} from './certificate_form';
import {textOf} from './controls';
import {copyOfCertificate, reexportOf} from './copies';
import {FormContext} from './form_context';
import {numberAndDates, numberSection} from './number_section';

/// What the form starts from.
interface Start {
  values: Fields;
  note?: Child;  ///< says where the values come from
  draftId?: number;
}

/// Renders the consignee for the review step, or null if there is none.
export function consigneeCard({name, address}: ForeignParty): HTMLElement|null {
  if (name === '') return null;
  const details = typedFacts([[translate('consignee_name'), name], [translate('consignee_address'), address]]);
  return card(translate('consignee'), details, h('small', {}, translate('consignee_is_private')));
}

/// Opens a certificate that was just signed.
export function openIssued({number}: Fields): void {
  showNotice(translate('certificate_signed', {number: String(number)}));
  navigate(`/certificate/${number}`);
}

async function startFromDraft(ledger: Ledger, id: number): Promise<Start> {
  const draft = (await sharedDrafts(ledger)).find((one) => one.id === id && one.event['action'] === 'cert.issue');
  if (!draft) return {values: {}, note: alertBox('attention', translate('certificate_draft_gone'))};
  return {values: draft.event, draftId: id, note: alertBox('progress', translate('certificate_draft_opened'))};
}

/// Returns the start that the address asks for with `copy`, `source` or `reexport`, if any. Throws Refusal.
export async function startFromLink(context: FormContext, query: URLSearchParams): Promise<Start|undefined> {
  const [number, sources] = [query.get('copy'), query.getAll('source')];
  if (query.has('reexport')) return {values: {basis: 'reexport', exporter_trader: query.get('reexport')}};
  if (!number) return sources.length > 0 ? {values: await reexportOf(context, sources)} : undefined;
  const values = await copyOfCertificate(context, number);
  return values ? {values, note: alertBox('progress', translate('copied_from_certificate', {number}))} :
                  {values: {}, note: alertBox('attention', translate('copy_not_found', {number}))};
}

/// Shows the form in `place`. `query` may name a `draft`, a certificate to `copy`, or each `source` of a re-export.
/// Throws Refusal.
export async function showCertificateForm(
    context: FormContext, place: HTMLElement, query: URLSearchParams): Promise<void> {
  const {ledger} = context;
  const [defaults, start] = await Promise.all([
    numberAndDates(context),
    query.has('draft') ? startFromDraft(ledger, Number(query.get('draft'))) : startFromLink(context, query)
  ]);
  const {values = {}, note, draftId} = start ?? {};
  const subject = {form: 'cert.issue', about: draftId === undefined ? '' : 'draft', link: start ? String(query) : ''};
  const submit = async ({event: typed, consignee}: ApplicationContent, saved: SavedInput) => {
    const digest = textOf(values['private_digest']);
    const event = {action: 'cert.issue', ...typed, ...digest ? {private_digest: digest} : {}};
    return reviewEvent(ledger, event, {
      done: openIssued,
      followUp: {draftId, certificate: {number: String(typed['number']), consignee}},
      saved,
      warnings: await consigneeWarning(ledger, event, consignee.name),
      content: consigneeCard(consignee),
      hasConsigneeName: consignee.name !== '',
      draftFields: consignee.name === '' ? {} : formValues({event: {}, consignee})
    });
  };
  const open = () => {
    const form = certificateForm(context, {
      values,
      subject,
      asksExporter: true,
      lastSections: (given) => [numberSection(context, defaults, given)],
      footnote: translate('certificate_form_footnote'),
      submit
    });
    replace(place, note, form);
    if (query.has('copy')) form.querySelector<HTMLElement>('[name="hs_lines[0].weight_centicarats"]')?.focus();
  };
  await afterPriceWarning(ledger, place, open);
}
