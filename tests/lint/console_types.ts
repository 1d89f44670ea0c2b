// Shows that a misspelt name fails the console's type check. `tsc -p node/console` includes this file, and fails if a
// marked line has no error. Nothing here runs. The types cannot check a computed key, or the value of a condition.
import * as v1 from 'generated/shapes';

import {groupBy, Ledger, Row, tablePage} from '../../node/console/api/ledger';
import {column, textColumn} from '../../node/console/governance/cells';
import {listOf} from '../../node/console/governance/lists';
import {select} from '../../node/console/proof/reader';

export async function rows(ledger: Ledger, show: (row: Row<'certificates'>) => void): Promise<void> {
  for (const row of await ledger.query('parcels', {limit: 1})) {
    row['weight_centicarats'];
    // @ts-expect-error
    row['weight_centicarat'];
    // @ts-expect-error: only a sum has this column
    row['rows'];
    // @ts-expect-error: the row lacks columns of the other table
    show(row);
  }
  for (const row of await ledger.query('holdings', {area: 'BW-TULI', sums: 'state'})) {
    row['rows'];
    // @ts-expect-error
    row['stat'];
  }
}

export function queries(ledger: Ledger, hasParty: boolean): void {
  ledger.query('parcels', {...hasParty ? {party: 'BW'} : {}, 'issued.from': '2007', order: '-issued', limit: 1});
  ledger.query('parcels', {sums: groupBy('state', 'importer')});
  // @ts-expect-error
  ledger.query('parcel', {limit: 1});
  // @ts-expect-error: no client can query this table
  ledger.query('stock_lots', {limit: 1});
  // @ts-expect-error: the table grows with trade
  ledger.query('parcels', {exporter: 'BW'});
  // @ts-expect-error
  ledger.query('parcels', {exportr: 'BW', limit: 1});
  // @ts-expect-error
  ledger.query('parcels', {...hasParty ? {prty: 'BW'} : {}, limit: 1});
  // @ts-expect-error
  ledger.table('parcels', {'isued.from': '2007'});
  // @ts-expect-error
  ledger.table('parcels', {order: '-isued'});
  // @ts-expect-error
  ledger.query('parcels', {sums: groupBy('state', 'importr')});
  // @ts-expect-error
  ledger.sums('parcels', {stat: 'held'});
  // @ts-expect-error
  tablePage('parcels', {stat: 'held'});
}

listOf(
    'motions', {name: 'motions', columns: [textColumn('subject'), column('id', 'id', (_, __, row) => row['state'])]});
// @ts-expect-error
listOf('motions', {name: 'motions', columns: [textColumn('subjet')]});
// @ts-expect-error
listOf('motions', {name: 'motions', columns: [column('id', 'id', (_, __, row) => row['stat'])]});
// @ts-expect-error
listOf('motions', {name: 'motions', columns: [], query: {order: 'opend'}});

select(v1.NetworkRecord, ['rules'], {parameters: v1.Parameters});
// @ts-expect-error
select(v1.NetworkRecord, ['rule']);
// @ts-expect-error
select(v1.NetworkRecord, ['rules'], {parameter: v1.Parameters});
