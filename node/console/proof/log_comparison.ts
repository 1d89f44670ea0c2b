// Compares a file's checkpoint with a log, from the log's hash tiles (c2sp.org/tlog-tiles). It shares no code with
// cli/witness/.
import {Checkpoint, SignedLog} from './proof';
import {equal, sha256} from './sha2';

/// Returns the tile with a path such as "tile/0/x001/234.p/7".
export type TileReader = (path: string) => Promise<Uint8Array>;

/// - "in_log": the file's checkpoint is a prefix of the log.
/// - "fork": the two contradict each other.
/// - "retired_keys": the file's signers had been replaced before the log reached the file's size.
/// - "log_behind": the log is too short to tell.
export type LogRelation = 'in_log'|'fork'|'retired_keys'|'log_behind';

const tileWidth = 256n;
const tileHeight = 8;
const hashBytes = 32;

const parentHash = (left: Uint8Array, right: Uint8Array) => sha256(Uint8Array.of(1), left, right);
const log2 = (value: bigint) => value.toString(2).length - 1;
/// Returns the first leaf of the right subtree (RFC 6962, 2.1).
const splitOf = (begin: bigint, end: bigint) => begin + (1n << BigInt(log2(end - begin - 1n)));

function tilePath(level: number, index: bigint, width: bigint): string {
  const digits = String(index);
  const groups = digits.padStart(Math.ceil(digits.length / 3) * 3, '0').replace(/\d{3}(?!$)/g, 'x$&/');
  return `tile/${level}/${groups}${width < tileWidth ? `.p/${width}` : ''}`;
}

/// The unverified Merkle tree in the tiles of a log of `size` leaves. One comparison reads at most two tiles of each
/// level.
class TiledTree {
  private readonly tiles = new Map<string, Uint8Array>();

  constructor(private readonly size: bigint, private readonly readTile: TileReader) {}

  /// Returns the hashes of the leaves from `begin` to `cut`, and from `begin` to `end`. The second is computed from all
  /// parts of the first, and so authenticates it.
  async hashes(begin: bigint, cut: bigint, end: bigint): Promise<[Uint8Array, Uint8Array]> {
    if (cut === end) return this.hash(begin, end).then((whole) => [whole, whole]);
    const split = splitOf(begin, end);
    if (cut <= split) {
      const [prefix, left] = await this.hashes(begin, cut, split);
      return [prefix, parentHash(left, await this.hash(split, end))];
    }
    const left = await this.hash(begin, split);
    const [prefix, right] = await this.hashes(split, cut, end);
    return [parentHash(left, prefix), parentHash(left, right)];
  }

  private async hash(begin: bigint, end: bigint): Promise<Uint8Array> {
    const leaves = end - begin;
    const level = Math.floor(log2(leaves) / tileHeight);
    if (leaves === tileWidth ** BigInt(level)) return this.stored(level, begin / leaves);
    const split = splitOf(begin, end);
    return parentHash(await this.hash(begin, split), await this.hash(split, end));
  }

  private async stored(level: number, position: bigint): Promise<Uint8Array> {
    const index = position / tileWidth;
    const path = tilePath(level, index, this.size / tileWidth ** BigInt(level) - index * tileWidth);
    const tile = this.tiles.get(path) ?? await this.readTile(path);
    this.tiles.set(path, tile);
    const at = Number(position % tileWidth) * hashBytes;
    if (tile.length < at + hashBytes) throw new Error(`${path} is too short`);
    return tile.subarray(at, at + hashBytes);
  }
}

/// Returns true if `longer` begins with the entries of `shorter`, which must not be empty. Throws if the tiles do not
/// match `longer`, so that damage never passes for a fork.
export async function isPrefix(shorter: Checkpoint, longer: Checkpoint, readTile: TileReader): Promise<boolean> {
  if (shorter.size >= longer.size) return shorter.size === longer.size && equal(shorter.root, longer.root);
  const [prefix, whole] = await new TiledTree(longer.size, readTile).hashes(0n, shorter.size, longer.size);
  if (!equal(whole, longer.root)) throw new Error('the hash tiles do not match their checkpoint');
  return equal(prefix, shorter.root);
}

/// Retired keys can extend the true log, and omit the links that retired them. Only the links of `known` show that.
function hasRetiredSigners(log: SignedLog, known: SignedLog): boolean {
  const end = known.ends[log.epoch - 1];
  return end !== undefined && end.size < log.size;
}

/// Compares two verified checkpoints of one network. Throws if the fault lies with `log` or its tiles.
export async function relationTo(log: SignedLog, file: SignedLog, readTile: TileReader): Promise<LogRelation> {
  // This comes first, because a forger's own links could otherwise discredit the true log.
  if (file.ends.some(({block}, at) => !equal(block, log.ends[at]?.block ?? block))) return 'fork';
  if (hasRetiredSigners(log, file)) throw new Error('retired validators signed the log');
  const isRetired = hasRetiredSigners(file, log);
  if (file.size > log.size) return isRetired ? 'retired_keys' : 'log_behind';
  try {
    if (!await isPrefix(file, log, readTile)) return 'fork';
  } catch (error) {
    if (!isRetired) throw error;
  }
  return isRetired ? 'retired_keys' : 'in_log';
}
