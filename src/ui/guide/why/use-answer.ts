/** The answer to a question: first the chain, and then the results of ending faults and of trying fixes. */
import { useEffect, useState } from 'react';
import { incidentGoals } from '../../../labs/index.ts';
import { fixFor } from '../../../labs/advice/index.ts';
import {
  canTryFixes,
  explain,
  tryFixes,
  withExperiment,
  withoutFaults,
  type Chain,
  type Fix,
  type TriedFix,
} from '../../../model/why/index.ts';
import { allowsHelp } from '../../lab-state/allowed-help.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import type { Question } from '../../lab-state/why-store.ts';
import { currentMode, simulated } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { labSituation, useAdvice } from '../adviser/advice-store.ts';
import { pageSource } from './page-source.ts';

export interface Answer {
  readonly question: Question;
  readonly chain: Chain;
  /** The virtual time that the answer describes. */
  readonly at: number;
  /** It is untried if the cluster can't be copied. */
  readonly fix: TriedFix | Fix | 'trying' | undefined;
}

/** The adviser's message, if it's about the same cause. */
function adviceLike({ links }: Chain) {
  const { advice } = useAdvice.getState().spoken ?? {};
  const kind = advice?.kind === 'finding' && advice.chain.links.at(-1)?.fact.kind;
  return kind === links.at(-1)?.fact.kind ? advice : undefined;
}

/** In a lab, the explanation must not offer other commands than the adviser does. */
async function fixOf(chain: Chain) {
  const { lab, isStarted } = useLab.getState();
  const goals = isStarted ? incidentGoals(lab) : [];
  if (goals.length > 0) return tryFixes(simulated(), chain.fixes, goals);
  const advice = adviceLike(chain);
  const situation = labSituation();
  if (!advice || !situation) return tryFixes(simulated(), chain.fixes);
  const editing = chain.fixes.filter(({ edits }) => edits.length > 0);
  return (await fixFor(simulated(), advice, situation)) ?? tryFixes(simulated(), editing);
}

export function useAnswer(question: Question): Answer | undefined {
  const [answer, setAnswer] = useState<Answer | Error>();
  useEffect(() => {
    let isOpen = true;
    const ask = async () => {
      const source = { ...pageSource(), shown: question.waterfall, browsed: question.browsed };
      const at = useCluster.getState().clock.now;
      const found = question.chain ? undefined : await explain(source, question.subject);
      if (!isOpen) return;
      const shown = question.chain ?? (allowsHelp('reasons') ? found! : withoutFaults(found!));
      const canCopy = currentMode() === 'simulated' && canTryFixes(simulated(), source.model);
      const tries = canCopy && (shown.suspects || shown.fixes.length > 0 || adviceLike(shown));
      setAnswer({ question, chain: shown, at, fix: tries ? 'trying' : shown.fixes[0] });
      if (!canCopy) return;
      const chain =
        found === shown ? await withExperiment(simulated(), source.model, found) : shown;
      const fix = tries && isOpen ? await fixOf(chain) : undefined;
      if (isOpen) setAnswer({ question, chain, at, fix });
    };
    ask().catch((error: Error) => isOpen && setAnswer(error));
    return () => void (isOpen = false);
  }, [question]);
  if (answer instanceof Error) throw answer;
  return answer?.question === question ? answer : undefined;
}
