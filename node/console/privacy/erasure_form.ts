// Chooses a company or a person, shows the node's review, and erases. Nothing is saved in the browser, which would keep
// the name.
import {Ledger, Refusal} from '../api/ledger';
import {erase, ErasureReview, Party, Privacy, reviewErasure} from '../api/privacy';
import {toHex} from '../proof/wire';
import {Child, h} from '../ui/dom';
import {field, FieldError, formCard, unsaved} from '../ui/fields';
import {card, facts} from '../ui/layout';
import {redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {openForm} from '../ui/step';
import {count, optionalText, TextKey, translate} from '../words/words';

function listed(text: TextKey, items: string[]): Child {
  return items.length > 0 ? [translate(text), h('ul', {}, items.map((item) => h('li', {}, h('bdi', {}, item))))] : null;
}

function confirmation(ledger: Ledger, party: Party): HTMLElement {
  const requestId = toHex(crypto.getRandomValues(new Uint8Array(16)));
  const box = h('input', {type: 'checkbox', name: 'confirmed'});
  const content =
      [h('p', {}, translate('erasure_limits')), h('label', {class: 'choice'}, box, translate('erasure_consent'))];
  return formCard(unsaved, content, translate('erasure_confirm'), async () => {
    if (!box.checked) return [{control: box, message: translate('erasure_consent_missing')}];
    try {
      await erase(ledger, party, requestId);
    } catch (error) {
      // A failure without any details did not come from the node, which may have erased the data.
      if (error instanceof Refusal && (!error.isFailure || error.field || error.explanation)) throw error;
      return [{message: translate('erasure_outcome_unknown')}];
    }
    redraw();
    scrollTo(0, 0);
    return [];
  });
}

function openReview(ledger: Ledger, party: Party, label: string, review: ErasureReview): void {
  const obstacles = [
    review.has_valid_key ? translate('erasure_needs_revocation') : null,
    review.needs_other_administrator ?
        translate(review.has_self_entered_mentions ? 'erasure_needs_other' : 'erasure_needs_second') :
        null,
    listed('erasure_open_discrepancies', review.open_discrepancies),
    listed('erasure_open_applications', review.open_applications),
  ].filter(Boolean);
  const warnings = [
    ['company', 'foreign'].includes(party.kind) ? translate('erasure_three_years') : null,
    review.recent_signatures > 0 ? translate('erasure_signatures', {number: count(review.recent_signatures)}) : null,
    listed('erasure_searched', review.searched),
    listed('erasure_too_short', review.too_short),
    listed('erasure_shared', review.shared),
  ].filter(Boolean);
  const counts = Object.entries(review.counts).map(([kind, records]): [
    string, Child
  ] => [optionalText(`personal_${kind}`) ?? kind, count(records)]);
  openForm(
      translate('erasure_review'), h('b', {}, h('bdi', {}, label)), obstacles.map((text) => alertBox('blocked', text)),
      warnings.map((text) => alertBox('attention', text)), card(translate('erasure_counts'), facts(counts)),
      obstacles.length === 0 ? confirmation(ledger, party) : null);
}

export function openErasureForm(ledger: Ledger, parties: Privacy['parties']): void {
  const choices = parties.map((party) => {
    const code = party.kind === 'company' ?
        party.subject :
        `${party.holder} #${party.subject.slice(0, party.kind === 'key' ? 8 : undefined)}`;
    return {party, value: `${party.kind}/${party.subject}`, label: party.name ? `${party.name} (${code})` : code};
  });
  choices.sort((one, other) => one.label.localeCompare(other.label));
  const group = (title: TextKey, ...kinds: string[]) =>
      h('optgroup', {label: translate(title)},
        choices.filter(({party}) => kinds.includes(party.kind)).map(({value, label}) => h('option', {value}, label)));
  const name = h('input', {name: 'foreign_name', autocomplete: 'off', dir: 'auto'});
  const namePart = h('div', {hidden: true}, field(translate('erasure_name'), name));
  const select: HTMLSelectElement =
      h('select', {name: 'party', change: () => namePart.hidden = select.value !== 'foreign'}, h('option', {value: ''}),
        h('option', {value: 'foreign'}, translate('erased_foreign')), group('personal_companies', 'company'),
        group('personal_people', 'person', 'key'));
  const submit = async(): Promise<FieldError[]> => {
    if (!select.value) return [{control: select, message: translate('erasure_party_missing')}];
    const chosen = choices.find(({value}) => value === select.value);
    const party: Party = chosen?.party ?? {kind: 'foreign', subject: name.value};
    try {
      openReview(ledger, party, chosen?.label ?? name.value, await reviewErasure(ledger, party));
      return [];
    } catch (error) {
      if (chosen || !(error instanceof Refusal) || error.field !== 'subject') throw error;
      return [{control: name, message: translate('erasure_name_unknown')}];
    }
  };
  const content = [field(translate('erasure_party'), select, {hint: translate('erasure_party_hint')}), namePart];
  openForm(translate('erasure_start'), null, formCard(unsaved, content, translate('erasure_review'), submit));
}
