// Loads a chain of custody from the node's tables. Nothing here is verified.
import {Cells, ColumnName, Ledger, Row} from '../api/ledger';
import {optional} from '../api/optional_data';
import {Chain, CorrectedFacts, Correction, Link, Share, Step} from '../proof/chain';

const textIn = <R extends Cells<string>>(row: R, column: keyof R) => row[column]?.toString() || undefined;
const numberIn = (row: Row<'custody_links'>, column: ColumnName<'custody_links'>) =>
    textIn(row, column) === undefined ? undefined : Number(row[column]);

function balanceIn(row: Row<'custody_links'>): Step['balance'] {
  if (!row['written_off_centicarats']) return undefined;
  return {
    reexportedCenticarats: Number(row['reexported_centicarats']),
    writtenOffCenticarats: Number(row['written_off_centicarats']),
    leftCenticarats: Number(row['left_centicarats']),
  };
}

function additionIn(row: Row<'custody_links'>): Step['addition'] {
  const date = textIn(row, 'added')?.slice(0, 10);
  return date ? {date, motion: textIn(row, 'motion') ?? '', cause: textIn(row, 'cause') ?? ''} : undefined;
}

function stepIn(row: Row<'custody_links'>): Step {
  return {
    id: `${row['kind']}/${row['record']}`,
    kind: row['kind'] as Step['kind'],
    name: String(row['record']),
    side: row['side'] as Step['side'],
    shareCenticarats: Number(row['record_share_centicarats']),
    weightCenticarats: numberIn(row, 'weight_centicarats'),
    unlistedCenticarats: numberIn(row, 'unlisted_centicarats'),
    origins: textIn(row, 'origins')?.split('; '),
    vouchedBy: textIn(row, 'vouched_by'),
    receiptVouchedBy: textIn(row, 'receipt_vouched_by'),
    state: textIn(row, 'state'),
    exporter: textIn(row, 'exporter'),
    importer: textIn(row, 'importer'),
    issueDate: textIn(row, 'issue_date'),
    printedNumber: textIn(row, 'printed_number'),
    isContested: Boolean(row['contested']),
    isPresentedTwice: Boolean(row['presented_twice']),
    participant: textIn(row, 'participant'),
    zone: textIn(row, 'zone'),
    licence: textIn(row, 'licence'),
    licenceKind: textIn(row, 'licence_kind'),
    holder: textIn(row, 'holder'),
    minedDate: textIn(row, 'mined'),
    isLicenceRevoked: Boolean(row['licence_revoked']),
    isSignedByBuyer: Boolean(row['buyer_signed']),
    hasAllocatedSources: Boolean(row['sources_allocated']),
    balance: balanceIn(row),
    addition: additionIn(row),
    banException: textIn(row, 'ban_exception'),
  };
}

function linkIn(row: Row<'custody_links'>): Link {
  const [far, near] = [`${row['kind']}/${row['record']}`, `${row['linked_kind']}/${row['linked_record']}`];
  return {
    ...row['side'] === 'reexport' ? {from: near, to: far} : {from: far, to: near},
    drawnCenticarats: numberIn(row, 'drawn_centicarats'),
    shareCenticarats: Number(row['share_centicarats']),
    isAllocated: Boolean(row['allocated']),
  };
}

function correctionIn(row: Row<'custody_corrections'>): Correction {
  const text = (column: keyof typeof row) => textIn(row, column) ?? '';
  const list = (column: keyof typeof row) => textIn(row, column)?.split('; ') ?? [];
  const facts = (when: 'before'|'after'): CorrectedFacts => ({
    state: text(`${when}_state`),
    importer: text(`${when}_importer`),
    weightCenticarats: Number(text(`${when}_weight_centicarats`)),
    receivedCenticarats: Number(text(`${when}_received_centicarats`)),
    zone: text(`${when}_zone`),
    licence: text(`${when}_licence`),
    origins: text(`${when}_origins`),
    licenceKind: text(`${when}_licence_kind`),
    holder: text(`${when}_holder`),
    untilDate: text(`${when}_until_date`),
    shipDate: text(`${when}_ship_date`),
    minedDate: text(`${when}_mined_date`),
    revoked: Boolean(row[`${when}_revoked`]),
    cancelled: Boolean(row[`${when}_cancelled`]),
    allocated: Boolean(row[`${when}_allocated`]),
  });
  return {
    id: text('correction'),
    kind: row['kind'] as Correction['kind'],
    record: text('record'),
    step: text('step'),
    appliedMs: Date.parse(text('applied')),
    signedBy: list('signed_by'),
    cause: text('cause'),
    widens: Boolean(row['widens']),
    removedOrigins: list('removed_origins'),
    before: facts('before'),
    after: facts('after'),
  };
}

/// Loads the shares of the certificate with this id or printed number. Throws Refusal.
export async function loadShares(ledger: Ledger, number: string): Promise<Share[]> {
  return (await ledger.query('shares', {number})).map((row) => ({
                                                        kind: row['kind'] as Share['kind'],
                                                        name: String(row['name']),
                                                        centicarats: Number(row['centicarats']),
                                                        basisPoints: Number(row['basis_points']),
                                                        allocatedCenticarats: Number(row['allocated_centicarats'] ?? 0),
                                                      }));
}

/// Loads the chain of the certificate with this id or printed number. Throws Refusal, with the field "number" if no
/// certificate or more than one has the number.
export async function loadChain(ledger: Ledger, number: string): Promise<Chain> {
  const [rows, shares] = await Promise.all([ledger.query('custody_links', {number}), loadShares(ledger, number)]);
  const corrections = (await optional(ledger.query('custody_corrections', {number}), [])).map(correctionIn);
  // Each link's row repeats the facts of its step, and the subject's row comes first.
  const steps = new Map(rows.map(stepIn).map((step) => [step.id, step]));
  const links = rows.filter(({side}) => side !== 'subject').map(linkIn);
  return {steps: [...steps.values()], links, shares, corrections};
}
