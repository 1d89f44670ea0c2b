// Finds the records that an event creates, changes or refers to.
import {isCertificateId} from '../formats/codes';
import {EventKind, Field, Fields, Json, Schema} from '../proof/wire';

/// The fields with a record's id that are not named after the kind of record.
const referredKinds: Record<string, string> = {
  follows: 'motion',
  note: 'trade-note',
  recommendations: 'recommendation',
  tech: 'technical'
};

/// Returns the kind of record that an event's field `id` names. It is the kind on which the event acts, or else the
/// kind on which the other events of its family act, as "motion" for motion.open.
function kindOfId(schema: Schema, event: EventKind): string|undefined {
  if (event.name === 'production.note') return 'trade-note';
  if (event.name === 'stock.write_off') return 'write-off';
  const family = `${event.name.split('.')[0]}.`;
  const acting = [event, ...schema.events].find(({name, on}) => name.startsWith(family) && on?.endsWith('/{id}'));
  return acting?.on?.split('/')[0];
}

function kindOf(schema: Schema, event: EventKind, {json, form}: Field, value: string): string|undefined {
  if (form === 'source_number') return isCertificateId(value) ? 'certificate' : 'lot';
  if (event.name === 'stock.add' && json === 'lot') return 'lot';
  // The number on a suspicious paper need not be a certificate's.
  if (form === 'certificate_number') return event.name === 'incident.report' ? 'incident' : 'certificate';
  // A viewing key has no record under its public key.
  if (form === 'public_key') return event.name.startsWith('key.') && event.name !== 'key.viewing' ? 'key' : undefined;
  if (form !== 'record_id' && form !== 'technical_number') return undefined;
  return json === 'id' ? kindOfId(schema, event) : referredKinds[json] ?? json;
}

/// Returns the state keys of the records, such as "motion/MO-1", without duplicates.
export function recordKeysOf(schema: Schema, event: EventKind, fields: Fields): string[] {
  const keysIn = (message: string, values: Fields): string[] => (schema.messages[message] ?? []).flatMap((field) => {
    const given = values[field.json] ?? [];
    return (Array.isArray(given) ? given : [given]).flatMap((value: Json) => {
      if (field.message) return keysIn(field.message, value as Fields);
      const kind = kindOf(schema, event, field, String(value));
      return schema.records.some(({prefix}) => prefix === `${kind}/`) ? [`${kind}/${value}`] : [];
    });
  });
  const actedOn = event.on?.replace(/\{(\w+)\}/g, (_, name: string) => String(fields[name]));
  return [...new Set([...actedOn ? [actedOn] : [], ...keysIn(event.message, fields)])];
}
