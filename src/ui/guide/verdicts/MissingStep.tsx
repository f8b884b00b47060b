/** The offer under a lesson's command whose terminal isn't at the prompt that the command belongs at. */
import type { ComponentType } from 'react';
import { t } from '../../../i18n';
import type { LabCommand } from '../../../labs';
import { openersOf } from '../../../labs/verdicts';
import { currentLab } from '../../lesson/lab-store';
import { interrupt } from '../../lesson/run-command';
import { leavePrompts, type Missing } from './terminal-place';

interface Props {
  readonly command: LabCommand;
  readonly missing: Missing;
  /** Draws the command that has to come first. */
  readonly Block: ComponentType<{ readonly command: LabCommand; readonly onRun: () => void }>;
  readonly close: () => void;
  /** Tries the command again, or with `isAnywhere` types it at any prompt. */
  readonly run: (isAnywhere?: boolean) => Promise<void>;
}

export function MissingStep({ command, missing, Block, close, run }: Props) {
  const { node } = command;
  const opener = openersOf(currentLab()).get(command);
  const stop = () => {
    close();
    interrupt(node);
  };
  return (
    <div className="command-offer" role="alert" ref={reveal}>
      {missing === 'exit' && (
        <>
          <p>{t`This command runs on ${node} itself, but the terminal is at another prompt.`}</p>
          <button
            type="button"
            className="file-write"
            onClick={() => void leavePrompts(command).then(() => run())}
          >
            {t`Exit and run`}
          </button>
        </>
      )}
      {missing === 'idle' && (
        <>
          <p>{t`The terminal is busy. Wait for its prompt, or stop the command that is running.`}</p>
          <button type="button" className="file-write" onClick={stop}>
            {t`Press Ctrl-C`}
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
          {command.isUnsure && (
            <button type="button" onClick={() => void run(true)}>
              {t`Run on ${node} instead`}
            </button>
          )}
        </>
      )}
    </div>
  );
}

const reveal = (element: HTMLElement | null) => element?.scrollIntoView({ block: 'nearest' });
