/** The outcome of each deployment of a step's program, whether the button or the learner types the command. */
import { useCommands } from '../../state/command-store.ts';
import { onPrinted } from '../../terminal/terminal-session.ts';
import { dismissAdvice, useAdvice } from '../adviser/advice-store.ts';
import { fileName, lastDeploy, setFailure, useDeploy, type Program } from './deploy.ts';
import { errorIn } from './program-error.ts';

const MAX_OUTPUT_LENGTH = 8000;

/** Returns a function that stops watching. */
export function watchDeploys(program: Program): () => void {
  let output = '';
  let judged = lastDeploy(program)?.id;
  const stops = [
    onPrinted((node, text) => {
      if (node === program.node) output = (output + text).slice(-MAX_OUTPUT_LENGTH);
    }),
    useCommands.subscribe(() => {
      const { id, facts } = lastDeploy(program) ?? {};
      if (id === judged) return;
      if (!facts?.status) setFailure(undefined);
      if (facts?.status === undefined) return;
      judged = id;
      const own = output.slice(Math.max(0, output.lastIndexOf(program.command)));
      if (facts.status !== 0)
        setFailure({ kind: 'not-deployed', program, error: errorIn(own, fileName(program)) });
    }),
    // The adviser would explain the script's exit status, but the cause is in the program.
    useAdvice.subscribe(({ spoken, dismissed }) => {
      const { failure } = useDeploy.getState();
      if (!failure || !spoken || spoken.key === dismissed) return;
      const { advice } = spoken;
      const cause = advice.kind === 'finding' && advice.chain.links.at(-1)?.fact.kind;
      if (advice.about.facts?.id === judged && (failure.error || cause === 'script-exit'))
        dismissAdvice(spoken);
    }),
  ];
  return () => {
    stops.forEach((stop) => stop());
    setFailure(undefined);
  };
}
