// Carries an officer's input over to a record that has changed since the form was opened.
import {Fields, Json} from '../proof/wire';

export const isSame = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other);

const keysOf = (value: Json|undefined) => value && typeof value === 'object' ? Object.keys(value) : undefined;

function merged(opened: Json|undefined, typed: Json|undefined, current: Json): Json {
  if (typed === undefined || isSame(opened, typed)) return current;
  const keys = keysOf(typed);
  if (!keys || !isSame(keys, keysOf(opened)) || !isSame(keys, keysOf(current))) return typed;
  const parts = withEdits(opened as Fields, typed as Fields, current as Fields);
  return Array.isArray(typed) ? Object.values(parts) : parts;
}

/// Returns `current` with each value in which `typed` differs from `opened`. Lists of equal length merge line by line,
/// so that a changed weight does not bring back the value that a colleague has corrected.
export function withEdits(opened: Fields, typed: Fields, current: Fields): Fields {
  return Object.fromEntries(
      Object.entries(current).map(([name, value]) => [name, merged(opened[name], typed[name], value)]));
}
