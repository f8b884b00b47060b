/** Below the picture, in the largest type: what is said, typed and answered in this moment. */
import { Because } from '../canvas/Because';
import { useLab } from '../guide/lab-store';
import { Preparation } from '../guide/Preparation';
import { Prose } from '../guide/Prose';
import { useCluster } from '../state/cluster-store';
import { usePage } from '../state/page-store';
import type { CaptionLine } from './show';
import { useStage } from './stage-store';

/** Letters in a row of the largest type; what needs more rows than there are is set smaller. */
const ROW = 85;
/** Of what is typed, answered and waited for there is room for the last few lines. */
const ACTIONS = 3;

export function Caption() {
  const show = useStage((s) => s.show);
  const lines = useStage((s) => s.show?.moments[s.moment]?.lines) ?? [];
  const count = useCluster((s) => lines.filter(({ at = 0 }) => at <= s.clock.now).length);
  const problem = usePage((s) => s.errorMessage);
  const asks = useLab((s) => s.preparation !== undefined && s.preparation !== 'runs');
  const shown = lines.slice(0, count);
  const isWords = ({ kind }: CaptionLine) => kind === 'said' || kind === 'markdown';
  const words = shown.findLast(isWords);
  const actions = shown.filter(
    (line) => !isWords(line) && (line.kind !== 'until' || line === shown.at(-1)),
  );
  const room = words ? ACTIONS - 1 : ACTIONS;
  // The command stays above the end of its answer.
  const kept = actions.length > room ? [actions[0]!, ...actions.slice(1 - room)] : actions;
  const letters = words && 'text' in words ? words.text.length : 0;
  return (
    <div
      className="stage-caption"
      data-long={letters > ROW * Math.min(2, ACTIONS - kept.length)}
      data-words={letters > 0}
      aria-live="polite"
    >
      {asks && <Preparation />}
      {(!show || problem !== '') && <Because first={<Idle />} />}
      {problem === '' &&
        !asks &&
        [...(words ? [words] : []), ...kept].map((line, i) => <Line key={i} line={line} />)}
    </div>
  );
}

function Idle() {
  return (
    <p className="because">
      <kbd>L</kbd> lists what there is to show, <kbd>Return</kbd> lets you type.
    </p>
  );
}

function Line({ line }: { readonly line: CaptionLine }) {
  if (line.kind === 'markdown') return <Prose markdown={line.text} />;
  if (line.kind === 'choices') {
    return (
      <ul className="stage-choices" data-answered={line.right.length > 0}>
        {line.choices.map((choice, i) => (
          <li key={choice} data-right={line.right.includes(i)}>
            <Prose markdown={choice} />
          </li>
        ))}
      </ul>
    );
  }
  return (
    <p data-kind={line.kind}>
      {line.kind === 'typed' && line.node !== '' && <b>{line.node}$ </b>}
      {line.kind === 'until' && 'until '}
      {line.text}
    </p>
  );
}
