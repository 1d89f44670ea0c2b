// Reads and writes the browser's records of saved input, without the console's code.
import {createCipheriv, createDecipheriv, createHmac, randomBytes} from 'node:crypto';
import {readFileSync} from 'node:fs';

const tagBytes = 16;

function secretOf(keyFile) {
  const [, seed] = /^kimberlite-key-v1 (\S+)/m.exec(readFileSync(keyFile, 'utf8'));
  return createHmac('sha256', Buffer.from(seed, 'base64')).update('kimberlite/v1/drafts').digest();
}

/// Returns the records as pairs of an id and a text.
export const storedIn = (browser) =>
    browser.run('return Object.entries(localStorage).filter(([id]) => id.startsWith("kimberlite-typed"))');

export function decrypted(text, keyFile) {
  const {nonce, content} = JSON.parse(text);
  const box = Buffer.from(content, 'hex');
  const decipher = createDecipheriv('aes-256-gcm', secretOf(keyFile), Buffer.from(nonce, 'hex'));
  decipher.setAuthTag(box.subarray(-tagBytes));
  return JSON.parse(Buffer.concat([decipher.update(box.subarray(0, -tagBytes)), decipher.final()]));
}

/// Stores `fields` as release 0.4.0 did. `name` is the form and its subject, with a space between them.
export async function storeRecord(browser, keyFile, name, fields, time = new Date()) {
  const chainId = await browser.run('return fetch("/v1/status").then(async (one) => (await one.json()).chain_id)');
  const [owner] = /[0-9a-f]{64}/.exec(readFileSync(keyFile, 'utf8'));
  const nonce = randomBytes(12);
  const cipher = createCipheriv('aes-256-gcm', secretOf(keyFile), nonce);
  const content = Buffer.concat([cipher.update(JSON.stringify(fields)), cipher.final(), cipher.getAuthTag()]);
  await browser.run(
      'localStorage.setItem(...arguments)', `kimberlite-typed ${chainId} ${owner} ${name}`,
      JSON.stringify({time: time.toISOString(), nonce: nonce.toString('hex'), content: content.toString('hex')}));
}

/// Returns the values of the controls with these names. That of radio buttons is the selected one's.
export const valuesIn = (browser, ...names) => browser.run(
    `return [...arguments].map((name) => [...document.querySelectorAll('main [name]')]
        .findLast((one) => one.name === name && (one.type !== 'radio' || one.checked))?.value ?? '')`,
    ...names);

/// Returns the number of offers to resume, once the page has a form.
export async function offersIn(browser) {
  await browser.find('main form');
  return browser.run('return document.querySelectorAll(".saved-input").length');
}
