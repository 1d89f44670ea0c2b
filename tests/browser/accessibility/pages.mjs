// The pages that the accessibility tests check, by who can open them.
import {issue, send} from '../support/office.mjs';

export const number = 'IN-0000011';
export const shipped = 'IN-0000012';

/// Issues the two certificates that the pages show, and ships one.
export function issueCertificates() {
  for (const one of [number, shipped]) issue(one, 'EC');
  send('IN', {action: 'cert.ship', number: shipped, seals: ['S-1']});
}

export const ofAnybody = [
  '', 'figures', 'participants', 'participant/IN', 'measures', 'more', 'signin', 'receipt', 'enrol', `#${number}`,
  'record/participant/IN'
];
export const ofOffices = [
  'today',
  'new',
  'import',
  'import?record',
  'events',
  'scheme',
  `certificate/${shipped}`,
  `paper/${number}`,
  'form',
  'several/cert.ship',
  'certificates',
  'table/certificates',
  'table/yearbook',
  'stock',
  'stock?list=lots',
  'stock/write-off',
  'traders',
  'reports',
  'indicators',
  `correct?record=certificate/${shipped}`
];
export const ofAdministrators = ['people', 'activity', 'privacy'];
export const ofTraders = ['my', 'my?text=Botswana', `my/${shipped}`, 'company', 'apply', 'application/1'];
export const reexported = 'IN-0000021';
export const digest = 'ab'.repeat(32);
/// The observers' pages, each with an element that appears when its data has arrived. ID stands for an envelope's id.
export const ofObservers = new Map([
  ['explorer', 'main a[href^="/envelope/"]'],
  ['explorer/blocks', 'main tbody tr'],
  ['block/1', 'main a[href^="/envelope/"]'],
  ['envelope/ID', 'main a[href^="/block/"]'],
  ['epoch/1', 'main tbody tr'],
  [`custody/${reexported}`, '.flow-box'],
  ['flows', '#flow-rows'],
  ['stones?licence=BW-L-21', '#stone-rows'],
  ['verify', '#evidence-file'],
  ['audit', 'main h2'],
  ['reviews', 'main tbody tr'],
  ['reviews?participant=BW', 'main h2'],
  ['figures?list=published', 'main tbody tr'],
  ['contacts', '#contacts'],
  ['library', 'main tbody tr'],
  [`document/BW-${digest}`, '#report'],
]);
/// Addresses from earlier releases, which show one of the pages above.
export const aliases = ['node'];
