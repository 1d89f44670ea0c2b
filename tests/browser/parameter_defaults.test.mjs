// Tests that the console's parameter defaults equal those of the ledger's rules.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';

import {importConsole} from './support/console_modules.mjs';

const {parameterDefaults} = await importConsole(['api/parameter_defaults']);
const header = readFileSync(new URL('../../proto/genesis/parameter_defaults.h', import.meta.url), 'utf8');

/// Returns the C++ name of a parameter's default: kObjectionDaysDefault for objection_days.
const constantName = (parameter) => `k${parameter.replace(/(?:^|_)(\w)/g, (_, first) => first.toUpperCase())}Default`;

for (const [parameter, value] of Object.entries(parameterDefaults)) {
  test(`the default of ${parameter} equals ${constantName(parameter)}`, () => {
    assert.match(header, new RegExp(`\\b${constantName(parameter)} = ${value};`));
  });
}
