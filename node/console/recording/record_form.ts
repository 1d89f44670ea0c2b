// The importing officer's path from a printed certificate to its signed record.
import {correctionPage} from '../api/corrections';
import {Ledger, Refusal, unlessRefused} from '../api/ledger';
import {ForeignParty} from '../api/office';
import {certificateNumber, plainSigns} from '../formats/codes';
import {FormContext as InputContext} from '../forms/input_types';
import {afterPriceWarning} from '../forms/price_warning';
import {recordingAdvice, wantedCause} from '../forms/recording_advice';
import {fieldErrorOf} from '../forms/refusals';
import {typedFacts} from '../issuing/application_summary';
import {controlsByPath, sectionForm} from '../issuing/certificate_form';
import {textOf, textsOf} from '../issuing/controls';
import {countryText, FormContext, loadFormContext, traderText} from '../issuing/form_context';
import {Fields} from '../proof/wire';
import {complete} from '../signing/completion';
import {reviewEvents, ReviewOptions} from '../signing/event_review';
import {ownRecordIds} from '../signing/recorded_exporter';
import {Child, h, link, replace} from '../ui/dom';
import {Answers, FieldError} from '../ui/fields';
import {card, pageHead} from '../ui/layout';
import {navigate} from '../ui/router';
import {translate} from '../words/words';

import {recordSections, unenrolledImporter} from './record_fields';
import {loadStart, Start} from './record_start';

/// Replaces codes and pseudonyms with names.
function withNames(context: FormContext, values: Fields): Fields {
  // The form splits the list of origins at commas, which some names contain.
  const originText = (code: string) => countryText(context, 'origin', code).replace(/.*[,،、].*/, code);
  return {
    ...values,
    importer_trader: traderText(context, textOf(values['importer_trader'])) || textOf(values['importer_name']),
    origins: textsOf(values['origins']).map(originText)
  };
}

function namesCard({name, address}: ForeignParty, importer: string): Child {
  if (name === '') return null;
  const details = typedFacts([
    [translate('list_exporting_company'), name], [translate('recording_exporter_address'), address],
    [translate('list_importing_company'), importer]
  ]);
  return card(translate('register_names'), details, h('small', {}, translate('consignee_is_private')));
}

/// Opens the participant's newest record of a printed number, with the form for the next step.
async function openRecord(ledger: Ledger, number: string, step: 'confirm'|'hold'): Promise<void> {
  navigate(`/certificate/${(await ownRecordIds(ledger, number))[0] ?? number}?${step}`);
}

/// `typed` is the unparsed input, which also has the answers that are not signed. Throws Refusal.
async function review(
    context: FormContext, {draftId, replaces}: Start, {cause = '', ...event}: Fields, typed: Fields,
    options: Pick<ReviewOptions, 'saved'|'attachments'>): Promise<void> {
  const {ledger, storesNames} = context;
  const text = (name: string) => storesNames ? textOf(typed[name]).trim() : '';
  const exporter = {name: text('exporter_name'), address: text('exporter_address')};
  const importer = unenrolledImporter(context, text('importer_trader'));
  const totalDiffers = typed['total_differs'] === true;
  // The node decides how many leading zeros the number has. It can refuse a malformed one, which the review reports.
  const [spelled] = await unlessRefused(complete(ledger, [{action: 'cert.record', number: event['number'] ?? ''}]), []);
  const number = String((spelled?.event ?? event)['number']);
  const done: ReviewOptions['done'] = (_, correction) => correction ?
      navigate(correctionPage(correction.id)) :
      void openRecord(ledger, number, totalDiffers ? 'hold' : 'confirm');
  return reviewEvents(ledger, replaces ? [{action: 'cert.void_record', number: replaces, cause}, event] : [event], {
    ...options,
    ...replaces ? {signLabel: translate('record_again_sign')} : {},
    done,
    followUp: {draftId, recordedExporter: exporter.name ? {number, exporter, importer} : undefined},
    content: namesCard(exporter, importer),
    warnings: totalDiffers ? [translate('recording_total_advice')] : [],
    draftFields: {
      exporter_name: exporter.name,
      exporter_address: exporter.address,
      importer_name: importer,
      total_differs: totalDiffers
    }
  });
}

/// Places a refusal at its field. If the ledger asks for a reason, that field appears and gets the error.
function refusalIn(context: FormContext, form: HTMLElement, event: Fields, error: unknown): FieldError {
  const controls = controlsByPath(context, 'cert.record', form);
  const placed = fieldErrorOf(error, {...controls, ...event['exporter'] ? {} : {exporter: controls['number']}});
  if (!(error instanceof Refusal) || !recordingAdvice(error) || error.reason === 'UNKNOWN_TRADER') return placed;
  const number = encodeURIComponent(String(event['number']));
  const cause = wantedCause(error);
  const control = cause && form.querySelector<HTMLElement>(`[name=${cause}]`);
  if (!control) {
    // An incident report needs a well-formed number too.
    const report = link(`/events/incident.report/${number}`, translate('do_incident_report'));
    return {...placed, spansFields: true, remedy: error.reason === 'MALFORMED_NUMBER' ? null : h('p', {}, report)};
  }
  control.closest('.field')?.removeAttribute('hidden');
  const earlier = h('p', {}, link(`/certificate/${number}`, translate('recording_open_earlier')));
  return {...placed, control, remedy: cause === 'duplicate_cause' ? earlier : null};
}

/// Some governments print only digits, but the ledger's numbers start with a country's code.
function addCountryCode(form: HTMLElement, event: Fields, {errors}: Answers): void {
  const digits = plainSigns(textOf(event['number']));
  if (!/^\d+$/.test(digits)) return;
  if (event['exporter']) {
    const {number, meant} = certificateNumber(`${event['exporter']}-${digits}`);
    event['number'] = number ?? meant ?? digits;
  } else {
    const control = form.querySelector<HTMLElement>('[name=number]') ?? undefined;
    errors.unshift({control, message: translate('recording_code_missing')});
  }
}

function recordForm(context: FormContext, start: Start): HTMLFormElement {
  const files: InputContext['attachments'] = [];
  const form: HTMLFormElement = sectionForm(context, {
    values: withNames(context, start.values),
    subject: start.subject,
    sections: (values) => recordSections(context, values, !!start.replaces, files),
    check: (event, answers) => addCountryCode(form, event, answers),
    submit: (event, saved, typed) => {
      const attachments = files.flatMap((chosen) => chosen() ?? []);
      return review(context, start, {action: 'cert.record', ...event}, typed, {saved, attachments})
          .catch((error: unknown) => [refusalIn(context, form, event, error)]);
    }
  });
  form.classList.add('certificate', 'recording');
  return form;
}

/// Shows the form as a page. `number` may be empty. Throws like loadStart().
export async function showRecordForm(
    ledger: Ledger, page: HTMLElement, number: string, query: URLSearchParams): Promise<void> {
  const [context, start] = await Promise.all([loadFormContext(ledger), loadStart(ledger, number, query)]);
  const head = start.replaces ? pageHead(translate('do_record_again'), {lead: start.replaces}) :
                                pageHead(translate('queue_record_printed'), {lead: translate('recording_lead')});
  const place = h('div', {class: 'stack'});
  replace(page, h('div', {class: 'narrow stack'}, head, place));
  await afterPriceWarning(ledger, place, () => replace(place, start.note, recordForm(context, start)));
}
