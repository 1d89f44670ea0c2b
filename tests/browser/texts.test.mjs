// Tests the console's input parsers against the vectors that tests/unit/proto/texts_test.cc uses for the C++ parsers.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';

import {importConsole} from './support/console_modules.mjs';

// The parsers localise their error messages, so they need these browser globals.
globalThis.localStorage ??= {
  getItem: () => null
};
globalThis.navigator ??= {
  languages: ['en']
};
const {certificateId, certificateNumber, countryOf, plainAmount, plainCount, plainGoods, typedList} =
    await importConsole(['formats/codes', 'formats/countries', 'formats/values']);

const roll = new Map([['BW', 'Botswana'], ['EC', 'European Community'], ['HR', 'Croatia'], ['KI', 'Kimberland']]);

const numberOrSuggestion = (read) => read.meant ? read : read.number;

/// The parser for each kind of test vector. Invalid input throws or returns undefined. The console does not parse dates
/// or whole files, so those kinds are not tested here.
const readers = {
  'certificate number': (text) => numberOrSuggestion(certificateNumber(text)),
  'certificate id': (text) => numberOrSuggestion(certificateId(text)),
  amount: (text) => plainAmount(text),
  'amount of carats': (text) => plainAmount(text, 'weight_centicarats'),
  'amount of dollars': (text) => plainAmount(text, 'value_cents'),
  count: plainCount,
  goods: (text) => /^\d{6}$/.exec(plainGoods(text))?.[0],
  list: typedList,
  country: (text) => {
    const country = countryOf(text, roll);
    return country?.signsFor ? [country.code, country.signsFor] : country?.code;
  },
};

function meaningOf(kind, text) {
  try {
    return readers[kind](text) ?? null;
  } catch (error) {
    assert.notEqual(error.message, '');
    assert.doesNotMatch(error.message, /undefined|\{/);
    return null;
  }
}

const cases = JSON.parse(readFileSync(new URL('../data/vectors/texts.json', import.meta.url), 'utf8'));
for (const kind of Object.keys(readers)) {
  const texts = cases[kind];
  test(`${kind}: ${texts.length} texts`, () => {
    const read = texts.map(([text]) => [text, meaningOf(kind, text)]);
    assert.deepEqual(read, texts);
  });
}
