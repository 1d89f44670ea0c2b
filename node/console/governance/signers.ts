// Decides which events the signed-in key may sign or propose. The schema names the signers of each event.
import {actingChair} from '../api/chair';
import {isAccepted} from '../api/confidentiality';
import {Ledger} from '../api/ledger';
import {EventKind, Schema} from '../proof/wire';

/// The schema's signer "own_key" covers both participants and observers. These events suit only a participant.
const participantEvents = new Set([
  'area.close',           'area.open',         'ban.amend',
  'ban.impose',           'ban.lift',          'controls.require',
  'key.viewing',          'node.register',     'node.retire',
  'node.set_address',     'participant.merge', 'participant.receipts',
  'participant.withdraw', 'prefix.register',   'recognition.declare',
  'report.annual',        'review.invite',     'review.record',
  'specimen.publish',     'stats.production',  'stats.trade',
  'stats.unable'
]);

export class Signer {
  private constructor(
      private readonly ledger: Ledger, private readonly schema: Schema|undefined, private readonly isChair: boolean) {}

  /// Loads what is needed to tell the key's events. Makes no request if no key is signed in.
  static async of(ledger: Ledger): Promise<Signer> {
    if (!ledger.key) return new Signer(ledger, undefined, false);
    const [schema, chair] = await Promise.all([ledger.schema(), actingChair(ledger)]);
    return new Signer(ledger, schema, chair === ledger.key.party);
  }

  /// Returns the event's description if the network accepts the event from this kind of key.
  signable(event: string): EventKind|undefined {
    const kind = this.schema?.events.find(({name}) => name === event);
    if (!kind || !isAccepted(this.ledger, kind)) return undefined;
    // A delegate signs the Chair's events only for the participant that is in the Chair.
    if (kind.signed_by === 'chair' && this.ledger.key?.kind === 'delegate' && !this.isChair) return undefined;
    const later = (kind.later_signed_by ?? []).filter((one) => this.ledger.supports(one)).map(({signer}) => signer);
    return [kind.signed_by, ...kind.also_signed_by ?? [], ...later].some((one) => this.is(one)) ? kind : undefined;
  }

  /// Returns those of `events` that a page should offer to this key.
  offered(events: string[]): EventKind[] {
    const isObserver = this.ledger.key?.kind === 'observer';
    const suits = (event: string) => isObserver ? !participantEvents.has(event) : event !== 'observer.leave';
    return events.filter(suits).flatMap((event) => this.signable(event) ?? []);
  }

  /// Returns the events that this key can propose in a motion. Returns none under rules versions whose motions cannot
  /// carry an event.
  proposable(): EventKind[] {
    const {ledger, schema} = this;
    const motion = this.signable('motion.open');
    if (!schema || !motion || ledger.key?.kind === 'observer') return [];
    const carriesEvent = schema.messages[motion.message]?.some((one) => one.form === 'event' && ledger.supports(one));
    return carriesEvent ? schema.events.filter((kind) => kind.decides && ledger.supports(kind)) : [];
  }

  private is(signer: string): boolean {
    const {key} = this.ledger;
    switch (signer) {
      case 'own_key':
        return key?.kind === 'root' || key?.kind === 'observer';
      case 'delegate':
        return key?.kind === 'delegate';
      case 'chair':
        return key?.kind === 'root' && this.isChair;
      case 'exporting_body':
        return key?.exporting === true;
      case 'importing_body':
        return key?.importing === true;
      case 'any_body':
        return key?.kind === 'body';
      default:
        return false;
    }
  }
}
