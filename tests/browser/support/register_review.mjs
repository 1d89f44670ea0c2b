// Reads what the review of a register shows and signs.
import {network} from './network.mjs';

/// Returns the texts of the review's counts of new, unchanged and changed rows, and of missing entries.
export async function countsIn(browser) {
  await browser.find('.comparison');
  const [added, unchanged, changed, missing] = await browser.run(
      () => [...document.querySelectorAll('.comparison .stats dd')].map(({firstChild}) => firstChild.textContent));
  return {added, unchanged, changed, missing};
}

/// Returns the texts of the cells in the rows that `selector` selects.
export const cellsIn = (browser, selector) => browser.run(
    (rows) => [...document.querySelectorAll(rows)].map(({cells}) => [...cells].map(({innerText}) => innerText.trim())),
    selector);

export const logSize = async () => (await (await fetch(`http://${network.nodes.IN}/v1/status`)).json()).log_size;

/// Returns the events in India's log from the index `from` on, as the node decodes them. There must be at least one.
export async function loggedEvents(from) {
  const end = new RegExp(`"index":${await logSize() - 1},.*\n`);
  const {body} = await fetch(`http://${network.nodes.IN}/v1/log?from=${from}`);
  let text = '';
  for await (const part of body.pipeThrough(new TextDecoderStream()))
    if (end.test(text += part)) break;
  return [...text.matchAll(/^data: (.*)\n/gm)].flatMap(([, data]) => JSON.parse(data).events ?? []);
}
