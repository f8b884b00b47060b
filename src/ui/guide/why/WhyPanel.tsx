/** An explanation: the chain from a symptom to its cause, and a fix that was tried. */
import { X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { localized, t } from '../../../i18n/index.ts';
import {
  VERDICT_TEXT,
  factText,
  focusOf,
  relationText,
  type Link,
  type Subject,
} from '../../../model/why/index.ts';
import { CodeText } from '../../kit/CodeText.tsx';
import { useReturnFocus } from '../../kit/controls/use-return-focus.ts';
import { runCommand } from '../../lab-state/run-command.ts';
import { askWhy, closeWhy, type Question } from '../../lab-state/why-store.ts';
import { currentMode, host } from '../../state/cluster.ts';
import { currentModel, useCluster, useModel } from '../../state/cluster-store.ts';
import { seekToPresent } from '../../state/seek.ts';
import { formatTime } from '../../state/virtual-time.ts';
import { useFocus } from '../../views/focus/use-focus.ts';
import { OfferedFix } from './OfferedFix.tsx';
import { useAnswer, type Answer } from './use-answer.ts';
import './why.css';

const TITLES: Readonly<Record<Subject['type'], string>> = localized(() => ({
  request: t`Why did the request fail?`,
  command: t`What went wrong?`,
  build: t`What happened in the build?`,
  container: t`What happened to the container?`,
  service: t`What happened to the service?`,
  task: t`What happened to the task?`,
  node: t`What happened to the node?`,
  volume: t`Where is the data?`,
}));

interface Props {
  readonly question: Question;
  readonly isFloating: boolean;
}

export function WhyPanel({ question, isFloating }: Props) {
  const answer = useAnswer(question);
  const panel = useRef<HTMLElement>(null);
  useReturnFocus();
  useEffect(() => panel.current!.focus({ preventScroll: true }), [question]);
  const chain = answer?.chain;
  const close = () => {
    closeWhy();
    // A replay has rewound the cluster, and an incident's lab may not offer the timeline.
    if (question.chain) void seekToPresent();
  };
  return (
    <aside
      ref={panel}
      className="why-panel"
      aria-label={t`Explanation`}
      tabIndex={-1}
      data-floating={isFloating}
      data-verdict={chain?.verdict}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        close();
      }}
    >
      <header>
        <h1>{chain && chain.verdict !== 'no-failure' ? TITLES[chain.subject.type] : t`Why?`}</h1>
        <button type="button" aria-label={t`Close the explanation`} onClick={close}>
          <X size={18} aria-hidden />
        </button>
      </header>
      <div aria-live="polite">{answer && <Body answer={answer} canRun={!isFloating} />}</div>
    </aside>
  );
}

function Body({
  answer: { question, chain, at, fix },
  canRun,
}: {
  readonly answer: Answer;
  readonly canRun: boolean;
}) {
  const isPast = useCluster((s) => s.knownUntil !== undefined);
  useFocus(focusOf(chain, currentModel()));
  // "The cause is unknown" would contradict a fix that worked.
  const isCured = typeof fix === 'object' && 'costs' in fix;
  const isOpen = fix === 'trying' && chain.suspects !== undefined;
  const isLimited = currentMode() === 'real' || host().isOlder;
  return (
    <>
      <ol className="why-chain">
        {chain.links.map((link, i) => (
          // A command in the past would branch the run.
          <ChainLink key={i} link={link} canRun={canRun && !isPast} />
        ))}
      </ol>
      {chain.verdict !== 'cause' && !isCured && !isOpen && <p>{VERDICT_TEXT[chain.verdict]}</p>}
      {chain.verdict !== 'cause' && isLimited && (
        <p>{t`In this cluster, Drydock sees only what the Engine API shows.`}</p>
      )}
      {fix === 'trying' ? (
        <p className="why-note">
          {isOpen
            ? t`Ending the faults on a copy of the cluster…`
            : t`Trying a fix on a copy of the cluster…`}
        </p>
      ) : (
        fix && <OfferedFix fix={fix} />
      )}
      <p className="why-note">
        {t`As of ${formatTime(at)}.`}{' '}
        {isPast ? (
          <button
            type="button"
            onClick={() => void seekToPresent().then(closeWhy)}
          >{t`Back to now`}</button>
        ) : (
          <button
            type="button"
            onClick={() => askWhy(question.subject, question)}
          >{t`Ask again`}</button>
        )}
      </p>
    </>
  );
}

function ChainLink({ link, canRun }: { readonly link: Link; readonly canRun: boolean }) {
  const { node, command } = link.shownBy;
  const hasOneNode = useModel((m) => m.nodes.length === 1);
  const code = <code>{hasOneNode ? command : `${node}$ ${command}`}</code>;
  return (
    <li data-relation={link.relation}>
      <p>
        {link.relation !== 'symptom' && <span className="why-relation">{relationText(link)} </span>}
        <CodeText text={factText(link)} />
      </p>
      {canRun ? (
        <button
          type="button"
          title={t`Run this on ${node} to see it yourself`}
          onClick={() => void runCommand({ node, text: command })}
        >
          {code}
        </button>
      ) : (
        code
      )}
    </li>
  );
}
