// The page of one document: /document/PARTY-DIGEST. Its facts come from a verified proof, apart from the citations and
// the number of copies, which the node reports.
import {Row, unlessRefused} from '../api/ledger';
import {genesisOf, prove} from '../api/proofs';
import {verifiedMark} from '../checking/verification';
import {documentBytesMax} from '../documents/files';
import {documentRows, formatAndSize, mayAddDocuments} from '../documents/records';
import {Availability, availabilityOf, DocumentId, idText} from '../documents/transfer';
import {Fields, toHex} from '../proof/wire';
import {Child, h, link, replace} from '../ui/dom';
import {backLink, card, emptyState, facts, menu, pageHead} from '../ui/layout';
import {alertBox, tag} from '../ui/status';
import {count, day, moment, optionalText, TextKey, translate} from '../words/words';

import {citationTable, Context, ownCitation, removalNote, titleOf} from './context';
import {openAddition, openAudienceChange, openRepair, openWithdrawal} from './document_forms';
import {FilePanel} from './file_panel';

const namesOf = ({nameOf}: Context, codes: unknown) => ((codes ?? []) as string[]).map(nameOf);

/// Renders the statement that the file is a review's report, with the parties that signed it.
export function reportCard(context: Context, record: Fields): Child {
  const {review, reviewed, review_leader: leader, review_team_size: size, review_published: published} = record;
  if (!review) return null;
  const signers = namesOf(context, record['review_signers']);
  const statement = signers.length === 0 ?
      alertBox('progress', translate('report_before_ledger')) :
      alertBox(
          'done', h('b', {}, translate('report_signed')),
          h('p', {}, translate('report_signers_count', {count: count(signers.length), all: count(Number(size))})));
  const element = card(translate('report_signatures'), [
    statement, facts([
      [translate('report_signers'), signers.length > 0 ? h('ul', {}, signers.map((name) => h('li', {}, name))) : null],
      [translate('report_reviewed'), link(`/reviews?participant=${reviewed}`, context.nameOf(String(reviewed)))],
      [translate('record_leader'), leader ? context.nameOf(String(leader)) : null],
      [translate('record_published'), day(published?.toString())],
    ])
  ]);
  element.id = 'report';
  return element;
}

/// Explains why the file cannot be downloaded, or returns null if nothing is wrong.
function obstacle({withdrawn, cause}: Fields, {state, copies}: Availability): Child {
  if (withdrawn)
    return alertBox(
        'attention', h('b', {}, translate('document_withdrawn_on', {day: day(String(withdrawn))})),
        h('p', {}, h('q', {dir: 'auto'}, String(cause ?? ''))), h('p', {}, translate('document_withdrawn_text')));
  if (state === 'refused') return alertBox('attention', translate('document_refused'));
  if (state === 'hidden') return alertBox('attention', translate('document_readers_only'));
  if (state !== 'missing') return null;
  return alertBox('attention', translate(copies > 0 ? 'document_on_its_way' : 'document_missing'));
}

function detailsCard(context: Context, record: Fields, availability?: Availability): HTMLElement {
  const {state = 'unknown', copies} = availability ?? {};
  const {party, added, audience, digest, withdrawn} = record;
  return card(translate('record_details'), facts([
                [translate('document_file'), formatAndSize(record)],
                [translate('document_added_by'), context.nameOf(String(party))],
                [translate('document_added'), moment(String(added))],
                [translate('field_audience'), withdrawn ? null : optionalText(`audience_${audience}`)],
                [translate('field_readers'), withdrawn ? null : namesOf(context, record['readers']).join(' · ')],
                [
                  translate('document_copies'),
                  withdrawn || ['unknown', 'hidden', 'refused'].includes(state) ? null : count(copies)
                ],
                [translate('field_digest'), h('code', {dir: 'ltr', class: 'fingerprint'}, String(digest))],
              ]));
}

/// Renders the actions of the party that added the document.
function ownActions({ledger}: Context, title: string, record: Fields, {state}: Availability): Child {
  const digest = String(record['digest']);
  const button = (text: TextKey, open: () => unknown, event?: string) =>
      h('button', {type: 'button', 'data-event': event, click: () => void open()}, translate(text));
  if (record['withdrawn']) return button('document_add_again', () => openAddition(ledger, digest), 'document.add');
  return [
    state === 'missing' ? button('document_upload_again', () => openRepair(ledger, digest)) : null,
    menu(
        translate('more_actions'),
        [
          button('document_change', () => openAudienceChange(ledger, title, record), 'document.add'),
          button('do_document_withdraw', () => openWithdrawal(ledger, digest), 'document.withdraw')
        ])
  ];
}

/// Returns the document's proven record, or undefined if there is none that the reader may see. Throws if the proof is
/// invalid or concerns another record.
export async function proveDocument({ledger}: Context, id: DocumentId) {
  const key = `document/${idText(id)}`;
  const proven = ledger.hasDocuments ? await unlessRefused(prove(ledger, key), undefined) : undefined;
  return proven?.record && {...proven, record: proven.record};
}

/// Returns the name of the saved file, without its extension.
function stemOf({party, digest, review}: Fields, citation: Row<'citations'>|undefined): string {
  if (review) return `${review}-report`;
  const role = /^([a-z]+)_digest$/.exec(String(citation?.['field']))?.[1];
  return [citation?.['record'] ?? `document-${party}`, role, String(digest).slice(0, 8)].filter(Boolean).join('-');
}

function citationsCard(context: Context, citations: Row<'citations'>[]): HTMLElement {
  return card(
      translate('citations_title'),
      citations.length > 0 ? citationTable(context, citations) : emptyState(translate('citations_none')));
}

/// Renders what the library keeps of a document that is no longer public, or returns undefined if it never was.
async function formerPublication(context: Context, {party, digest}: DocumentId): Promise<Child> {
  const [row] = digest ? await documentRows(context.ledger, 'library', {party, digest}) : [];
  if (!row?.['removed']) return undefined;
  const citations = await documentRows(context.ledger, 'citations', {digest, order: 'log_index'});
  return [
    pageHead(titleOf(context, row)), h('div', {class: 'card pad'}, removalNote(row)),
    detailsCard(context, row as Fields), citationsCard(context, citations)
  ];
}

/// Renders the page for a reader who gets no record. A delegate may still download its party's file.
async function withoutRecord(context: Context, id: DocumentId): Promise<Child> {
  const {ledger} = context;
  const title = translate('kind_document');
  const file = id.digest && ledger.key?.kind === 'delegate' ? await availabilityOf(ledger, id) : undefined;
  if (file?.state !== 'stored') {
    const why = emptyState(translate('document_not_found'), ledger.key ? null : link('/signin', translate('sign_in')));
    return await formerPublication(context, id) ?? [pageHead(title), h('div', {class: 'card'}, why)];
  }
  // A proxy may omit the size.
  const known = {...id, bytes: file.bytes || documentBytesMax, type: 'other'};
  const panel = new FilePanel(ledger, known, stemOf(known, undefined));
  return [
    pageHead(title, {lead: translate('document_lead'), actions: panel.buttons}), panel.element,
    alertBox('progress', translate('document_file_only'))
  ];
}

export async function showDocumentPage(context: Context, page: HTMLElement, subject: string): Promise<void> {
  const {ledger} = context;
  const back = backLink('/library', translate('nav_library'));
  const [, party = '', digest = ''] = /^([\w-]+)-([\da-f]{64})$/.exec(subject) ?? [];
  const id = {party, digest};
  const proven = digest ? await proveDocument(context, id) : undefined;
  if (!proven) return replace(page, back, await withoutRecord(context, id));
  const {record} = proven;
  const [citations, availability, isOwn, {chainId}] = await Promise.all([
    documentRows(ledger, 'citations', {digest, order: 'log_index'}), availabilityOf(ledger, id),
    ledger.key?.party === party && mayAddDocuments(ledger), genesisOf(ledger)
  ]);
  const citation = ownCitation(citations, party);
  const title =
      titleOf(context, {...citation, party, added: String(record['added']), review: record['review']?.toString()});
  const panel = new FilePanel(ledger, record, stemOf(record, citation));
  // The node's own offices can still download a withdrawn file.
  const isOffered = availability.state === 'stored' || (availability.state === 'unknown' && !record['withdrawn']);
  const status = record['withdrawn']  ? tag('attention', translate('document_withdrawn')) :
      record['audience'] === 'public' ? tag('done', translate('document_public')) :
                                        tag('waiting', translate('document_restricted'), 'lock');
  const actions = [isOffered ? panel.buttons : null, isOwn ? ownActions(context, title, record, availability) : null];
  const isOnlyCopy = isOwn && !record['withdrawn'] && availability.state === 'stored' && availability.copies < 2;
  replace(
      page, back, pageHead(title, {lead: isOffered ? translate('document_lead') : null, status, actions}),
      obstacle(record, availability), panel.element,
      isOnlyCopy && !document.querySelector('#notice .copies') ? alertBox('attention', translate('copies_keep_file')) :
                                                                 null,
      reportCard(context, record), detailsCard(context, record, availability), citationsCard(context, citations),
      h('div', {class: 'verification'}, verifiedMark(proven, toHex(chainId))));
}
