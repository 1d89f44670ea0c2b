// Tests that text in CSV downloads cannot become a spreadsheet formula, and that no placeholder passes for a figure.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';

import {importConsole} from './support/console_modules.mjs';

globalThis.localStorage ??= {
  getItem: () => null
};
globalThis.navigator ??= {
  languages: ['en']
};
const {csvText, withoutPlaceholders} = await importConsole(['formats/csv', 'tables/table_cells']);

test('no text becomes a formula, with any cell separator', () => {
  const cases = JSON.parse(readFileSync(new URL('../data/vectors/csv-cells.json', import.meta.url), 'utf8'));
  assert.ok(cases.length > 5);
  for (const [text, cell] of cases) assert.equal(csvText(text), cell);
});

test('goods have no received figures until they are measured', () => {
  const shipped = {drawn_centicarats: 0, received_centicarats: 0, received_parcels: 0, acknowledgement_parcels: 0};
  const lost = {acknowledgement_at: '2026-02-03T10:00:00Z', acknowledgement_weight_centicarats: 0};
  for (const table of ['parcels', 'certificates'])
    assert.deepEqual(withoutPlaceholders(table, [shipped, lost]), [{drawn_centicarats: 0}, lost]);
});
