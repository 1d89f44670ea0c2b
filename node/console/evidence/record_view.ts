// Shows the record that a file is about, and what has changed since.
import {concernList, concernPanel} from '../concerns/panel';
import {provenConcerns, wholeAssessment} from '../custody/chain_concerns';
import {markLine, voucherMark, whereText} from '../custody/step_texts';
import {voucherOf} from '../custody/steps';
import {decodeRecord} from '../proof/decode';
import {Json, Schema} from '../proof/wire';
import {Child, h, link} from '../ui/dom';
import {card, facts, padded} from '../ui/layout';
import {alertBox, tag} from '../ui/status';
import {capitalized, carats, count, moment, participantName, translate, translateName, translateSchemaText} from '../words/words';

import {Change, Comparison, furtherConcerns, isPartial, Verified} from './comparison';
import {recordName} from './rejection_view';

const changesShownMax = 100;
/// A forged record could otherwise have more fields than the browser can draw.
const recordBytesMax = 2 ** 20;

export const momentAt = (timeMs: number) => moment(new Date(timeMs).toJSON() ?? undefined);

export function blockText({time, height}: Verified): string {
  return translate('evidence_block', {time: momentAt(time), block: count(height)});
}

/// A genuine file can be about a void certificate, so the summary gives the certificate's status.
export function subjectFact({key, values, certificate, names}: Verified): [string, Child] {
  if (!certificate) {
    const absence = values.get(key)?.length ? null : h('small', {}, translate('evidence_no_record'));
    return [translate('evidence_subject'), [h('b', {}, h('bdi', {}, key)), absence]];
  }
  const {name, weightCenticarats, state = ''} = certificate;
  const summary = [
    h('b', {}, h('bdi', {}, name)),
    h('small', {}, carats(weightCenticarats), ' · ', whereText(certificate, names)),
    h('b', {}, capitalized(translateName(state))),
    voucherOf(certificate) === 'importer_only' ? markLine(voucherMark('importer_only')) : null,
  ];
  return [translate('evidence_certificate'), summary];
}

const localNames = (names: Verified['names']) =>
    new Map([...names].map(([code, name]) => [code, participantName(code, name)]));

/// Renders all concerns of a file, and what was not checked. A concern of another record names that record.
export function concernsOf({concerns, names, certificate}: Verified): Child {
  const whole = wholeAssessment(provenConcerns(concerns));
  const named =
      whole.concerns.map(({ids, ...concern}) => ids.includes(certificate?.name ?? '') ? concern : {...concern, ids});
  const detail = ({ids}: {code: string, ids?: string[]}) =>
      ids && h('p', {}, h('bdi', {}, ids.map(recordName).join(', ')));
  return concernPanel({...whole, concerns: named}, localNames(names), {detail});
}

/// Renders the node's verdict, and the concerns that the page's records lack. Returns null if neither matters.
export function checkView(file: Verified, {outcome, now, check}: Comparison): Child {
  if (!check?.verdict) return null;
  const shown = outcome === 'outdated' ? now : file;
  const further = furtherConcerns(check, shown);
  const {headline, title, order, office} = check.verdict;
  const doubtsProof = outcome !== 'outdated' && !('chain' in file) && headline !== 'valid';
  if (shown && further.length === 0 && !isPartial(check) && !doubtsProof) return null;
  return card(translate('evidence_node_check'), [
    padded(
        h('p', {}, h('b', {}, translateSchemaText(title))),
        h('p', {}, translateSchemaText(order).replace('{who}', office))),
    concernList(further, localNames(file.names)),
  ]);
}

function valueView(value: Json): Child {
  if (Array.isArray(value)) return h('ul', {}, value.map((one) => h('li', {}, valueView(one))));
  if (typeof value !== 'object' || value === null) return String(value);
  return h(
      'dl', {},
      Object.entries(value).map(
          ([name, one]) => h('div', {}, h('dt', {}, name.replace(/_/g, ' ')), h('dd', {}, valueView(one)))));
}

/// Renders the fields of a proven record under their names in the schema, as the command line does.
export function fieldsCard({key, values}: Verified, schema: Schema): Child {
  const value = values.get(key);
  if (!value?.length) return null;
  const undecoded = alertBox('attention', translate('evidence_undecoded'));
  if (value.length > recordBytesMax) return undecoded;
  try {
    const fields = valueView(decodeRecord(schema, key, value));
    return card(translate('evidence_fields'), h('div', {class: 'pad evidence-fields', lang: 'en', dir: 'ltr'}, fields));
  } catch {
    return undecoded;
  }
}

/// Returns the address of a record's page. The key comes from a file, so it must not be able to name another page.
export function currentPage(key: string): string {
  const path = key.split('/').map(encodeURIComponent).join('/').replace(/\/(?=\.)/g, '%2F');
  return key.startsWith('certificate/') ? `/${path}` : `/record/${path}`;
}

function changeItem({key, change, isRelated}: Change): HTMLElement {
  return h(
      'li', {class: 'row'}, link(currentPage(key), h('bdi', {}, recordName(key))),
      tag(isRelated ? 'waiting' : 'attention', translate(`evidence_change_${change}`), 'pen'),
      isRelated ? h('small', {}, translate('evidence_change_related')) : null);
}

/// Renders the changed records, and for an outdated file the current state of its subject.
export function changesView({outcome, changes = [], now}: Comparison): Child {
  const current = outcome === 'outdated' && now ?
      [
        card(translate('evidence_now'), facts([subjectFact(now), [translate('evidence_time'), blockText(now)]])),
        concernsOf(now)
      ] :
      null;
  if (changes.length === 0) return current;
  const more = changes.length - changesShownMax;
  const list =
      h('ul', {class: 'list', id: 'changed-records'}, changes.slice(0, changesShownMax).map(changeItem),
        more > 0 ? h('li', {}, translate('evidence_changes_more', {count: count(more)})) : null);
  return [current, card(translate('evidence_changes'), list)];
}
