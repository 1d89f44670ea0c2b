// The concerns of all records in a chain of custody. The node or the verifier of evidence files finds them.
import {Assessment, Concern, Level} from '../concerns/concern';
import {assessedNoteKeys, Chain, Step} from '../proof/chain';
import {ProvenAssessment} from '../proof/concerns';

/// The assessments of a chain's records, by the results of assessedId().
export type ChainConcerns = ReadonlyMap<string, Assessment>;

const levels: Level[] = ['stop', 'check', 'note'];
export const worstFirst = (one: Concern, other: Concern) => levels.indexOf(one.level) - levels.indexOf(other.level);

/// Returns the id under which a step is assessed, which for a note is that of its licence. Returns '' if there is none.
export function assessedId({kind, name, licence}: Step): string {
  if (kind === 'certificate' || kind === 'lot') return name;
  return licence ? `licence/${licence}` : '';
}

export function assessedIds(chain: Chain): string[] {
  const notes = assessedNoteKeys(chain);
  return [...new Set([...chain.steps.map(assessedId), ...notes])].filter(Boolean);
}

/// Collects the node's assessments. A concern that a record inherits stays only if it comes from a source of the
/// subject's goods that the chain does not show.
export function reportedConcerns(chain: Chain, assessmentOf: (id: string) => Assessment): ChainConcerns {
  const ids = new Set(assessedIds(chain));
  const reexports = new Set(chain.steps.filter(({side}) => side === 'reexport').map(assessedId));
  return new Map([...ids].map((id) => {
    const assessment = assessmentOf(id);
    const concerns = assessment.concerns.filter(({source}) => !source || !(ids.has(source) || reexports.has(id)));
    return [id, {...assessment, concerns}];
  }));
}

/// Converts the verifier's assessments. The console has its own texts for all of their codes.
export function provenConcerns(proven: ReadonlyMap<string, ProvenAssessment>): ChainConcerns {
  return new Map([...proven].map(
      ([
        id, {concerns, unchecked}
      ]) => [id, {concerns: concerns.map((concern) => ({...concern, title: concern.code, text: ''})), unchecked}]));
}

/// Returns `reported` with every further concern that `proven` has, or `reported` itself if there is none. The node's
/// own list stays, because no file has the traders' messages.
export function withProvenConcerns(reported: ChainConcerns, proven: ChainConcerns): ChainConcerns {
  const completed = [...proven].flatMap(([id, assessment]): [string, Assessment][] => {
    const own = reported.get(id);
    if (!own || own.failed) return [[id, assessment]];
    const isReported = (one: Concern) => own.concerns.some(({code, level}) => code === one.code && level === one.level);
    const further = assessment.concerns.filter((concern) => !isReported(concern));
    return further.length > 0 ? [[id, {...own, concerns: [...own.concerns, ...further].sort(worstFirst)}]] : [];
  });
  return completed.length > 0 ? new Map([...reported, ...completed]) : reported;
}

/// A chain's concerns as one list, in which a concern that several records share appears once.
export interface ChainAssessment extends Assessment {
  concerns: (Concern&{ids: string[]})[];
}

export function wholeAssessment(all: ChainConcerns): ChainAssessment {
  const shared = new Map<string, Concern&{ids: string[]}>();
  for (const [id, {concerns}] of all)
    for (const concern of concerns) {
      const {code, level, party, at, values, source} = concern;
      // The node and the browser's verifier may list the values in different orders.
      const key = JSON.stringify([code, level, party, at, Object.entries(values).sort(), source]);
      if (!shared.has(key)) shared.set(key, {...concern, ids: []});
      shared.get(key)?.ids.push(id);
    }
  const assessments = [...all.values()];
  return {
    concerns: [...shared.values()].sort(worstFirst),
    unchecked: [...new Set(assessments.flatMap(({unchecked}) => unchecked))],
    failed: assessments.some(({failed}) => failed),
  };
}
