/** The offer under a lesson's command whose terminal isn't at the prompt that the command belongs at. */
import type { ComponentType } from 'react';
import { t } from '../../../i18n/index.ts';
import type { LabCommand } from '../../../labs/index.ts';
import { openersOf, type Missing } from '../../../labs/verdicts/index.ts';
import { currentLab } from '../../lab-state/lab-store.ts';
import { leavePrompts, stopCommand } from './terminal-place.ts';

interface Props {
  /** The command with the place that it was tried at. */
  readonly placed: LabCommand;
  readonly missing: Missing;
  /** Draws the command that has to come first. */
  readonly Block: ComponentType<{ readonly command: LabCommand; readonly onRun: () => void }>;
  readonly close: () => void;
  readonly run: (placed: LabCommand) => Promise<void>;
}

export function MissingStep({ placed, missing, Block, close, run }: Props) {
  const { node } = placed;
  const opener = openersOf(currentLab()).get(placed);
  const runAfter = (step: (command: LabCommand) => Promise<void>) => {
    close();
    void step(placed).then(() => run(placed));
  };
  return (
    <div className="command-offer" role="alert" ref={reveal}>
      {(missing === 'exit' || missing === 'program') && (
        <>
          <p>
            {missing === 'exit'
              ? t`This command runs on ${node} itself, but the terminal is at another prompt.`
              : t`This command runs in the container's shell, but the terminal is at a program's prompt.`}
          </p>
          <button type="button" className="file-write" onClick={() => runAfter(leavePrompts)}>
            {t`Exit and run`}
          </button>
        </>
      )}
      {missing === 'idle' && (
        <>
          <p>{t`The terminal is busy. Wait for its prompt, or stop the command that is running.`}</p>
          <button type="button" className="file-write" onClick={() => runAfter(stopCommand)}>
            {t`Press Ctrl-C and run`}
          </button>
        </>
      )}
      {missing === 'prompt' && (
        <>
          <p>
            {opener
              ? t`This command belongs at a prompt that isn't open. Open it first:`
              : t`This command belongs in a container. Open the container's shell first.`}
          </p>
          {opener && <Block command={opener} onRun={close} />}
          {placed.isUnsure && (
            <button type="button" onClick={() => void run({ ...placed, place: 'outside' })}>
              {t`Run on ${node} instead`}
            </button>
          )}
        </>
      )}
    </div>
  );
}

const reveal = (element: HTMLElement | null) => element?.scrollIntoView({ block: 'nearest' });
