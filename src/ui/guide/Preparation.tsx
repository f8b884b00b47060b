/** The status of a lab's setup. On real nodes, nothing runs until the user has reviewed it. */
import { host } from '../state/cluster';
import { rebuild } from './catch-up';
import { RebuildWarning } from './CatchUpStatus';
import { prepareStep } from './lab-steps';
import { useLab } from './lab-store';

export function Preparation() {
  const { preparation, lab, progress, prepared } = useLab();
  if (preparation === undefined) return null;
  if (preparation === 'runs') {
    return (
      <p className="guide-earlier" role="status">
        Setting up the lab… You can run commands once it’s ready.
      </p>
    );
  }
  if (preparation instanceof Error) {
    return (
      <div className="guide-earlier" role="alert">
        <p>
          The lab’s setup failed: {preparation.message} <RebuildWarning />
        </p>
        {host().can.rewind && (
          <button type="button" onClick={() => void rebuild(progress.step)}>
            Rebuild from the lab’s start
          </button>
        )}
      </div>
    );
  }
  const acts = [
    ...(prepared.includes(-1) ? [] : lab.setup),
    ...(lab.steps[progress.step]?.setup ?? []),
  ];
  return (
    <div className="guide-earlier" role="alert">
      <p>This lab wants to run the following setup on your real nodes:</p>
      {acts.map((act, i) => (
        <code key={i}>
          {act.kind === 'file' && `${act.file.node}: write ${act.file.path}\n${act.file.text}`}
          {act.kind === 'script' && `${act.node}: ${act.text}`}
          {act.kind === 'chaos' && `chaos ${act.line}`}
        </code>
      ))}
      <button type="button" onClick={() => prepareStep(true)}>
        Allow setup
      </button>
      <button type="button" onClick={() => useLab.setState({ preparation: undefined })}>
        Skip setup
      </button>
    </div>
  );
}
