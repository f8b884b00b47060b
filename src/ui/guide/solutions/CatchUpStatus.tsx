/** The line above the guide's footer: what the guide is doing, a request for approval, or why it failed. */
import { t, translated } from '../../../i18n/index.ts';
import { fileOf, shellName, type LabStep } from '../../../labs/index.ts';
import { confirmLoss } from '../../kit/controls/confirm-loss.tsx';
import { host } from '../../state/cluster.ts';
import { useSeek } from '../../state/seek.ts';
import { catchUpTo, rebuild, solveStep, stopCatchingUp } from './catch-up.ts';
import { showStep } from '../steps/lab-steps.ts';
import {
  isAssigned,
  reportCatchUp,
  startCatchUp,
  useLab,
  type CatchUp,
  type Goal,
} from '../../lab-state/lab-store.ts';
import { describeLine } from './perform.ts';

export function CatchUpStatus({ status }: { readonly status: CatchUp }) {
  const step = useLab((s) => s.lab.steps[s.progress.step]);
  if (status.state === 'failed') return <Failure status={status} />;
  if (status.state === 'asks' && step) return <Approval step={step} />;
  return (
    <p className="step-status" role="status" data-state="runs">
      {translated(status.text)}
    </p>
  );
}

function Failure({ status: { text, goal } }: { readonly status: CatchUp & { state: 'failed' } }) {
  const current = useLab((s) => s.progress.step);
  const canRewind = host().can.rewind;
  return (
    <div className="step-status" role="alert" data-state={goal && 'failed'}>
      <p>
        {translated(text)} {goal && <RebuildWarning />}
        {goal &&
          !canRewind &&
          t`Real nodes can’t be rewound, so earlier changes may be in the way.`}
      </p>
      {goal && canRewind && <RebuildButton goal={goal} />}
      {goal && !canRewind && (
        <button
          type="button"
          onClick={() => void (goal.solves ? solveStep() : catchUpTo(goal.step))}
        >{t`Try again`}</button>
      )}
      {goal && (
        <button type="button" onClick={() => showStep(current + 1)}>{t`Continue anyway`}</button>
      )}
      <button type="button" onClick={() => reportCatchUp(undefined)}>{t`Dismiss`}</button>
    </div>
  );
}

export function RebuildButton({ goal }: { readonly goal: Goal }) {
  const isOlder = useSeek((s) => s.isOlder);
  const askAndRebuild = async () => {
    const loss = {
      question: t`Rebuild from the lab’s start?`,
      loss: t`If you rebuild, the steps that you passed in this lab no longer count.`,
      action: t`Rebuild anyway`,
    };
    if (!isAssigned(useLab.getState()) || (await confirmLoss(loss)))
      await rebuild(goal.step, goal.solves);
  };
  return (
    <button type="button" onClick={() => void askAndRebuild()}>
      {isOlder ? t`Rebuild on the current version` : t`Rebuild from the lab’s start`}
    </button>
  );
}

export function RebuildWarning() {
  const isOlder = useSeek((s) => s.isOlder);
  return (
    !useLab(isAssigned) &&
    isOlder &&
    t`This run uses an earlier simulator version, which may be the cause.`
  );
}

function Approval({ step }: { readonly step: LabStep }) {
  const lines = step.solution.map((line) => {
    if (line.kind === 'command') return `${shellName(line.command)}: ${line.command.text}`;
    if (line.kind === 'keys') {
      const shell = shellName(line);
      const keys = JSON.stringify(line.keys.join(''));
      return t`${shell}: keys ${keys}`;
    }
    const file = line.kind === 'write' ? fileOf(step, line) : undefined;
    return file ? `${file.node}: ${t`write ${file.path}`}\n${file.text}` : describeLine(line);
  });
  const moveOn = () => {
    stopCatchingUp();
    showStep(useLab.getState().progress.step + 1);
  };
  return (
    <div className="step-status" role="alert">
      <p>{t`The solution of this step runs the following on your real nodes:`}</p>
      <pre tabIndex={0}>{lines.join('\n')}</pre>
      <button type="button" onClick={() => startCatchUp(t`Starting…`)}>{t`Allow solution`}</button>
      <button type="button" onClick={moveOn}>{t`Skip without it`}</button>
    </div>
  );
}
