// The queries whose rows a page may load in full. Ledger.query() accepts no others, so the type checker rejects a page
// that would load a table that grows with trade. Such a page needs a limit, a search or `sums`.
import {statesIn} from 'generated/phases';

/// The tables with a few rows for each party, office, trader or sanction, or one for each participant and year.
export type SmallTable = 'applications'|'chair'|'contacts_offices'|'groups'|'indicators'|'issuing_keys'|'keys'|
    'last_signatures'|'latest_totals'|'measures'|'network'|'observers'|'parameters_now'|'participants'|'presidency'|
    'published'|'review_round'|'summary'|'tables'|'territories_holders'|'traders'|'visits';

/// The states that few certificates have, because they need an action or are exceptional.
export type OpenState = typeof statesIn['unshipped' | 'underWay' | 'stopped'][number];

/// The conditions that select the rows about one record, envelope or file.
type Subject = 'number'|'key'|'id'|'digest'|'review'|'log_index'|'about';

type WithOneOf<Name extends string> = Name extends string ? Record<Name, string|number>: never;

/// A query of any table that asks for one page, for totals, for the rows about one subject, or for open certificates.
export type BoundedQuery = WithOneOf<'limit'|'sums'|Subject>|{state: OpenState};
export type Bounded<Table> = Table extends SmallTable ? unknown : BoundedQuery;
