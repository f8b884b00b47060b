/**
 * What becomes of the machines that a lab prepares. On real ones nothing is run before somebody has read
 * it.
 */
import { prepareStep, useLab } from './lab-store';

export function Preparation() {
  const { preparation, lab, progress, prepared } = useLab();
  if (preparation === undefined) return null;
  if (preparation === 'runs') {
    return (
      <p className="guide-earlier" role="status">
        The lab prepares its machines.
      </p>
    );
  }
  if (preparation instanceof Error) {
    return (
      <p className="guide-earlier" role="alert">
        The machines could not be prepared as the lab wants them: {preparation.message}
      </p>
    );
  }
  const acts = [
    ...(prepared.includes(-1) ? [] : lab.setup),
    ...(lab.steps[progress.step]?.setup ?? []),
  ];
  return (
    <div className="guide-earlier" role="alert">
      <p>This lab wants to prepare your machines, which are real. It would do this:</p>
      {acts.map((act, i) => (
        <code key={i}>
          {act.kind === 'file' && `${act.file.node}: write ${act.file.path}\n${act.file.text}`}
          {act.kind === 'script' && `${act.node}: ${act.text}`}
          {act.kind === 'chaos' && `chaos ${act.line}`}
        </code>
      ))}
      <button type="button" onClick={() => prepareStep(true)}>
        Do it
      </button>
      <button type="button" onClick={() => useLab.setState({ preparation: undefined })}>
        Go on without
      </button>
    </div>
  );
}
