// An importing trader's page for one shipment: the form that confirms its delivery or, after that, the figures of all
// parties and the office's responses. The URL's parameter `form` selects another form.
import {SavedInput} from '../account/saved_input';
import {actionsOn} from '../api/actions';
import {loadCompanyNames} from '../api/company_names';
import {formerImporters} from '../api/confidentiality';
import {Cell, Ledger, Row} from '../api/ledger';
import {isOwnTrader, Remark, remarks} from '../api/office';
import {optional} from '../api/optional_data';
import {localizedNames} from '../api/participant_names';
import {loadConcernsOf} from '../concerns/load';
import {concernPanel} from '../concerns/panel';
import {comparison, statedByOffice} from '../records/comparison';
import {appliedCard, openCorrections} from '../records/correction_status';
import {Tolerance} from '../records/facts';
import {confidentialText, withFormerImporters} from '../records/vouching';
import {choiceInAddress} from '../ui/address';
import {Child, h, link, replace} from '../ui/dom';
import {backLink, card, emptyState, pageHead} from '../ui/layout';
import {alertBox, tag} from '../ui/status';
import {dollars, moment, TextKey, translate} from '../words/words';

import {partnerText, receiptLink, statusTags} from './lists';
import {confirmationForm, discrepancyForm, disputeForm, Shipment} from './report_forms';
import {awaitsConfirmation} from './shipments';

interface ShipmentForm {
  name: string;  ///< the value of the parameter `form`
  title: TextKey;
  draw: (shipment: Shipment, saved: SavedInput) => HTMLElement;
}

/// Returns the forms that the trader can use now. `events` are those that the ledger would accept.
function availableForms({certificate, takesRemarks}: Shipment, events: string[]): ShipmentForm[] {
  const mayReport = events.includes('receipt.acknowledge');
  const hasReported = certificate['acknowledgement_at'] !== undefined;
  const all: [boolean, ShipmentForm][] = [
    [mayReport && !hasReported, {name: 'confirm', title: 'my_confirm', draw: confirmationForm}],
    [mayReport && hasReported, {name: 'correct', title: 'do_correct_acknowledgement', draw: confirmationForm}],
    [takesRemarks, {name: 'discrepancy', title: 'my_report_discrepancy', draw: discrepancyForm}],
    [events.includes('receipt.dispute'), {name: 'dispute', title: 'do_receipt_dispute', draw: disputeForm}],
  ];
  return all.filter(([isAvailable]) => isAvailable).map(([, form]) => form);
}

const formAddress = ({number}: Row<'certificates'>, form: string) => `/my/${number}?form=${form}`;

/// Renders something that the trader wrote, with the office's response if one is expected.
function message(title: TextKey, at: Cell, text: Cell, outcome?: {response: Cell}): HTMLElement {
  const response = outcome?.response;
  const status =
      response === undefined ? tag('waiting', translate('my_awaits_response')) : tag('done', translate('my_answered'));
  return h(
      'li', {class: 'trader-message'}, h('div', {class: 'row'}, h('b', {}, translate(title)), outcome && status),
      h('small', {}, moment(at)), h('p', {class: 'remark', dir: 'auto'}, text),
      response ?
          alertBox('progress', h('b', {}, translate('my_response')), h('p', {class: 'remark', dir: 'auto'}, response)) :
          null);
}

function messagesCard(certificate: Row<'certificates'>, written: Remark[]): Child {
  const {dispute_at: disputed, dispute_cause: cause, dispute_decision: decision} = certificate;
  const items = written.map(
      ({kind, at, text, response}) =>
          kind === 'comment' ? message('my_comment', at, text) : message('my_discrepancy', at, text, {response}));
  if (disputed) items.push(message('my_dispute', disputed, cause, {response: decision}));
  return items.length > 0 ? card(translate('my_messages'), h('ul', {class: 'list'}, items)) : null;
}

function discrepancyOffer(certificate: Row<'certificates'>): HTMLElement {
  return h(
      'section', {class: 'card pad'}, h('h2', {}, translate('my_wrong_title')),
      h('p', {class: 'soft'}, translate('my_wrong_text')),
      h('p', {}, link(formAddress(certificate, 'discrepancy'), translate('my_report_discrepancy'))));
}

function declaredValueText(
    {value_cents: cents, exporter, importer}: Row<'certificates'>, former: string[],
    countries: Map<string, string>): string {
  const nameOf = (code: Cell) => countries.get(String(code)) ?? String(code);
  const known = confidentialText(undefined, nameOf(exporter), nameOf(importer));
  const value = cents === undefined ? withFormerImporters(known, former.map(nameOf), nameOf(importer)) : dollars(cents);
  return translate('my_declared_value', {value});
}

function overview({certificate, byOffice, tolerance, declaredValue}: Shipment, forms: ShipmentForm[]): Child {
  const button = ({name, title}: ShipmentForm) => h(
      'a', {href: formAddress(certificate, name), class: name === 'confirm' ? 'btn primary' : 'btn'}, translate(title));
  return [
    h('div', {class: 'row acts'}, certificate['received'] ? receiptLink(certificate, 'btn primary') : null,
      forms.map(button)),
    card(
        translate('figures_compared'), [comparison(certificate, tolerance, byOffice), h('footer', {}, declaredValue)],
        link(`/certificate/${certificate['number']}`, translate('queue_view_certificate')))
  ];
}

export async function showShipment(ledger: Ledger, page: HTMLElement, number: string): Promise<void> {
  const {party = '', holder = ''} = ledger.key ?? {};
  const [row] = await ledger.query('certificates', {number, importer: party, importer_trader: holder});
  const draw = (...content: Child[]) =>
      replace(page, h('div', {class: 'narrow stack'}, backLink('/my', translate('nav_my')), content));
  if (!row) return draw(pageHead(number), h('div', {class: 'card'}, emptyState(translate('my_not_yours'))));
  const [seals, {actions, corrections}, companies, countries, written, assessment, former, steps, tolerance] =
      await Promise.all([
        ledger.query('certificates_seals', {key: number, order: 'entry'}), actionsOn(ledger, `certificate/${number}`),
        loadCompanyNames(ledger, [row]), localizedNames(ledger),
        isOwnTrader(ledger) ? optional(remarks(ledger, number), undefined) : undefined, loadConcernsOf(ledger, number),
        formerImporters(ledger, row), ledger.query('history', {number, order: 'step'}), Tolerance.load(ledger)
      ]);
  const certificate = {...row, seals: seals.map(({value}) => value).join(', ')};
  const shipment = {
    ledger,
    certificate,
    byOffice: statedByOffice(row, steps),
    tolerance,
    declaredValue: declaredValueText(row, former, countries),
    takesRemarks: written !== undefined
  };
  const forms = availableForms(shipment, actions.map(({event}) => event));
  const sender = partnerText({companies, countries}, certificate, 'exporter');
  const discrepancies = (written ?? []).filter(({kind, response}) => kind === 'discrepancy' && response === undefined);
  const wanted = choiceInAddress('form', ['confirm', 'correct', 'discrepancy', 'dispute']);
  const startsWithForm = awaitsConfirmation(certificate) && !written?.some(({kind}) => kind === 'discrepancy');
  const form = forms.find(({name}) => name === (wanted ?? (startsWithForm ? 'confirm' : '')));
  const names = {participants: countries, companies};
  const concerns = [concernPanel(assessment, countries), openCorrections(corrections, names)];
  if (form)
    return draw(
        pageHead(translate(form.title), {lead: [h('b', {}, number), h('br'), sender]}), concerns,
        form.draw(shipment, new SavedInput(ledger, {form: `my.${form.name}`, about: number})),
        form.draw === confirmationForm && shipment.takesRemarks ? discrepancyOffer(certificate) : null,
        appliedCard(corrections, names));
  draw(
      pageHead(number, {lead: sender, status: statusTags({ledger, discrepancies}, certificate)}), concerns,
      wanted ? alertBox('attention', translate('my_form_unavailable')) : null, overview(shipment, forms),
      messagesCard(certificate, written ?? []), appliedCard(corrections, names));
}
