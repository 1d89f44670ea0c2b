// Tests the translations: each has the same keys and placeholders as English, uses the glossary's terms, and avoids
// known grammar traps. Missing texts fall back to English, and fail the test only if KIMBERLITE_REQUIRE_WORDS is set,
// as in `.ci/run release`.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {readdirSync, readFileSync} from 'node:fs';
import {test} from 'node:test';

import {generatedAlias, importConsole, readConcernTexts} from './support/console_modules.mjs';
import {startNetwork} from './support/network.mjs';

const {nodes} = await startNetwork({validators: ['BW']});
const {english, publicEnglish} = await importConsole(['words/words_en', 'words/en/public']);
const folder = new URL('../../node/console/words/', import.meta.url);
const {events, messages, states, verdicts} = await (await fetch(`http://${nodes.BW}/v1/schema`)).json();

/// Returns the schema's texts that the console displays, and that therefore need a translation. Forms have their own
/// labels and hints, but tables and the public page show the names of fields and of their values.
function schemaTexts() {
  const said = [
    ...Object.values(states).map(({text}) => text), ...verdicts.flatMap(({title, order, text}) => [title, order, text])
  ];
  const texts = new Set(said.filter(Boolean));
  const name = (prefix, words) => {
    if (!(`${prefix}_${words.replace(/[. -]/g, '_')}` in english)) texts.add(words.replace(/_/g, ' '));
  };
  const fields = (message) => messages[message].forEach((field) => {
    name('name', field.json);
    for (const choice of field.choices ?? []) name('name', Array.isArray(choice) ? choice[1] : choice);
    if (field.message) fields(field.message);
  });
  for (const event of events) {
    if (!(`do_${event.name.replace('.', '_')}` in english)) texts.add(event.help);
    fields(event.message);
  }
  return [...texts].sort();
}
const ofSchema = schemaTexts();
const places = (text) => (text.match(/\{\w+\}/g) ?? []).sort();

/// Compares two lists of keys, and reports only the differences, because the lists have hundreds of entries.
function compareTexts(context, translated, wanted, file) {
  assert.deepEqual(
      translated.filter((text) => !wanted.includes(text)), [],
      `these translations are unused, or do not belong in ${file}`);
  const missing = wanted.filter((text) => !translated.includes(text));
  if (process.env.KIMBERLITE_REQUIRE_WORDS)
    assert.deepEqual(missing, [], `a release must translate every text of ${file}`);
  if (missing.length > 0) context.diagnostic(`missing from ${file}, shown in English: ${missing.join(' | ')}`);
}

const read = (file) => JSON.parse(readFileSync(new URL(file, folder)));

/// Returns the keys that a file of en/ defines.
const keysIn = (file) => [...readFileSync(new URL(`en/${file}`, folder), 'utf8').matchAll(/^  '?([\w,]+)'?:/gm)].map(
    ([, key]) => key);
const englishFiles = readdirSync(new URL('en/', folder));
/// The folder that holds the translations of a file of en/, if that is not words/ itself.
const folderOf = {
  'public.ts': 'public/',
  'custody.ts': 'evidence/',
  'evidence.ts': 'evidence/'
};
/// The keys that belong in each folder's translation files. A page that loads only some files needs them there.
const concernKeys = Object.keys(readConcernTexts());
const checkKeys = Object.keys(read('checks/en.json'));
const keysByFolder = {
  'checks/': checkKeys,
  'concerns/': concernKeys
};
for (const file of englishFiles) (keysByFolder[folderOf[file] ?? ''] ??= []).push(...keysIn(file));

const translations = readdirSync(folder).filter((name) => /^[a-z]{2}\.json$/.test(name));
const reasons = read('reasons/en.json');
const glossary = read('glossary.json');

/// The translation keys of buttons, apart from the event buttons `do_...`.
const buttons = [
  'add',
  'back',
  'check',
  'csv',
  'draft_look',
  'draft_open',
  'draft_save',
  'find',
  'form_open',
  'form_paper',
  'form_save',
  'form_scan',
  'form_title',
  'form_trial',
  'go_on',
  'key_close',
  'key_forget',
  'key_keep',
  'key_open',
  'notes_keep',
  'notes_picture_add',
  'notes_write',
  'print',
  'proof',
  'register_all',
  'register_correct',
  'register_empty',
  'file_choose',
  'register_sign',
  'remove',
  'several_sign',
  'sign',
  'source_add',
  'typed_drop',
  'typed_go_on',
  'weight_compare'
];
/// Patterns for an infinitive at the start of a text, in languages where the ending identifies it.
const verbs = {
  'fr.json': /^\p{L}+(er|ir|re)(?!\p{L})/u,
  'pt.json': /^\p{L}+[aei]r(?!\p{L})/u,
  'ru.json': /^\p{L}+(ть|ти)(?!\p{L})/u
};

function checkButtons(file, words) {
  const states = Object.entries(words).filter(([name]) => /^(name|step|duty)_/.test(name)).map(([, text]) => text);
  for (const [name, text] of Object.entries(words).filter(
           ([name]) => name.startsWith('do_') || buttons.includes(name))) {
    assert.ok(!states.includes(text), `${name} is a button and reads like a state: ${text}`);
    assert.match(text, verbs[file] ?? /./, `${name} is a button and must begin with a verb`);
  }
}

/// Checks that country names are never inside a sentence, where they would need articles or inflection ("de Botswana").
function checkNames(words) {
  const named = /\{(?:who|exporter|importer|country)\}/g;
  const alone = /(?<=^|\(|: |[→←] )\{(?:who|exporter|importer|country)\}(?=$|\s?[).,:;،؛→←])/g;
  for (const [name, text] of Object.entries(words))
    assert.equal(
        text.match(alone)?.length, text.match(named)?.length,
        `${name}: a country name must not be inside a sentence: ${text}`);
}

/// Checks that translations use the glossary's terms. `pairs` holds [English text, translation].
function checkTerms(language, pairs) {
  const plain = (text) => text.toLowerCase().replace(/[\u064B-\u0652]/g, '');  // ignores Arabic vowel marks
  for (const [notion, forms] of Object.entries(glossary)) {
    // Do not match a term inside a placeholder, code or file name, such as certificate:NUMBER or register.key.
    const said = new RegExp(`(?<![\\w.:{-])(?:${forms.en.join('|')})(?![\\w-]|[.:]\\w)`, 'i');
    for (const [english, text] of pairs.filter(([english]) => said.test(english)))
      assert.ok(
          forms[language].some((form) => plain(text).includes(plain(form))),
          `${notion} is ${forms[language].join(' or ')}: ${english} | ${text}`);
  }
}

for (const file of translations) {
  test(`${file} is consistent with the English texts`, (context) => {
    const [schema, remedies] = [read(`schema/${file}`), read(`reasons/${file}`)];
    const words = {};
    for (const [prefix, keys] of Object.entries(keysByFolder)) {
      const texts = read(prefix + file);
      compareTexts(context, Object.keys(texts), keys, `words/${prefix}${file}`);
      Object.assign(words, texts);
    }
    compareTexts(context, Object.keys(schema), ofSchema, `words/schema/${file}`);
    compareTexts(context, Object.keys(remedies), Object.keys(reasons), `words/reasons/${file}`);
    for (const [name, text] of Object.entries(words)) assert.deepEqual(places(text), places(english[name]), name);
    for (const [text, translated] of Object.entries(schema)) assert.deepEqual(places(translated), places(text), text);
    checkButtons(file, words);
    if (file !== 'zh.json') checkNames({...words, ...schema});  // Chinese has no inflection
    checkTerms(file.slice(0, 2), [
      ...Object.entries(words).map(([name, text]) => [english[name], text]), ...Object.entries(schema),
      ...Object.entries(remedies).map(([name, text]) => [reasons[name], text])
    ]);
  });
}

test('the public bundle includes every text that it uses', () => {
  // The bundle has no types and no unused functions, and --minify-syntax turns row['year'] into row.year. Any remaining
  // string may be a text's key.
  const bundle = execFileSync(
      'esbuild', ['--bundle', generatedAlias, '--minify-syntax', '--external:*/en/public', 'node/console/public.ts'],
      {encoding: 'utf8'});
  const asked = new Set(bundle.match(/"\w+"/g).map((text) => text.slice(1, -1)));
  assert.ok(asked.has('check_title'));
  // The page loads the texts of checks and concerns when it needs them.
  const available = [...Object.keys(publicEnglish), ...checkKeys, ...concernKeys];
  const missing = Object.keys(english).filter((text) => asked.has(text) && !available.includes(text));
  assert.deepEqual(missing, []);
});

test('English texts keep country names outside sentences, and no button reads like a state', () => {
  checkNames(english);
  checkButtons('en', english);
});

test('no two files define the same text', () => {
  assert.deepEqual([...englishFiles.flatMap(keysIn), ...checkKeys, ...concernKeys].sort(), Object.keys(english).sort());
});

test('the console replaces only texts of concerns that exist', () => {
  const replaced = Object.keys(read('concerns/en.json')).filter((key) => /^concern_(text|title)_/.test(key));
  const isTextOfKind = (key) => key.startsWith('concern_text_') && key.replace('_text_', '_title_') in english;
  assert.deepEqual(replaced.filter((key) => !isTextOfKind(key)), []);
});

test('every action of the activity log has a text', () => {
  const sources = readdirSync('node', {recursive: true})
                      .filter((path) => path.endsWith('.cc'))
                      .map((path) => readFileSync(`node/${path}`, 'utf8'))
                      .filter((text) => /#include ".*\/activity[/_]/.test(text));
  const actions = sources.flatMap((text) => [...text.matchAll(/"([a-z]+)\.([a-z_]+)"/g)])
                      .map(([, area, verb]) => `activity_${area}_${verb}`);
  assert.ok(actions.includes('activity_company_change'));
  // The names of some fields and files have the same form.
  assert.deepEqual(actions.filter((key) => !(key in english) && !/_(id|finding|sqlite)$/.test(key)), []);
});

test('every reason code has an advice text', () => {
  const known = JSON.parse(execFileSync(process.env.KIMBERLITE, ['help', 'reasons', '--json'], {encoding: 'utf8'}));
  assert.deepEqual(Object.keys(reasons).sort(), known.map(({reason}) => reason).sort());
});

/// Returns the fields of all events' forms, each with the suffixes of its text keys, as records/labels.ts tries them.
function formFields() {
  const fields = (scope, message) =>
      messages[message]
          .filter((field) => field.message !== 'ConfidentialValue')
          .flatMap(
              ({json, message: nested, form}) => [
                  [`${scope.replace('.', '_')}_${json}`, `${scope.split('.')[0]}_${json}`, json],
                  ...nested && form !== 'event' ? fields(json, nested) : []]);
  return events.flatMap(({name, message}) => fields(name, message));
}

test('every field of every event has a label, and no hint repeats its label', () => {
  const textOf = (kind, suffixes) => suffixes.map((suffix) => english[`${kind}_${suffix}`]).find(Boolean);
  assert.deepEqual(formFields().filter((suffixes) => !textOf('field', suffixes)).map(([name]) => name), []);
  for (const suffixes of formFields()) {
    const hint = textOf('hint', suffixes)?.toLowerCase() ?? '';
    assert.ok(!hint.startsWith(textOf('field', suffixes).toLowerCase()), suffixes[0]);
    assert.doesNotMatch(hint, /yyyy|repeat for each/, suffixes[0]);
  }
});

test('every label and hint belongs to a field', () => {
  // signing/exporter_name.ts adds two fields to generated forms, which the schema does not have.
  const used = new Set([...formFields().flat(), 'consignor_name', 'consignor_address']);
  const suffixes = Object.keys(english).flatMap((key) => /^(?:field|hint)_(.*)/.exec(key)?.[1] ?? []);
  assert.deepEqual(suffixes.filter((suffix) => !used.has(suffix)), []);
});

test('every event has a name that reports it, and does not read like its button', () => {
  const names = events.map(({name}) => name.replace('.', '_'));
  for (const name of names) {
    // The history's label for a correction reports a result, which a proposal may never have.
    const text = english[`happened_${name}`] ?? (name.startsWith('correct_') ? '' : english[`step_${name}`]);
    assert.match(text ?? '', /(ed|withdrawn|held|sent)\b/, `add happened_${name} in the past tense to en/events.ts`);
    assert.notEqual(text, english[`do_${name}`]);
  }
  assert.deepEqual(keysIn('events.ts').filter((key) => !names.includes(key.replace('happened_', ''))), []);
});

test('every step in a certificate’s history has a label', () => {
  const withoutStep = ['cert.note', 'cert.second_paper', 'cert.close_incident'];
  const steps = events.map(({name}) => name).filter((name) => /^(cert|receipt|seizure|tech)\./.test(name));
  assert.deepEqual(steps.filter((name) => !(`step_${name.replace('.', '_')}` in english)).sort(), withoutStep.sort());
});
