// Shows the names and addresses of a register, which stay at the office, and whether they were stored.
import {CompanyNames} from '../api/company_names';
import {Ledger} from '../api/ledger';
import {ForeignParty, isOwnOfficer} from '../api/office';
import {mergedNames, storeNames} from '../signing/listed_names';
import {Child, h, replace} from '../ui/dom';
import {messageOf} from '../ui/fields';
import {card, padded} from '../ui/layout';
import {alertBox} from '../ui/status';
import {dataTable} from '../ui/table';
import {TextKey, translate} from '../words/words';

import {shortened} from './register_lists';
import {isRecorded, namesOf, openRows, Row} from './register_rows';

const hasNames = ({source}: Row) => source.foreign_party !== undefined || source.companies !== undefined;

/// Stores the names of those rows that are on the ledger, and renders the outcome. Never throws.
export async function saveNames(ledger: Ledger, rows: Row[]): Promise<HTMLElement|null> {
  const named = rows.filter((row) => isRecorded(row) && hasNames(row));
  if (named.length === 0 || !isOwnOfficer(ledger)) return null;
  const outcome = h('div', {class: 'names-outcome', role: 'status'});
  try {
    const remarks = await storeNames(ledger, named.map(namesOf));
    const list = shortened(remarks, (some) => h('ul', {}, some.map((remark) => h('li', {}, remark))));
    replace(
        outcome,
        remarks.length > 0 ? alertBox('attention', list, h('p', {}, translate('register_names_change'))) :
                             alertBox('done', translate('register_names_saved')));
  } catch (error) {
    const why = h('p', {class: 'reason'}, translate('register_names_not_saved', {why: messageOf(error)}));
    replace(outcome, alertBox('blocked', why, h('p', {}, saveButton(ledger, rows, 'try_again', outcome))));
  }
  return outcome;
}

/// Renders a button that calls saveNames(), and shows the outcome in `place`.
function saveButton(ledger: Ledger, rows: Row[], text: TextKey, place: HTMLElement): HTMLElement {
  const click = () => {
    button.disabled = true;
    void saveNames(ledger, rows).then((outcome) => replace(place, outcome));
  };
  const button = h('button', {type: 'button', click}, translate(text));
  return button;
}

function nameTable<Entry extends ForeignParty&({trader: string} | {number: string})>(
    label: TextKey, entries: Entry[], subjectOf: (entry: Entry) => string, office: CompanyNames): Child {
  const text = (entry: Entry, part: keyof ForeignParty) => {
    const kept = office.stored(entry)?.[part];
    const remark =
        kept && kept !== entry[part] ? alertBox('attention', translate('register_name_other', {kept})) : null;
    return entry[part] ? h('div', {}, h('bdi', {}, entry[part]), remark) : null;
  };
  const table = (some: Entry[]) => dataTable(
      [
        {label: translate(label), cell: (entry) => h('b', {}, subjectOf(entry)), isUnlabelled: true},
        {label: translate('paper_party_name'), cell: (entry) => text(entry, 'name')},
        {label: translate('paper_party_address'), cell: (entry) => text(entry, 'address')}
      ],
      some);
  return entries.length > 0 ? shortened(entries, table) : null;
}

/// Renders the names that the table of rows lacks: the office's own companies, and the foreign parties of rows that are
/// on the ledger already. If there is nothing to sign, a button saves them.
export function namesCard(ledger: Ledger, rows: Row[], office: CompanyNames): Child {
  const named = rows.filter((row) => (!row.fault || isRecorded(row)) && hasNames(row));
  if (named.length === 0) return null;
  if (!isOwnOfficer(ledger)) return alertBox('attention', translate('register_names_elsewhere'));
  const {companies} = mergedNames(named.map(namesOf));
  const {foreign} = mergedNames(named.filter(isRecorded).map(namesOf));
  const saving = h('div');
  if (openRows(rows).length === 0) saving.append(saveButton(ledger, rows, 'register_names_save', saving));
  const content = [
    padded(h('p', {}, translate('register_names_text')), saving),
    nameTable('field_trader', companies, ({trader}) => trader, office),
    nameTable('list_certificate', foreign, ({number}) => number, office)
  ];
  return card(translate('register_names'), content, null, 'office-names');
}
