// The page of one certificate: its contents, its history, the origin of its goods, and the actions open to the user.
import {Ledger, Refusal, Row} from '../api/ledger';
import {custodySections, loadCustody} from '../charts/custody';
import {CertificateValues, withLocalValues} from '../confidential/certificate_values';
import {actionButtons, Actions, actionsOn, nextSteps} from '../parts/actions';
import {idsOf} from '../parts/border_check';
import {stateTag} from '../parts/certificate_link';
import {namesByCode, showChecked} from '../parts/check';
import {isConfidential} from '../parts/confidentiality';
import {isUnconnected} from '../parts/connection';
import {namesOf, notesSection} from '../parts/notes';
import {loadCertificate, originsIn, originsText, territoryName} from '../parts/origins';
import {recordWarnings, withRecording} from '../parts/recording';
import {saveFile} from '../parts/save_file';
import {showVerification} from '../parts/verification';
import {vouchingNotes} from '../parts/vouching';
import {Child, h, link, replace} from '../ui/dom';
import {redraw} from '../ui/router';
import {amount, count, day, historyLabel, moment, TextKey, translate, translateName} from '../words/words';

function figures(certificate: Row, values: CertificateValues): HTMLElement {
  const weighed = certificate['received'] !== undefined;
  const declared = Number(certificate['weight_centicarats']);
  const received = Number(certificate['received_centicarats']);
  const row = (name: TextKey, one: string, other: string) =>
      h('tr', {}, h('th', {scope: 'row'}, translate(name)), h('td', {class: 'n'}, one),
        weighed ? h('td', {class: 'n'}, other) : null);
  const {value_cents: declaredCents, received_value_cents: receivedCents} = certificate;
  const dollars = (role: 'declared'|'received', cents: Row[string]) => values.hiddenText(role) || amount(cents);
  const price = (cents: Row[string], carats: number) => cents === undefined ? '–' :
      carats > 0                                                            ? amount(Number(cents) * 100 / carats) :
                                                                              '';
  const less = declared - received;
  return h(
      'section', {}, h('h2', {}, translate('goods')),
      h('table', {},
        h('tr', {}, h('td'), h('th', {class: 'n'}, translate('declared')),
          weighed ? h('th', {class: 'n'}, translate('received')) : null),
        row('carats', amount(declared), amount(received)),
        // With plaintext values, observers may not see the value of individual certificates.
        declaredCents === undefined && !values.hiddenText('declared') ?
            null :
            [
              row('usd', dollars('declared', declaredCents), dollars('received', receivedCents)),
              declaredCents === undefined && !receivedCents ?
                  null :
                  row('a_carat', price(declaredCents, declared), price(receivedCents, received))
            ],
        row('parcels', count(certificate['parcels']), count(certificate['received_parcels']))),
      weighed && less !== 0 ?
          h('p', {class: 'warning'}, translate(less > 0 ? 'short_by' : 'over_by', {amount: amount(Math.abs(less))})) :
          null);
}

/// A report by the importing trader on the goods that arrived.
interface Acknowledgement {
  at: Row[string];
  centicarats: number;
  cents: Row[string];  ///< undefined for users who may not see the value
  parcels: number;
  sealsIntact: boolean;
}

/// Reads an acknowledgement from the columns of `row` whose names start with `prefix`.
function acknowledgementIn(row: Row, prefix = ''): Acknowledgement {
  return {
    at: row[`${prefix}at`],
    centicarats: Number(row[`${prefix}weight_centicarats`] ?? 0),
    cents: row[`${prefix}value_cents`],
    parcels: Number(row[`${prefix}parcels`] ?? 0),
    sealsIntact: Boolean(row[`${prefix}seals_intact`])
  };
}

function currentAcknowledgement(certificate: Row): Acknowledgement|undefined {
  return certificate['acknowledgement_at'] ? acknowledgementIn(certificate, 'acknowledgement_') : undefined;
}

/// Returns the acknowledgements that the trader has corrected, oldest first. `steps` is the certificate's history.
async function earlierAcknowledgements(ledger: Ledger, number: string, steps: Row[]): Promise<Acknowledgement[]> {
  if (steps.filter(({event}) => event === 'receipt.acknowledge').length < 2) return [];
  const rows = await ledger.query('certificates_earlier_acknowledgements', {key: number, order: 'entry'});
  return rows.map((row) => acknowledgementIn(row));
}

/// Renders the importing trader's report, with a warning for each point in which it contradicts the certificate or the
/// confirmed receipt. Returns null if the trader has not reported.
function importerReport(certificate: Row, earlier: Acknowledgement[]): HTMLElement|null {
  const current = currentAcknowledgement(certificate);
  if (!current) return null;
  const {weight_centicarats: declared, received_centicarats: confirmed} = certificate;
  const weights = {reported: amount(current.centicarats), declared: amount(declared), carats: amount(confirmed)};
  const warnings = [
    current.sealsIntact ? earlier.some(({sealsIntact}) => !sealsIntact) && translate('report_seal_retracted') :
                          translate('doubt_seals'),
    current.centicarats !== declared && translate('doubt_importer_declared', weights),
    certificate['received'] && current.centicarats !== Number(confirmed ?? 0) &&
        translate('report_not_confirmed', weights),
    current.parcels !== certificate['parcels'] &&
        translate('report_parcels', {reported: count(current.parcels), count: count(certificate['parcels'])})
  ];
  const statement = ({at, centicarats, parcels, sealsIntact}: Acknowledgement) =>
      [h('time', {}, moment(at)), ` · ${amount(centicarats)} ${translate('carats')}`,
       ` · ${translate('parcels')}: ${count(parcels)}`,
       ` · ${translate(sealsIntact ? 'name_acknowledgement_seals_intact' : 'report_seal_short')}`];
  return h(
      'section', {id: 'importer-report'}, h('h2', {}, translate('report_title')),
      warnings.map((warning) => warning ? h('p', {class: 'warning'}, h('strong', {}, warning)) : null),
      h('p', {}, statement(current)), earlier.length === 0 ? null : [
        h('h3', {}, translate('report_earlier')), h('ul', {}, earlier.map((one) => h('li', {}, statement(one))))
      ]);
}

/// Renders the trader's dispute of the receipt, and the office's decision on it. Returns null if there is no dispute.
function dispute(certificate: Row): HTMLElement|null {
  const {dispute_at: raised, dispute_closed: closed, dispute_closed_by: office = ''} = certificate;
  if (!raised) return null;
  const quoted = (column: string) => h('bdi', {}, certificate[column]);
  return h(
      'section', {id: 'dispute', class: `verdict ${closed ? 'grey' : 'amber'}`},
      h('strong', {}, translate(closed ? 'dispute_closed_title' : 'dispute_open_title')),
      h('p', {}, translate('dispute_raised', {time: moment(raised)}), ' ', quoted('dispute_cause')),
      h('p', {},
        closed ? [translate('dispute_decided', {office, time: moment(closed)}), ' ', quoted('dispute_decision')] :
                 translate('dispute_waiting')));
}

/// If the trader has already acknowledged the goods, turns that action into a correction that starts from the trader's
/// figures.
function withCorrection({next, actions}: Actions, certificate: Row): Actions {
  const current = currentAcknowledgement(certificate);
  if (!current) return {next, actions};
  const decimal = (hundredths: Row[string]) => (Number(hundredths ?? 0) / 100).toFixed(2);
  const reported = {carats: decimal(current.centicarats), usd: decimal(current.cents), parcels: current.parcels};
  const label = translate('do_correct_acknowledgement');
  return {
    next,
    actions: actions.map(
        (action) => action.event === 'receipt.acknowledge' ?
            {...action, label, values: {...action.values, ...reported}} :
            action)
  };
}

/// Renders the seals, traders, origin and kinds of goods, for comparison with the printed certificate. `kinds` has one
/// row per kind of goods, and `seals` has one row per seal.
function particulars(certificate: Row, kinds: Row[], seals: Row[], known: Map<string, string>): HTMLElement {
  const entry = (name: string, value: Child) =>
      value ? h('div', {}, h('dt', {}, translateName(name)), h('dd', {}, value)) : null;
  const text = (name: string) => entry(name, certificate[name] ? translateName(String(certificate[name])) : '');
  const goods = (row: Row) =>
      h('li', {}, translateName(String(row['hs'])), ` · ${amount(row['weight_centicarats'])} ${translate('carats')}`);
  return h(
      'dl', {class: 'sums'}, entry('seals', seals.map(({value}) => String(value)).join(' · ')), text('exporter_trader'),
      text('importer_trader'),
      entry('origin', originsText(originsIn(certificate), (code) => territoryName(code, known))), text('basis'),
      text('recording_body'),
      // The ledger assumes the date of shipment of a recorded certificate.
      entry('ship_date', certificate['printed_number'] ? '' : day(certificate['ship_date'])),
      entry('receipt_date', day(certificate['receipt_date'])),
      entry('hs', kinds.length > 0 ? h('ul', {class: 'plain'}, kinds.map(goods)) : ''));
}

/// Renders the certificate's events. The map `who` gives the officer's name for each public key of the user's own
/// participant, and `known` maps participant codes to names.
function history(steps: Row[], who: Map<string, string>, known: Map<string, string>): HTMLElement {
  return h(
      'section', {}, h('h2', {}, translate('history')),
      h('ol', {class: 'steps'},
        steps.map(
            (step) =>
                h('li', {}, h('time', {}, moment(step['at'])), ' ',
                  h('strong', {}, historyLabel(String(step['event']))), ` ${step['by']} ${step['holder'] ?? ''}`,
                  who.has(String(step['public_key'])) ?
                      [' · ', link(`/record/key/${step['public_key']}`, who.get(String(step['public_key'])))] :
                      '',
                  step['centicarats'] ? ` · ${amount(step['centicarats'])} ${translate('carats')}` : '',
                  step['cause'] ? ` · ${step['cause']}` : '',
                  step['on_behalf_of'] ? h('small', {}, translate('history_on_behalf', {
                                             who: territoryName(String(step['on_behalf_of']), known),
                                             office: step['holder'] ?? ''
                                           })) :
                                         null))));
}

/// Downloads the certificate's proof in the format that `kimberlite verify` reads, for example for a bank or a court.
async function saveProof(ledger: Ledger, number: string): Promise<void> {
  const proof = await ledger.bytes(`/v1/proof/certificate/${number}`);
  saveFile(`${number}.kimberlite-proof`, [proof], 'application/octet-stream');
}

/// Renders the link to the printable document. Of a recorded certificate, only the receipt can be printed.
function paperLink({number, printed_number: printed, received}: Row): HTMLElement|null {
  if (!printed) return link(`/paper/${number}`, translate('paper'));
  return received ? link(`/paper/${number}?receipt`, translate('paper_part')) : null;
}

/// Renders the page's heading and the summary of the certificate.
function summary(certificate: Row, values: CertificateValues, known: Map<string, string>): Child {
  const who = (code: Row[string]) => known.get(String(code)) ?? String(code);
  const {number, printed_number: printed, vouched_by: voucher = 'exporter', received} = certificate;
  const hidden = values.hiddenText('declared');
  return [
    h('h1', {}, number, ' ', stateTag(certificate['state'])),
    h('p', {class: 'lead'}, translate(certificate['value_cents'] === undefined ? 'from_to_carats' : 'from_to', {
        carats: amount(certificate['weight_centicarats']),
        exporter: who(certificate['exporter']),
        importer: who(certificate['importer']),
        usd: amount(certificate['value_cents'])
      }),
      hidden && ` ${translate('value_hidden', {why: hidden})}`),
    h('p', {}, printed ? `${translate('printed_as', {number: printed})} ` : '',
      translate('valid', {issued: day(certificate['issue_date']), expiry: day(certificate['expiry_date'])})),
    vouchingNotes(voucher, received && (certificate['receipt_vouched_by'] ?? 'importer'))
  ];
}

/// Opens the form that confirms receipt if the URL asks for it, as it does after a certificate has been recorded. Goods
/// on hold need a decision first.
function openConfirmation(page: HTMLElement, certificate: Row): void {
  if (location.search !== '?confirm') return;
  window.history.replaceState(null, '', location.pathname);
  if (certificate['state'] === 'arrived') page.querySelector<HTMLElement>('[data-event="receipt.confirm"]')?.click();
}

/// Shows the public check of a number that has no readable certificate of its own. If it is the printed number of
/// exactly one recorded certificate, opens that certificate instead.
async function showPublicCheck(ledger: Ledger, page: HTMLElement, number: string): Promise<void> {
  const [checked = {}] = await ledger.query('check', {number});
  const [id, ...others] = idsOf(checked);
  if (id?.startsWith(`${number}-`) && others.length === 0) {
    window.history.replaceState(null, '', `/certificate/${id}${location.search}`);
    return redraw();
  }
  const place = h('div', {'aria-live': 'polite'});
  await showChecked(ledger, place, number);
  replace(page, h('h1', {}, number), place);
}

/// Shows the page of a certificate. A user who may not read the certificate sees only whether it is genuine.
export async function showCertificate(ledger: Ledger, page: HTMLElement, number: string): Promise<void> {
  const draw = async(): Promise<void> => {
    const openForm = () => page.querySelector('form,.preview');
    const formBefore = openForm();
    const [certificate, kinds, seals, steps, participants, possible, valueRows] = await Promise.all([
      loadCertificate(ledger, number),
      ledger.query('certificates_hs', {key: number}),
      ledger.query('certificates_seals', {key: number}),
      ledger.query('history', {number, order: 'step'}),
      ledger.query('participants'),
      actionsOn(ledger, `certificate/${number}`),
      CertificateValues.load(ledger, number),
    ]);
    if (!certificate) throw new Refusal('NOT_FOUND', 'number', translate('nothing'));
    const [custody, [checked]] = await Promise.all(
        [loadCustody(ledger, number), certificate['presented_twice'] ? ledger.query('check', {number}) : []]);
    const known = namesByCode(participants);
    const revealed = await withLocalValues(ledger, certificate);
    const values = new CertificateValues(revealed, valueRows, known);
    const actions = withRecording(
        withCorrection(values.withDeclaredValue(possible), certificate), certificate,
        namesByCode(participants.filter(isUnconnected)));
    const own = steps.filter((step) => step['by'] === ledger.key?.party).map((step) => String(step['public_key']));
    const signers = await namesOf(ledger, own).catch(() => new Map<string, string>());
    const earlier = await earlierAcknowledgements(ledger, number, steps);
    const lacksProofs =
        ledger.key?.kind === 'observer' && !isConfidential(ledger) && certificate['value_cents'] === undefined;
    const place = h('div', {class: 'work'});
    const trust = h('div', {'aria-live': 'polite'});
    const buttons = await actionButtons(ledger, actions, place, () => void draw());
    // Keep the page as it is if the user opened a form while the data was loading.
    if (openForm() && openForm() !== formBefore) return;
    replace(
        page, summary(revealed, values, known), recordWarnings(certificate, checked), values.advice(ledger),
        dispute(certificate), importerReport(certificate, earlier), nextSteps(possible, known), buttons,
        h('p', {class: 'row'}, paperLink(certificate), ' ',
          lacksProofs ? null :
                        h('button', {type: 'button', click: () => void saveProof(ledger, number)}, translate('proof'))),
        place, trust, figures(revealed, values), particulars(certificate, kinds, seals, known),
        history(steps, signers, known), custodySections(custody, known), notesSection(ledger, number));
    openConfirmation(page, certificate);
    if (lacksProofs) return replace(trust, h('p', {class: 'warning'}, translate('observer_no_proof')));
    const again = async () => {
      const next = await loadCertificate(ledger, number);
      if (JSON.stringify(next) !== JSON.stringify(certificate) && !openForm()) void draw();
      return next;
    };
    void showVerification(ledger, trust, number, certificate, again);
  };
  const reasonOf = (error: unknown): string => {
    if (error instanceof Refusal && ['NOT_A_PARTICIPANT', 'NOT_FOUND'].includes(error.reason)) return error.reason;
    throw error;
  };
  // The node updates its query tables asynchronously, so they may lack a newly issued certificate. Retry once after
  // they have caught up.
  let reason = await draw().then(() => '', reasonOf);
  if (reason === 'NOT_FOUND') reason = await ledger.catchUp().then(draw).then(() => '', reasonOf);
  if (reason) await showPublicCheck(ledger, page, number);
}
