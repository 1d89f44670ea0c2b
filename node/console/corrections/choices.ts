// The page "Correct a mistake": what the node offers this office, and what needs another office.
import {Blocked, choiceOf, choicePage, Offer, recordPage, Step} from '../api/corrections';
import {refusalMessage, Row} from '../api/ledger';
import {optional} from '../api/optional_data';
import {contactLink} from '../checking/verdict';
import {nameButton, sides} from '../forms/name_form';
import {correctionAdvice, withoutEventNames} from '../forms/refusals';
import {Fields, hundredths} from '../proof/wire';
import {differenceText, stepName} from '../records/correction_changes';
import {missingTexts, openCorrections, partyName, signerText} from '../records/correction_status';
import {Child, h, replace} from '../ui/dom';
import {choiceField, formCard, unsaved} from '../ui/fields';
import {backLink, pageHead} from '../ui/layout';
import {navigate} from '../ui/router';
import {alertBox} from '../ui/status';
import {capitalized, carats, day, moment, optionalText, translate, translateName} from '../words/words';

import {besideSummary, Subject} from './subject';

/// Returns the text PREFIX_KIND, in its wording for this kind of record if it has one.
function textFor({record, certificate}: Subject, prefix: string, kind: string): string {
  const variant =
      certificate?.['printed_number'] ? 'recorded' : record.split('/')[0]?.replace('trade-', '').replace('-', '_');
  return optionalText(`${prefix}_${kind}_${variant}`) ?? optionalText(`${prefix}_${kind}`) ?? '';
}

export const offerTitle = (subject: Subject, {kind}: Offer|Blocked) => textFor(subject, 'do_fix', kind);

function stepText({names}: Subject, {step, by, holder, at}: Step): string {
  return translate('correct_step_by', {step: stepName(step), time: moment(at), who: signerText(names, by, holder)});
}

function deliveryText({carats: weight, receipt_date: date}: Fields): string {
  return translate('correct_delivery', {weight: carats(Number(hundredths(String(weight)))), date: day(String(date))});
}

/// Says what an offer does, and whose signatures it needs.
export function offerText(subject: Subject, {kind, values, fields, step, state, needs, changes = []}: Offer): Child {
  const sentences = [
    values['supplement'] && kind !== 'split' ? deliveryText(values) : '',
    kind === 'undo' && step ? stepText(subject, step) : textFor(subject, 'fix', kind),
    fields.includes('importer') ? translate('fix_redirect') : '',
    state && state !== subject.certificate?.['state'] ?
        translate('correct_new_state', {state: capitalized(translateName(state))}) :
        ''
  ];
  const returned = changes.filter(({field, after}) => field === 'source' && after === '');
  return [
    h('span', {class: 'soft'}, sentences.join(' ')),
    returned.map((change) => h('small', {}, h('bdi', {}, change.of), ': ', differenceText(change))),
    missingTexts(needs, subject.names)
        .map((signer) => h('small', {class: 'warn'}, translate('correct_also_signs', {signer})))
  ];
}

function choiceForm(subject: Subject): HTMLElement {
  const {record, corrections: {offers}} = subject;
  const [first] = offers;
  if (!first) return alertBox('progress', translate('correct_no_offers'));
  if (offers.length === 1)
    return h(
        'section', {class: 'card pad stack'}, h('p', {}, offerText(subject, first)),
        h('p', {},
          h('a', {href: choicePage(record, choiceOf(first)), class: 'btn primary big'}, offerTitle(subject, first))));
  const label = (offer: Offer) => h('span', {}, h('b', {}, offerTitle(subject, offer)), offerText(subject, offer));
  const question = translate('correct_question');
  const {element, value} = choiceField(question, 'kind', offers.map((offer) => [choiceOf(offer), label(offer)]));
  element.classList.add('options', 'offers');
  return formCard(unsaved, element, translate('go_on'), async () => {
    const chosen = offers.find((offer) => choiceOf(offer) === value());
    return chosen ? navigate(choicePage(record, choiceOf(chosen))) :
                    [{control: element, message: translate('choice_missing', {field: question})}];
  });
}

/// Renders the buttons that change a name, which is not on the ledger and needs no signature.
function nameButtons({ledger, certificate, names, record}: Subject): Child {
  const done = () => navigate(recordPage(record));
  const buttons =
      certificate ? sides.flatMap((side) => nameButton(ledger, certificate, names.companies, side, done) ?? []) : [];
  return buttons.length > 0 ? h('div', {class: 'card pad name-controls'}, buttons) : null;
}

/// Renders the published contact of the office that entered the step, or else another of its participant.
function contactOf(contacts: Row<'contacts_offices'>[], {participant, step}: Blocked): Child {
  const own = contacts.filter((row) => row['participant'] === participant);
  const row = own.find(({office}) => office === step?.holder) ?? own.find(({office}) => !office) ?? own[0];
  if (!row) return h('p', {class: 'soft'}, translate('correct_no_contact'));
  const links = (['email', 'phone', 'website'] as const).map((kind) => contactLink(kind, row[kind]));
  return h('p', {class: 'contact'}, h('b', {}, translate('correct_contact')), h('bdi', {}, row['name']), links);
}

function obstacleText(subject: Subject, {why, step, participant, refusal}: Blocked): string {
  if (why === 'later_step' && step) return `${stepText(subject, step)} ${translate('correct_undo_first')}`;
  if (why === 'other_party') return translate('correct_only_other', {who: partyName(subject.names, participant)});
  // The usual advice for this reason blames the certificate's status, which is seldom what blocks a correction.
  const advice = refusal?.reason === 'WRONG_STATE' ? translate('correct_not_offered') :
                                                     refusal && correctionAdvice(refusal.reason, refusal.field);
  const message = capitalized(refusal?.message ?? '');
  return withoutEventNames(advice ? `${advice}\n${message}` : refusalMessage(refusal && {...refusal, message}));
}

/// Lists blocked corrections by their obstacle.
function obstacles(subject: Subject, title: string, all: Blocked[], contacts?: Row<'contacts_offices'>[]): Child {
  if (all.length === 0) return null;
  const item = (one: Blocked) =>
      h('li', {}, one.undoes ? translate('correct_undo_step', {step: stepName(one.undoes)}) : offerTitle(subject, one));
  const group = (text: string) => {
    const same = all.filter((one) => obstacleText(subject, one) === text);
    const list = h('ul', {class: 'bullets'}, same.map(item));
    return same[0]?.refusal ? [list, h('small', {class: 'remark'}, text)] : [h('p', {}, text), list];
  };
  const parties = all.filter((one) => one === all.find(({participant}) => participant === one.participant));
  return h(
      'section', {class: 'obstacles'}, h('h2', {}, title),
      [...new Set(all.map((one) => obstacleText(subject, one)))].map(group),
      contacts && parties.map((one) => contactOf(contacts, one)));
}

/// `notice` appears above the choices.
export async function showChoices(subject: Subject, page: HTMLElement, notice: Child): Promise<void> {
  const {ledger, record, id, corrections, names} = subject;
  const foreign = corrections.blocked.filter(({participant}) => participant && participant !== ledger.key?.party);
  const contacts = foreign.length > 0 ? await optional(ledger.query('contacts_offices'), undefined) : undefined;
  replace(
      page, backLink(recordPage(record), translate('correct_back_to', {id})),
      pageHead(translate('correct_title'), {lead: translate('correct_lead')}),
      besideSummary(
          subject, notice, openCorrections(corrections, names), choiceForm(subject), nameButtons(subject),
          obstacles(subject, translate('correct_other_office'), foreign, contacts),
          obstacles(
              subject, translate('correct_not_now'), corrections.blocked.filter((one) => !foreign.includes(one)))));
}
