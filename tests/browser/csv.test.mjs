// Tests that text in CSV downloads cannot become a spreadsheet formula.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';

import {importConsole} from './support/console_modules.mjs';

const {csvText} = await importConsole(['formats/csv']);

test('no text becomes a formula, with any cell separator', () => {
  const cases = JSON.parse(readFileSync(new URL('../data/vectors/csv-cells.json', import.meta.url), 'utf8'));
  assert.ok(cases.length > 5);
  for (const [text, cell] of cases) assert.equal(csvText(text), cell);
});
