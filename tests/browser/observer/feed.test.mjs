// Tests the Atom feed of duties through a real node, with the browser's XML parser in place of a feed reader. The
// network's simulated clock makes reports fall due.
import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';
import * as office from '../support/office.mjs';

/// More than the largest page of a table.
const issued = 1_050;
const ownFeed = '/v1/today?participant=BW&format=atom';
let browser, now;

function advanceTo(time) {
  office.send('CLOCK', {action: 'clock.advance', to: time});
  now = time;
}

const network = await startNetwork({
  validators: ['BW'],
  change: (template) => template.replace('clock = "wall"', 'clock = "replay"\ngenesis_time = 2007-03-25T08:00:00Z')
});

before(async () => {
  advanceTo('2007-03-26T08:00:00Z');
  const file = join(network.home, 'register.csv');
  const fields = 'event,actor,number,importer,basis,origin,carats,usd,parcels,hs,exporter_trader,importer_trader';
  const row = (_, at) =>
      `cert.issue,BW,BW-${5_000_000 + at},IN,production,BW,10.50,5000.00,1,710231,BW-TRADER-01,IN-TRADER-01`;
  writeFileSync(file, [fields, ...Array.from({length: issued}, row)].join('\n'));
  office.kimberlite('import', file);
  advanceTo('2007-04-02T08:00:00Z');
  office.send('EC', {action: 'motion.open', id: 'MO-1', subject: 'in words: a & b', closes: '2007-05-02T08:00:00Z'});
  advanceTo('2007-04-03T08:00:00Z');
  office.send('GH', {action: 'participant.merge', code: 'GH', into: 'BW'});
  advanceTo('2007-04-04T08:00:00Z');
  office.issue('BW-0000001', 'IN');
  browser = await Browser.open();
  await browser.signIn(network.nodes.BW, office.keyFile('BW', 'root'));
});
after(() => browser?.close());

/// Runs in the browser. Parses a feed, and throws unless each element occurs as often as RFC 4287 requires.
function parseFeed(xml) {
  const atom = 'http://www.w3.org/2005/Atom';
  const root = new DOMParser().parseFromString(xml, 'application/xml').documentElement;
  if (root.namespaceURI !== atom || root.querySelector('parsererror')) throw new Error('not an Atom document');
  const children =
      (parent, name) => [...parent.children].filter((one) => one.namespaceURI === atom && one.localName === name);
  const only = (parent, name) => {
    if (children(parent, name).length !== 1) throw new Error(`expected exactly one ${name}`);
    return children(parent, name)[0];
  };
  const common = (parent) => ({
    ...Object.fromEntries(['id', 'title', 'updated'].map((name) => [name, only(parent, name).textContent])),
    ...Object.fromEntries(
        children(parent, 'link').map((one) => [one.getAttribute('rel') ?? 'alternate', one.getAttribute('href')]))
  });
  only(only(root, 'author'), 'name');
  return {
    ...common(root),
    isComplete: root.querySelector('complete') !== null,
    entries: children(root, 'entry').map(common)
  };
}

async function feedAt(path) {
  await office.rowsAt(network.nodes.BW, 'tables');
  const response = await fetch(`http://${network.nodes.BW}${path}`);
  assert.match(response.headers.get('content-type'), /^application\/atom\+xml/);
  return browser.run(`return (${parseFeed})(arguments[0])`, await response.text());
}

test('the feed has every duty, newest first, and does not change with the clock', async () => {
  const feed = await feedAt(ownFeed);
  const [{rows}] = await office.rowsAt(network.nodes.BW, 'today?participant=BW&sums=');
  assert.ok(rows > issued && feed.isComplete);
  assert.equal(new Set(feed.entries.map(({id}) => id)).size, rows);
  assert.deepEqual(feed.entries.slice(0, 5).map(({alternate, updated}) => [alternate, updated]), [
    ['/certificate/BW-0000001', '2007-04-04T08:00:00Z'],
    ['/events/participant.merge/GH', '2007-04-03T08:00:00Z'],
    ['/record/motion/MO-1', '2007-04-02T08:00:00Z'],
    ['/events/stats.trade/2007Q1', '2007-04-01T00:00:00Z'],
    [`/certificate/BW-${5_000_000 + issued - 1}`, '2007-03-26T08:00:00Z'],
  ]);
  assert.deepEqual([feed.self, feed.updated], [ownFeed, now]);
  advanceTo('2007-04-09T08:00:00Z');
  assert.deepEqual(await feedAt(ownFeed), feed);
});

test('each query has its own id and title, and its pages cover the feed', async () => {
  const [whole, other] = [await feedAt(ownFeed), await feedAt('/v1/today?participant=IN&format=atom')];
  assert.notEqual(other.id, whole.id);
  assert.notEqual(other.title, whole.title);
  const first = await feedAt(`${ownFeed}&limit=1000`);
  const second = await feedAt(first.next);
  assert.deepEqual([second.id, second.first, second.next, first.isComplete], [whole.id, first.self, undefined, false]);
  assert.deepEqual([...first.entries, ...second.entries], whole.entries);
  assert.equal((await fetch(`http://${network.nodes.BW}${ownFeed}&sums=`)).status, 400);
});

test('the entries link to real pages', async () => {
  const {entries} = await feedAt(ownFeed);
  const contents = ['h1', '.step form', '.verification', '.step h1'];
  for (const [index, selector] of contents.entries()) {
    await browser.visit(`http://${network.nodes.BW}${entries[index].alternate}`);
    await browser.find(`main ${selector}`);
    assert.equal(await browser.run('return document.querySelector("main .error[role=alert]:not(:empty)")'), null);
  }
});

test('a duty that arises without an event is dated by that moment', async () => {
  advanceTo('2007-05-03T08:00:00Z');
  const {entries: [closing]} = await feedAt(`${ownFeed}&duty=motion+to+close`);
  assert.equal(closing.updated, '2007-05-02T08:00:00Z');
  const [{expiry_date: expiry}] = await office.rowsAt(network.nodes.BW, 'certificates?number=BW-0000001');
  advanceTo('2007-06-20T08:00:00Z');
  const {entries: [expired]} = await feedAt(`${ownFeed}&duty=to+expire&limit=1`);
  assert.equal(Date.parse(expired.updated), Date.parse(expiry) + 86_400_000);
});

test('a duty about another record is dated by the event that caused it, not by its deadline', async () => {
  office.send('EC', {
    action: 'recommendation.make',
    id: 'R-1',
    review: 'three years',
    text: 'publish figures',
    owner: 'BW',
    due_date: '2007-12-31'
  });
  const made = now;
  advanceTo('2007-06-21T08:00:00Z');
  const {entries: [{alternate, updated}]} = await feedAt(`${ownFeed}&duty=recommendation`);
  assert.deepEqual([alternate, updated], ['/record/recommendation/R-1', made]);
});
