// Compares the facts that the console derives from a certificate's row with the node's own results. It opens no page.
import assert from 'node:assert/strict';
import {test} from 'node:test';

import {importConsole} from './support/console_modules.mjs';
import {request, startNetwork} from './support/network.mjs';
import {issue, rowsAt, send} from './support/office.mjs';

globalThis.localStorage ??= {
  getItem: () => null
};
globalThis.navigator ??= {
  languages: ['en']
};
const {exportDate, importDate, Ledger, remainingOf, Tolerance} = await importConsole(['api/ledger', 'records/facts']);
const {nodes: {EC: node}} = await startNetwork({
  template: 'tests/data/concerns/network.toml',
  change: (toml) => toml.replace('"members"', '"public"'),
});
const [stated, entered] = ['BW-0000001', 'BW-0000002'];

const rowOf = async (query) => (await rowsAt(node, query))[0];
const ct = (centicarats) => (centicarats / 100).toFixed(2);
const goods = (weight) => ({carats: ct(weight), usd: '90.00', hs: [{hs: '710231', carats: ct(weight), usd: '90.00'}]});

test('a stated date counts, and otherwise the day of entry', async () => {
  // The node serves only the quarter of an export, so the two dates of shipment are in different quarters.
  send('CLOCK', {action: 'clock.advance', to: '2027-03-30T00:00:00Z'});
  for (const number of [stated, entered]) issue(number, 'EC');
  const unshipped = await rowOf(`certificates?number=${stated}`);
  assert.deepEqual([exportDate(unshipped), importDate(unshipped)], [undefined, undefined]);
  send('CLOCK', {action: 'clock.advance', to: '2027-04-02T23:30:00Z'});
  send('BW', {action: 'cert.ship', number: stated, ship_date: '2027-03-31', late_cause: 'Power cut'});
  send('BW', {action: 'cert.ship', number: entered});
  send('CLOCK', {action: 'clock.advance', to: '2027-04-04T00:30:00Z'});
  send('EC', {action: 'receipt.confirm', number: stated, receipt_date: '2027-04-01', late_cause: 'Power cut'});
  send('EC', {action: 'receipt.confirm', number: entered});
  const found = [];
  for (const number of [stated, entered]) {
    const row = await rowOf(`certificates?number=${number}`);
    assert.equal(exportDate(row) < '2027-04' ? '2027Q1' : '2027Q2', (await rowOf(`exports?number=${number}`)).quarter);
    assert.equal(importDate(row), (await rowOf(`stock?source=${number}`)).received_date);
    found.push(exportDate(row), importDate(row));
  }
  assert.deepEqual(found, ['2027-03-31', '2027-04-01', '2027-04-02', '2027-04-04']);
});

test('re-exports and write-offs reduce the remaining carats', async () => {
  const sources = (weight) => [{number: stated, carats: ct(weight)}];
  issue('EC-0000001', 'IN', {...goods(700), basis: 'reexport', origin: 'BW', sources: sources(700)});
  send('EC', {action: 'stock.write_off', id: 'EC-W1', kind: 'polished', carats: ct(55), sources: sources(55)});
  const {left_centicarats: left} = await rowOf(`stock?source=${stated}`);
  assert.equal(remainingOf(await rowOf(`certificates?number=${stated}`)), left);
});

test('the node accepts exactly the excess that the console names as the limit', async () => {
  const ledger = new Ledger(JSON.parse((await request(node, '/v1/status')).body));
  const parameters = await rowOf('parameters_now');
  const tolerance = await Tolerance.load(Object.assign(ledger, {query: async () => [parameters]}));
  for (const [number, declared] of [['BW-0000003', 20], ['BW-0000004', 100_000]]) {
    issue(number, 'EC', goods(declared));
    send('BW', {action: 'cert.ship', number});
    const limit = declared + declared * tolerance.shareOf(declared) / 10_000;
    assert.deepEqual([tolerance.differs(limit, declared), tolerance.differs(limit + 1, declared)], [false, true]);
    const confirm = (weight) => send('EC', {action: 'receipt.confirm', number, carats: ct(weight)});
    assert.throws(() => confirm(limit + 1), /EXCESS_OVER_TOLERANCE/);
    confirm(limit);
  }
});
