// Certificate search: the search box on every page, and the filter by country, state and month. Results have URLs that
// can be bookmarked.
import {Ledger, Query, tablePage} from '../api/ledger';
import {h} from '../ui/dom';
import {navigate} from '../ui/router';
import {participantName, translate, translateName} from '../words/words';

/// Searches by number, trailing digits, seal or trader. Opens the certificate directly if exactly one matches.
async function find(ledger: Ledger, text: string): Promise<void> {
  const rows = await ledger.query('search', {text}).catch(() => []);
  const [only] = rows;
  navigate(only && rows.length === 1 ? `/certificate/${only['number']}` : tablePage('search', {text}));
}

export function searchBox(ledger: Ledger): HTMLElement {
  const input = h('input', {
    type: 'search',
    name: 'text',
    required: true,
    'aria-label': translate('find_what'),
    placeholder: translate('find_what')
  });
  return h(
      'form', {
        role: 'search',
        submit: (event) => {
          event.preventDefault();
          void find(ledger, input.value.trim());
        }
      },
      input, h('button', {type: 'submit'}, translate('find')));
}

/// Returns the first and last date of a month such as "2026-12".
function daysOf(month: string): [string, string] {
  const next = new Date(`${month}-01T00:00:00Z`);
  next.setUTCMonth(next.getUTCMonth() + 1, 0);
  return [`${month}-01`, next.toISOString().slice(0, 10)];
}

/// Renders the filter controls of the certificate list. `current` holds the active conditions.
export async function certificateFilter(ledger: Ledger, current: Query): Promise<HTMLElement> {
  const [schema, participants] = await Promise.all([ledger.schema(), ledger.query('participants')]);
  const states = schema.messages['CertificateRecord']?.find(({json}) => json === 'state')?.choices ?? [];
  const choice = (name: string, values: [string, string][]) =>
      h('label', {}, translateName(name),
        h('select', {name}, h('option', {value: ''}, translate('find_all')),
          values.map(([value, text]) => h('option', {value, selected: current[name] === value}, text))));
  const parties = participants.map(
      (row): [string, string] => [String(row['code']), participantName(String(row['code']), String(row['name']))]);
  const form =
      h('form', {
        class: 'filter noprint',
        change: () => {
          const {month, ...chosen} = Object.fromEntries([...new FormData(form)].filter(([, value]) => value !== ''));
          const [first, last] = month ? daysOf(String(month)) : [];
          const days: Query = first && last ? {'issued.from': first, 'issued.to': last} : {};
          navigate(tablePage('parcels', {...chosen as Query, ...days, order: '-issued'}));
        }
      },
        choice('exporter', parties), choice('importer', parties),
        choice(
            'state',
            states.map((state) => String(Array.isArray(state) ? state[1] : state))
                .map((name) => [name, translateName(name)])),
        h('label', {}, translate('find_month'),
          h('input', {type: 'month', name: 'month', value: String(current['issued.from'] ?? '').slice(0, 7)})));
  return form;
}
