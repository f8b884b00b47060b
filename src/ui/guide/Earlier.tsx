/** An offer to replay the earlier steps when the lab's step is remembered but the cluster is new. */
import { forgetEarlier, moveStep, useLab } from './lab-store';
import { replayTo, stopReplay, useReplay } from './replay';

export function Earlier() {
  const earlier = useLab((s) => s.earlier);
  const step = useLab((s) => s.lab.steps[earlier]);
  const replay = useReplay();
  if (replay.step > 0) return <Repeating />;
  if (earlier === 0 || !step) return null;
  const before = earlier === 1 ? 'step 1' : `steps 1 to ${earlier}`;
  return (
    <div className="guide-earlier">
      {replay.trouble !== '' && <p role="alert">The replay failed: {replay.trouble}.</p>}
      <p>
        Last time you reached step {earlier + 1}, “{step.title}”. This is a new cluster, so the
        results of {before} are missing.
      </p>
      <button type="button" onClick={() => void replayTo(earlier)}>
        Replay {before}
      </button>{' '}
      <button type="button" onClick={() => moveStep(earlier)}>
        Jump ahead anyway
      </button>{' '}
      <button type="button" onClick={forgetEarlier}>
        Stay here
      </button>
    </div>
  );
}

function Repeating() {
  const { step, doing, done, total } = useReplay();
  return (
    <div className="guide-earlier" role="status">
      <p>
        Fast-forwarding to step {step + 1}: {done + 1} of {total}.
      </p>
      <code>{doing}</code>
      <p>
        <button type="button" onClick={stopReplay}>
          Stop
        </button>
      </p>
    </div>
  );
}
