// What the form for a printed certificate starts from: a number, a colleague's draft, or the record that it replaces.
import {Subject} from '../account/saved_input';
import {actionsOn} from '../api/actions';
import {loadCompanyNames} from '../api/company_names';
import {Ledger} from '../api/ledger';
import {Fields} from '../proof/wire';
import {sharedDrafts, takeDraftFile} from '../signing/drafts';
import {Child} from '../ui/dom';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

export interface Start {
  values: Fields;  ///< with codes and pseudonyms
  subject: Subject;
  note?: Child;
  draftId?: number|undefined;
  /// The id of a record to void in the same envelope. Under rules version 4, some mistakes need a new record.
  replaces?: string;
}

const form = 'cert.record';

function fromDraft({action: _, ...values}: Fields, draftId?: number): Start {
  const note = alertBox('progress', translate('certificate_draft_opened'));
  return {values, subject: {form, about: 'draft', link: JSON.stringify(values)}, note, draftId};
}

async function fromRecord(ledger: Ledger, id: string): Promise<Start> {
  const key = `certificate/${id}`;
  const [record, {actions}, names] =
      await Promise.all([ledger.record(key), actionsOn(ledger, key), loadCompanyNames(ledger, [{number: id}])]);
  if (!record || !actions.some(({event}) => event === 'cert.void_record'))
    throw new Error(translate('event_not_allowed'));
  const {name = '', address = ''} = names.details(record, 'exporter') ?? {};
  // The amendment's values have the prices that the record keeps confidential.
  const amended = actions.find(({event}) => event === 'cert.amend_record')?.values;
  const number = String(record['printed_number']);
  return {
    values: {
      ...record,
      ...amended,
      number,
      exporter_name: name,
      exporter_address: address,
      importer_name: names.of(record, 'importer')
    },
    subject: {form, about: id},
    note: alertBox('progress', translate('record_again_text')),
    replaces: id
  };
}

/// `query` may name a `draft`, or a record to `replace`. Throws if that record cannot be replaced, and throws Refusal.
export async function loadStart(ledger: Ledger, number: string, query: URLSearchParams): Promise<Start> {
  const [file, replaced] = [takeDraftFile(), query.get('replace')];
  if (file) return fromDraft(file);
  if (replaced) return fromRecord(ledger, replaced);
  const empty = {values: {number}, subject: {form, about: number}};
  if (!query.has('draft')) return empty;
  const drafts = await sharedDrafts(ledger);
  const draft = drafts.find(({id, event}) => id === Number(query.get('draft')) && event['action'] === form);
  return draft ? fromDraft(draft.event, draft.id) :
                 {...empty, note: alertBox('attention', translate('certificate_draft_gone'))};
}
