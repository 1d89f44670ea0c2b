// Helpers that set up ledger state by signing events on the command line. HOME_FOLDER is the network's home folder,
// NODES a JSON map from participant to HTTP address, and KIMBERLITE the path of the program.
import {execFileSync} from 'node:child_process';

const home = process.env.HOME_FOLDER;
export const nodes = JSON.parse(process.env.NODES);

export function kimberlite(...args) {
  return execFileSync(process.env.KIMBERLITE, ['--home', home, ...args], {encoding: 'utf8'});
}

const queryTriesMax = 600;

/// Returns the rows of a query such as "certificates?exporter=BW", once the tables include the node's newest block.
/// Retries on 503, which a node returns while a page's own queries keep it busy.
export async function rowsAt(node, query) {
  const {final_height: height} = await (await fetch(`http://${node}/v1/status`)).json();
  for (let tries = 1;; ++tries) {
    const response = await fetch(`http://${node}/v1/${query}${query.includes('?') ? '&' : '?'}wait_for=${height}`);
    const body = await response.text();
    if (response.ok) return JSON.parse(body).rows;
    if (response.status !== 503 || tries === queryTriesMax) throw new Error(`${query}: ${response.status} ${body}`);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

export function keyFile(participant, key) {
  return `${home}/keys/${participant}/${key}.key`;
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
