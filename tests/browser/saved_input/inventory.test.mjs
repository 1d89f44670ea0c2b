// Finds, in the console's source, any form or field whose input is not saved. Each exception needs a reason here.
import assert from 'node:assert/strict';
import {readdirSync, readFileSync} from 'node:fs';
import {test} from 'node:test';

const root = 'node/console';
const sources = readdirSync(root, {recursive: true})
                    .filter((path) => path.endsWith('.ts'))
                    .map((path) => [path.replace(/\.ts$/, ''), readFileSync(`${root}/${path}`, 'utf8')]);
const filesWith = (pattern) => sources.filter(([, text]) => pattern.test(text)).map(([name]) => name).sort();
const saving = filesWith(/\bnew SavedInput\(/);

/// The reason for each form that passes `unsaved` to formCard().
const unsavedForms = {
  'account/local_console': ['a sign-in code'],
  'corrections/choices': ['the choice of a form'],
  'enrolment/enrol': ['a passphrase'],
  'enrolment/own_key': ['a passphrase'],
  'enrolment/sign_in_form': ['a passphrase', 'a passphrase', 'no fields'],
  'enrolment/steps': ['no fields'],
  'issuing/application_form': ['no fields', 'no fields'],
  'library/document_forms': ['a file', 'a file'],
  'people/officer_approval': ['a code, which must be heard each time'],
  'privacy/erasure_form': ['consent', 'a name that the browser must not keep'],
  'printing/originals': ['no fields'],
  'trader/receipt_form': ['a number to look up'],
};

/// The files that create a form or a control, and have no saved input of their own.
const others = {
  'parts of a form whose saved input another file creates': [
    'documents/audience', 'enrolment/company_form', 'forms/inputs', 'issuing/controls', 'issuing/goods_section',
    'issuing/inspection_section', 'issuing/application_form', 'trader/report_forms', 'ui/fields',
    'corrections/form_parts', 'issuing/declared_origins', 'recording/record_fields'
  ],
  'searches, filters and checks, which record nothing': [
    'activity/activity_page',
    'bulk/register_overview',
    'checking/public_check',
    'enrolment/trader_list',
    'evidence/result_view',
    'explorer/search_page',
    'frame/search',
    'front/check_form',
    'governance/lists',
    'governance/selection',
    'stock/lots',
    'stock/view',
    'issuing/stock_picker',
    'library/library_page',
    'queue/certificate_filters',
    'queue/task_list',
    'flows/flow_filters',
    'ui/month_field',
    'trader/search_page',
    'trader/receipt_form'
  ],
  'settings, which are stored at each change':
      ['frame/header', 'printing/layout_editor', 'printing/officer', 'verifier'],
  'the choice of a file or its sheet': ['bulk/register', 'enrolment/new_key', 'evidence/verifier_view'],
  'the reason for late entry in a review, which a reload discards with its file': ['bulk/register_review'],
  'consent, which must be given each time': [
    'confidential/trade_report', 'forms/price_warning', 'privacy/erasure_form', 'people/officer_approval',
    'signing/review_step'
  ],
  'secrets': ['account/local_console', 'enrolment/passphrase', 'enrolment/sign_in_form'],
};

test('every form that is not saved has a reason', () => {
  const uses = sources.map(([name, text]) => [name, text.match(/\bformCard\([^,]*\bunsaved,/g)?.length]);
  assert.deepEqual(
      Object.fromEntries(uses.filter(([, count]) => count)),
      Object.fromEntries(Object.entries(unsavedForms).map(([name, reasons]) => [name, reasons.length])));
});

test('every other file that creates a form or a control saves its input, or has a reason', () => {
  const creating = filesWith(/\bh\(\s*'(form|input|select|textarea)'/);
  assert.deepEqual(creating.filter((name) => !saving.includes(name)), Object.values(others).flat().sort());
});

test('no file that handles a passphrase saves input', () => {
  const secret = filesWith(/type: 'password'|\/passphrase';/);
  assert.ok(secret.includes('enrolment/sign_in_form'));
  assert.deepEqual(secret.filter((name) => saving.includes(name)), []);
});
