// The types of a certificate's chain of custody (node/custody/README.md). A chain comes from a verified evidence file,
// or from the node's tables `custody_links`, `shares` and `custody_corrections`.

/// One record in a chain. Codes and names are those of the tables. An unset field is undefined.
export interface Step {
  /// The kind and the name, such as "certificate/BW-0002601". It is unique in the chain.
  id: string;
  /// "not_traced" stands for the sources of the certificate `name` that the reader may not see, and "mined_part"
  /// for the goods that its exporter mined, if it also has sources.
  kind: 'certificate'|'lot'|'purchase'|'production'|'not_traced'|'mined_part';
  name: string;
  side: 'source'|'subject'|'reexport';
  shareCenticarats: number;  ///< the part of the subject's goods that passed through this record
  weightCenticarats?: number|undefined;
  /// The carats that later re-exports drew from the subject or a re-export, but that the chain does not list.
  unlistedCenticarats?: number|undefined;
  /// Territory codes, with "unknown" last. Set only for the subject, for certificates and lots without sources, and
  /// for certificates with allocated ones.
  origins?: string[]|undefined;
  /// "exporter", "importer_only", "opening_stock" or "not_traced". Unset for a note, which the exporting authority
  /// always signs.
  vouchedBy?: string|undefined;
  receiptVouchedBy?: string|undefined;  ///< "importer" or "exporter_only"; unset before the receipt
  state?: string|undefined;             ///< such as "confirmed_short"
  exporter?: string|undefined;
  importer?: string|undefined;
  issueDate?: string|undefined;  ///< YYYY-MM-DD
  printedNumber?: string|undefined;
  isContested?: boolean|undefined;
  isPresentedTwice?: boolean|undefined;
  participant?: string|undefined;  ///< the holder of a lot, or the participant that recorded a note
  zone?: string|undefined;         ///< a certificate's mining zone, or the area of a production note's licence
  licence?: string|undefined;
  licenceKind?: string|undefined;  ///< "mine", "digger", "buyer" or "exporter"
  holder?: string|undefined;       ///< the pseudonym of the licence's holder
  minedDate?: string|undefined;
  isLicenceRevoked?: boolean|undefined;
  isSignedByBuyer?: boolean|undefined;
  hasAllocatedSources?: boolean|undefined;  ///< true if the sources only balance the exporter's stock
  /// What became of the record's whole weight in its holder's stock. Set only if some of it was written off.
  balance?: {reexportedCenticarats: number, writtenOffCenticarats: number, leftCenticarats: number}|undefined;
  addition?: {date: string, motion: string, cause: string}|undefined;  ///< set for a lot that a motion added
  banException?: string|undefined;  ///< why the importer accepted the goods despite its ban
}

/// A movement of goods between two steps. A record that names a source twice has two links to it.
export interface Link {
  from: string;  ///< the id of the source
  to: string;    ///< the id of the step that drew on it
  /// Undefined for the link from a replacement to the lost certificate that it replaces.
  drawnCenticarats?: number|undefined;
  shareCenticarats: number;  ///< the part of the subject's goods that moved along this link
  isAllocated: boolean;      ///< true if this link is an allocation, or a path from the subject to it has one
}

/// One group of the subject's weight. The groups of each kind add up to that weight, and to 10,000 basis points.
export interface Share {
  kind: 'origin'|'voucher'|'zone'|'reach';
  name: string;  ///< such as "BW", "AO or NA", "importer_only", "mine" or "unknown"
  centicarats: number;
  basisPoints: number;
  allocatedCenticarats: number;  ///< the part of `centicarats` that is tracked only as far as an allocation
}

/// The facts of a record before or after a correction. Those that its kind lacks are '', 0 or false.
export interface CorrectedFacts {
  state: string;
  importer: string;
  weightCenticarats: number;
  receivedCenticarats: number;
  zone: string;  ///< a certificate's zone, or a licence's area
  licence: string;
  origins: string;  ///< a certificate's origins, as in "AO; RU; unknown"
  licenceKind: string;
  holder: string;
  untilDate: string;
  shipDate: string;
  minedDate: string;
  revoked: boolean;
  cancelled: boolean;
  allocated: boolean;
}

/// A correction that has taken effect.
export interface Correction {
  id: string;
  kind: 'certificate'|'licence'|'note';
  record: string;
  step: string;  ///< the step that it undid, or ''
  appliedMs: number;
  signedBy: string[];  ///< each signature's office, or else its party or motion
  cause: string;
  widens: boolean;
  removedOrigins: string[];
  before: CorrectedFacts;
  after: CorrectedFacts;
}

export interface Chain {
  steps: Step[];  ///< the subject, which is the certificate whose chain this is, comes first
  links: Link[];
  shares: Share[];            ///< in each kind, the largest comes first
  corrections: Correction[];  ///< by the kind and name of their record, and then oldest first
}

/// Returns the state keys of the notes that can have a concern, because they or their licences were corrected.
export function assessedNoteKeys({steps, corrections}: Chain): string[] {
  const corrected = new Set(corrections.map(({kind, record}) => `${kind}/${record}`));
  const isAffected = ({name, licence}: Step) => corrected.has(`note/${name}`) || corrected.has(`licence/${licence}`);
  return steps.filter((step) => step.licence && isAffected(step)).map(({name}) => `trade-note/${name}`);
}
