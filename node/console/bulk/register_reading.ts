// Client for /v1/register, which parses a register on the node or the local console (see node/registers/process/).
import type * as api from 'generated/api';

import {localConsoleHeaders} from '../account/local_console';
import {isConfidential} from '../api/confidentiality';
import {Ledger} from '../api/ledger';
import {ForeignParty} from '../api/office';
import {Fields} from '../proof/wire';
import {RowDetails} from '../signing/completion';
import {ListedNames} from '../signing/listed_names';

/// Timeout for parsing a file.
const parseTimeoutMs = 180_000;

/// An ambiguity in the file that the user must resolve. Its answer is stored under `name` in the section `part` of the
/// column mapping, unless `part` is the request's option "sheet" or "event". Without `choices`, it is free text.
export type Question = Omit<api.RegisterQuestion, 'values'>&{values: Record<string, string>};

/// The parser's key for a column whose meaning the user has yet to choose.
export const undecided = '?';

/// The user's answer to a question, or a correction of the mapping.
export interface Answer {
  part: string;
  name: string;
  value: string;
  why?: string;  ///< of the question, if there was one
}

/// The sources of a value other than its row's own cells. "filled" comes from /v1/complete, and the others from the
/// parser.
export const markNames = ['default', 'above', 'answer', 'company', 'derived', 'filled'] as const;
export type Mark = typeof markNames[number];

export interface Line extends RowDetails {
  line: number;  ///< line number in the file
  event: Fields;
  actor?: string;  ///< the party or office that must sign; absent if the current user signs
  fault?: {reason: string, field: string, text?: string, message: string};
  marks?: Record<string, Mark>;  ///< by the JSON name of a field of `event`
  record_marks?: Record<string, Mark>;
  foreign_party?: ForeignParty;
  companies?: ListedNames['companies'];  ///< those of the reading's companies that this line names
  shipment?: Line|undefined;  ///< the line that follows this one, if its row of exports has a date of shipment
  isDifferent?: boolean;      ///< true if the user has answered that the row is no edit of the entry that it resembles
}

export interface Reading extends Pick<api.RegisterReading, 'sheet'|'sheets'|'notices'|'missing_entries'> {
  companies?: Record<string, ForeignParty>;  ///< the office's own traders that the file describes, by pseudonym
  lines: Line[];
  table?: TableReading;  ///< absent if the file is NDJSON
}

export interface TableReading extends Required<Omit<api.RegisterReading, keyof Reading|'map'>> {
  map: Fields;
  questions: Question[];
}

/// A column mapping with the user's answers, and the id of the column headings that it belongs to.
export type Layout = Fields&{layout: string};

export const isStatistics = (event: unknown) => event === 'stats.production' || event === 'stats.trade';

/// A generated CSV file for download.
export type SavedFile = api.RegisterFile;

/// The parser's options: the sheet and event that the user chose, and the stored column mappings.
export interface Request {
  sheet?: string;
  event?: string;
  layouts: Layout[];
}

function addCompaniesToLines({lines, companies = {}}: Reading): void {
  const listed = new Map(Object.entries(companies).map(([trader, details]) => [trader, {trader, ...details}]));
  for (const line of lines) {
    const {exporter_trader: exporter, importer_trader: importer, trader: owner}:
        Fields = {...line.stated, ...line.record, ...line.event};
    const named = [exporter, importer, owner].flatMap((trader) => listed.get(String(trader)) ?? []);
    if (named.length > 0) line.companies = named;
  }
}

/// Returns one line for each row of the file.
function withShipments(lines: Line[]): Line[] {
  const shipments = new Map(lines.filter(({follows}) => follows).map((one) => [one.line, one]));
  return lines.filter(({follows}) => !follows).map((one) => ({...one, shipment: shipments.get(one.line)}));
}

/// An uploaded register. It holds a copy of the bytes, so later edits to the file have no effect.
export class Register {
  private constructor(
      private readonly ledger: Ledger, readonly name: string, private readonly bytes: ArrayBuffer,
      private readonly participants: Record<string, string>) {}

  /// Reads `file` into memory. `participants` maps participant codes to names.
  static async open(ledger: Ledger, file: File, participants: Map<string, string>): Promise<Register> {
    return new Register(ledger, file.name, await file.arrayBuffer(), Object.fromEntries(participants));
  }

  /// Parses the register. Throws Refusal if the file as a whole is unreadable.
  async read(request: Request): Promise<Reading> {
    const response = await this.post({...request}) as Reading & TableReading;
    response.lines = withShipments(response.lines);
    addCompaniesToLines(response);
    return response.layout ? {...response, table: response} : response;
  }

  /// Returns a CSV file with the failed rows and their errors, which the user can correct and upload again.
  async problems(request: Request, problems: {line: number, text: string}[]): Promise<SavedFile> {
    return await this.post({...request, problems}) as SavedFile;
  }

  private post(request: Record<string, unknown>): Promise<unknown> {
    const party = this.ledger.key?.party;
    const network = {rules: this.ledger.status.rules, confidential_values: isConfidential(this.ledger)};
    return postRegister(
        this.ledger, {file: this.name, party, ...network, roll: this.participants, ...request}, this.bytes);
  }
}

function postRegister(ledger: Ledger, request: Record<string, unknown>, file: BlobPart): Promise<unknown> {
  const body = new Blob([JSON.stringify(request), '\n', file]);
  return ledger.request('/v1/register', body, {headers: localConsoleHeaders(), timeoutMs: parseTimeoutMs});
}

/// Returns an empty register template.
export async function emptyRegister(ledger: Ledger): Promise<SavedFile> {
  return await postRegister(ledger, {template: true}, '') as SavedFile;
}
