// The documents that are reports of reviews: their further readers, and their publication.
import {actingChair} from '../api/chair';
import {Ledger, unlessRefused} from '../api/ledger';
import {Json} from '../proof/wire';
import {h} from '../ui/dom';
import {choiceField} from '../ui/fields';
import {translate} from '../words/words';

import {Attachment, AttachmentSource} from './attachments';
import {keptReaders} from './audience';
import {FilePicker} from './file_picker';
import {inspectFile, tooLargeText} from './files';
import {documentRows, mayAddDocuments, ownDocument, preferredDocument} from './records';
import {download} from './transfer';

/// Returns the parties that must read a review's report and may be outside its audience: the team's observers, and the
/// reviewed party, which can be an applicant.
export async function reportReaders(ledger: Ledger, id: Json|undefined): Promise<string[]> {
  const review = await unlessRefused(ledger.record(`review/${id}`), undefined);
  return review ? [...(review['observers'] ?? []) as string[], String(review['participant'])] : [];
}

/// Returns the id of the published review whose report has this digest, if the signed-in party may name it.
export async function publishedReviewOf(ledger: Ledger, digest: string): Promise<string|undefined> {
  const [citations, chair] = await Promise.all([documentRows(ledger, 'citations', {digest}), actingChair(ledger)]);
  const keys = new Set(citations.map(({record}) => String(record)).filter((key) => key.startsWith('review/')));
  const reviews = await Promise.all([...keys].map((key) => unlessRefused(ledger.record(key), undefined)));
  const found = reviews.find(
      (review) => review?.['state'] === 'published' && review['digest'] === digest &&
          [review['leader'], review['participant'], chair].includes(ledger.key?.party));
  return found && String(found['id']);
}

/// Returns the part of the form of `review.publish` that offers to make the report public, or undefined if the signer
/// cannot add it. A signer that has not added the file uploads its own copy, which the page takes from another party's
/// document unless the user chooses a file. Throws Refusal.
export async function publicationOffer(ledger: Ledger, review: string): Promise<AttachmentSource|undefined> {
  if (!await mayAddDocuments(ledger)) return undefined;
  const record = await unlessRefused(ledger.record(`review/${review}`), undefined);
  if (!record?.['digest']) return undefined;
  const digest = String(record['digest']);
  const [own, others] = await Promise.all([ownDocument(ledger, digest), documentRows(ledger, 'documents', {digest})]);
  const other = preferredDocument(others.filter(({withdrawn}) => !withdrawn), String(record['leader']));
  const choice = choiceField(
      translate('publish_question'), 'publish-report',
      [['public', translate('publish_yes')], ['unchanged', translate('publish_no')]]);
  choice.element.classList.add('options');
  const picker = new FilePicker({name: 'report-file', expected: digest});
  const upload =
      h('div', {hidden: true}, h('p', {}, translate(other ? 'publish_copy' : 'publish_file')), picker.element);
  const isPublic = () => choice.value() === 'public';
  choice.element.addEventListener('change', () => upload.hidden = own !== undefined || !isPublic());
  picker.acceptDrops(upload);
  const name = translate('report_of_review', {id: review});
  const fileToAdd = async(): Promise<Omit<Attachment, 'audience'|'readers'>> => {
    if (own) return {name, digest, bytes: Number(own['bytes']), type: String(own['type'])};
    const copy = () => download(ledger, {party: String(other?.['party']), digest}, Number(other?.['bytes']), () => {});
    const file = picker.file ?? await inspectFile(new File([await copy()], name));
    if (!file.content) throw new Error(tooLargeText());
    return file;
  };
  return {
    element: h('div', {class: 'stack'}, choice.element, upload),
    check: (errors) => {
      if (!choice.value()) errors.push({control: choice.element, message: translate('publish_missing')});
      if (!upload.hidden) picker.check(errors, !other);
    },
    attachments: async () =>
        isPublic() ? [{...await fileToAdd(), audience: 'public', readers: await keptReaders(ledger, own), review}] : []
  };
}
