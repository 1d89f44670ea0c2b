// Helpers that set up ledger state by signing events on the command line. KIMBERLITE is the path of the program.
import {execFileSync} from 'node:child_process';

import {network, request} from './network.mjs';
import {until} from './wait.mjs';

export function kimberlite(...args) {
  network.isChanged = true;
  return execFileSync(process.env.KIMBERLITE, ['--home', network.home, ...args], {encoding: 'utf8'});
}

/// Returns the rows of a query such as "certificates?exporter=BW", once the tables include the network's newest block.
export async function rowsAt(node, query) {
  await network.catchUp();
  // A node responds with 503 while a page's own queries keep it busy, and asks its clients to try again.
  const {status, body} = await until(query, async () => {
    const response = await request(node, `/v1/${query}`);
    return response.status !== 503 && response;
  });
  if (status !== 200) throw new Error(`${query}: ${status} ${body}`);
  return JSON.parse(body).rows;
}

/// Returns the date of an earlier day, for a network that follows the real clock.
export const daysAgo = (days) => new Date(Date.now() - days * 86_400_000).toISOString().slice(0, 10);

export function keyFile(participant, key) {
  return `${network.home}/keys/${participant}/${key}.key`;
}

export function send(participant, event) {
  return kimberlite('send', JSON.stringify(event), '--as', participant);
}

/// Issues a certificate with every kind of goods and both traders. `other` overrides fields.
export function issue(number, importer, other = {}) {
  const exporter = number.slice(0, 2);
  send(exporter, {
    action: 'cert.issue',
    number,
    importer,
    basis: 'production',
    origin: exporter,
    carats: '1500.00',
    usd: '88000.00',
    parcels: 2,
    hs: [
      {hs: '710210', carats: '250.00', usd: '8000.00'},
      {hs: '710221', carats: '250.50', usd: '10000.00'},
      {hs: '710231', carats: '999.50', usd: '70000.00'},
    ],
    exporter_trader: `${exporter}-TRADER-01`,
    importer_trader: `${importer}-TRADER-01`,
    ...other
  });
}
