// Rebuilds events from the tables event_*, which apply the reader's access rules. The log itself would show prices.
// node/tables/message_table.h defines how fields become columns.
import {BoundedQuery} from '../api/bounded_queries';
import {AnyTable, Cell, Ledger, Row} from '../api/ledger';
import {amountOf, decodeEvent} from '../proof/decode';
import {EventKind, Field, Fields, fromHex, Json, Schema} from '../proof/wire';

export interface StoredEvent {
  kind: EventKind|undefined;  ///< undefined for an event of a newer release than the console's
  fields: Fields|undefined;   ///< in the node's JSON format; undefined if the reader may not see them
  hidesPrice: boolean;
}

/// An unset number is stored as 0. Only these events can state a figure that really is 0.
const statesZero = /^(stats|rule)\./;

const columnOf = ({kind, name, json}: Field) => kind === 'hundredths' ? name : json;

class EventReader {
  constructor(private readonly schema: Schema, private readonly kind: EventKind) {}

  /// Returns the fields of `message` that are not lists. Their columns in `row` start with `prefix`.
  fields(message: string, row: Row<AnyTable>, prefix = ''): Fields {
    const fields: Fields = {};
    for (const field of this.schema.messages[message] ?? []) {
      const value = field.list ? undefined : this.value(field, row, prefix + columnOf(field));
      if (value !== undefined) fields[field.json] = value;
    }
    return fields;
  }

  /// Returns an entry of a list from its row.
  entry(list: Field, row: Row<AnyTable>): Json {
    return list.message ? this.fields(list.message, row) : String(row['value']);
  }

  private value(field: Field, row: Row<AnyTable>, column: string): Json|undefined {
    if (field.message) {
      const nested = this.fields(field.message, row, `${column}_`);
      return Object.keys(nested).length > 0 ? nested : undefined;
    }
    const cell = row[column] ?? undefined;
    if (cell === undefined) return undefined;
    if (column === 'seals_intact' && row['seals_unreported']) return undefined;
    if (field.kind === 'flag') return cell === 1;
    if (cell === 0 && !statesZero.test(this.kind.name)) return undefined;
    if (field.form === 'event') return decodeEvent(this.schema, fromHex(String(cell)));
    return field.kind === 'hundredths' ? amountOf(BigInt(cell)) : cell;
  }
}

/// Returns the events of one kind within `range`, by position. It makes one request for each of the kind's tables.
async function loadKind(
    ledger: Ledger, schema: Schema, kind: EventKind, range: BoundedQuery): Promise<Map<Cell, StoredEvent>> {
  const table = `event_${kind.name.replace(/[.-]/g, '_')}`;
  const all = schema.messages[kind.message] ?? [];
  const lists = all.filter(({list}) => list);
  const [rows = [], ...entries] = await Promise.all([table, ...lists.map((list) => `${table}_${columnOf(list)}`)].map(
      (name) => ledger.query(name as AnyTable, range)));
  const reader = new EventReader(schema, kind);
  return new Map(rows.map((row) => {
    const fields = reader.fields(kind.message, row);
    for (const [at, list] of lists.entries()) {
      const own = entries[at]?.filter(({position}) => position === row['position']) ?? [];
      fields[list.json] = own.map((entry) => reader.entry(list, entry));
    }
    const hidesPrice = all.some((field) => field.json === 'usd' && row[columnOf(field)] === undefined);
    return [row['position'], {kind, fields, hidesPrice}];
  }));
}

/// Returns the event for each of `rows`, which are rows of the table `events` for one envelope, in order of position.
export async function loadStoredEvents(ledger: Ledger, schema: Schema, rows: Row<'events'>[]): Promise<StoredEvent[]> {
  const range = {
    log_index: Number(rows[0]?.['log_index']),
    'position.from': Number(rows[0]?.['position']),
    'position.to': Number(rows[rows.length - 1]?.['position'])
  };
  const kinds = schema.events.filter(({name}) => rows.some(({action}) => action === name));
  const loaded = await Promise.all(kinds.map((kind) => loadKind(ledger, schema, kind, range)));
  const found = new Map(loaded.flatMap((events) => [...events]));
  return rows.map(
      ({position, action}) =>
          found.get(position) ?? {kind: kinds.find(({name}) => name === action), fields: undefined, hidesPrice: false});
}
