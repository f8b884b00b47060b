/** The answer to a question: first the chain, and then the result of trying its fixes. */
import { useEffect, useState } from 'react';
import { commandFacts } from '../../../model';
import {
  canTryFixes,
  explain,
  tryFixes,
  type Chain,
  type Fix,
  type TriedFix,
} from '../../../model/why';
import type { Question } from '../../lesson/why-store';
import { currentMode, host, simulated } from '../../state/cluster';
import { currentModel, useCluster } from '../../state/cluster-store';
import { useCommands } from '../../state/command-store';

export interface Answer {
  readonly question: Question;
  readonly chain: Chain;
  /** The virtual time that the answer describes. */
  readonly at: number;
  /** It is untried if the cluster can't be copied. */
  readonly fix: TriedFix | Fix | 'trying' | undefined;
}

export function useAnswer(question: Question): Answer | undefined {
  const [answer, setAnswer] = useState<Answer | Error>();
  useEffect(() => {
    let isOpen = true;
    const ask = async () => {
      const model = currentModel();
      const at = useCluster.getState().clock.now;
      const commands = useCommands.getState().traces?.map(commandFacts);
      const chain =
        question.chain ??
        (await explain({ model, commands, look: host().look.bind(host()) }, question.subject));
      if (!isOpen) return;
      const canCopy = currentMode() === 'simulated' && canTryFixes(simulated(), model);
      const tries = canCopy && chain.fixes.length > 0;
      setAnswer({ question, chain, at, fix: tries ? 'trying' : chain.fixes[0] });
      if (!tries) return;
      const fix = await tryFixes(simulated(), chain.fixes);
      if (isOpen) setAnswer({ question, chain, at, fix });
    };
    ask().catch((error: Error) => isOpen && setAnswer(error));
    return () => void (isOpen = false);
  }, [question]);
  if (answer instanceof Error) throw answer;
  return answer?.question === question ? answer : undefined;
}
