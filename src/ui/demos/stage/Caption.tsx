/** The caption below the view: the current moment's narration, commands and output. */
import { isLongCaption, showText } from './show-text.ts';
import { rich } from '../../kit/language.ts';
import { inContext, t } from '../../../i18n/index.ts';
import { WhatHappened } from '../../workspace/WhatHappened.tsx';
import { useLab } from '../../lab-state/lab-store.ts';
import { Preparation } from '../../guide/setup/Preparation.tsx';
import { Prose } from '../../guide/text/Prose.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { usePage } from '../../state/page-store.ts';
import type { CaptionLine } from '../../lab-state/show.ts';
import { useStage } from '../../lab-state/stage-store.ts';

/** The number of command, output and wait lines that fit. */
const ACTIONS = 3;

export function Caption() {
  const show = useStage((s) => (s.isOffScript ? undefined : s.show));
  const lines = useStage((s) => show?.moments[s.moment]?.lines) ?? [];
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
  // Keep the command above the last lines of its output.
  const kept = actions.length > room ? [actions[0]!, ...actions.slice(1 - room)] : actions;
  const text = words && 'text' in words ? showText(words.text) : '';
  return (
    <div
      className="stage-caption"
      data-long={isLongCaption(text, Math.min(2, ACTIONS - kept.length))}
      data-words={text !== ''}
      aria-live="polite"
    >
      {asks && <Preparation />}
      {(!show || problem !== '') && <WhatHappened first={<Idle />} />}
      {problem === '' &&
        !asks &&
        [...(words ? [words] : []), ...kept].map((line, i) => <Line key={i} line={line} />)}
    </div>
  );
}

function Idle() {
  const enter = inContext('key')`Return`;
  return (
    <p className="because">{rich`Press ${<kbd>L</kbd>} to choose what to show, or ${<kbd>{enter}</kbd>} to type.`}</p>
  );
}

function Line({ line }: { readonly line: CaptionLine }) {
  if (line.kind === 'markdown') return <Prose markdown={line.text} say={showText} />;
  if (line.kind === 'said') return <p data-kind="said">{showText(line.text)}</p>;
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
    <p data-kind={line.kind} translate={/^(typed|answer)$/.test(line.kind) ? 'no' : undefined}>
      {line.kind === 'typed' && line.node !== '' && <b>{line.node}$ </b>}
      {line.kind === 'until' ? t`until ${line.text}` : line.text}
    </p>
  );
}
