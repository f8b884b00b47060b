/** The run that broke a store, in place of the picture. In free play, the search's status is here too. */
import { X } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { formatNumber, t } from '../../../i18n/index.ts';
import { violationText, witnessesOf, type Failure } from '../../../labs/search/index.ts';
import { useReturnFocus } from '../../kit/controls/use-return-focus.ts';
import { useSize } from '../../kit/use-size.ts';
import { diagramOf, type Diagram } from './diagram.ts';
import type { DiagramEvent } from './events.ts';
import { FolderOptions } from './FolderOptions.tsx';
import { MessageDiagram } from './MessageDiagram.tsx';
import { majorityText, replicasAt } from './moment.ts';
import { shareRunAt } from './run-links.ts';
import { SearchCard, shrinkingText } from './SearchCard.tsx';
import { closePanel, searchAgain, useIsOutdated, useSearch, type Search } from './search-store.ts';

export function BrokenRun() {
  const search = useSearch((s) => s.search);
  const panel = useRef<HTMLElement>(null);
  useReturnFocus();
  useEffect(() => {
    // A result that arrives by itself leaves the focus where it is, such as in a terminal.
    const isAskedFor = document.activeElement === document.body;
    if (isAskedFor || !useSearch.getState().search?.isInGuide)
      panel.current?.focus({ preventScroll: true });
  }, []);
  if (!search) return null;
  const { status, folder } = search;
  const failure = status.kind === 'failed' ? status : undefined;
  const title = folder ? t`Break it: ${folder.name}` : t`Break it`;
  return (
    <section
      ref={panel}
      className="broken-run"
      aria-label={t`Break it`}
      tabIndex={-1}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        closePanel();
      }}
    >
      <header>
        <h2 aria-live="polite">{failure ? violationText(failure.violation) : title}</h2>
        {folder && <FolderOptions folder={folder} />}
        <button type="button" aria-label={t`Close`} onClick={closePanel}>
          <X size={18} aria-hidden />
        </button>
      </header>
      {failure ? (
        <FailedRun failure={failure} search={search} />
      ) : (
        <SearchCard status={status} onStart={() => searchAgain(search)} />
      )}
    </section>
  );
}

const hasMore = ({ recording, relevant }: Failure) =>
  relevant.requests.size + relevant.messages.size <
  recording.requests.length + recording.messages.length;

function FailedRun({ failure, search }: { readonly failure: Failure; readonly search: Search }) {
  const { recording, violation } = failure;
  const [showsAll, setShowsAll] = useState(false);
  const [pointed, setPointed] = useState<string>();
  const [chosen, setChosen] = useState<DiagramEvent>();
  const [told, setTold] = useState('');
  const [ref, room] = useSize();
  const isOutdated = useIsOutdated(search);
  const diagram = useMemo(() => diagramOf(failure, showsAll), [failure, showsAll]);
  const count = useMemo(() => diagramOf(failure, true).arrows.length, [failure]);
  const failedAt = Math.max(...witnessesOf(violation).map(({ endedAt }) => endedAt));
  const drawing = useMemo(
    () =>
      room && (
        <MessageDiagram
          diagram={diagram}
          room={room}
          chosen={chosen?.id}
          onChoose={(event) => {
            setChosen(event.id === chosen?.id ? undefined : event);
            setTold('');
          }}
          onPoint={setPointed}
        />
      ),
    [diagram, room, chosen],
  );
  const toggleAll = () => {
    setShowsAll(!showsAll);
    setChosen(undefined);
  };
  const hint = isOutdated
    ? t`The store has changed since this run.`
    : t`Click an arrow to see that moment.`;
  return (
    <>
      {!search.isInGuide && <p className="broken-run-size">{shrinkingText(failure)}</p>}
      <div className="broken-run-scroll" ref={ref}>
        {drawing}
      </div>
      <footer>
        <p data-told={(told !== '' || !!chosen) && (pointed ?? chosen?.text) === chosen?.text}>
          <span role="status">
            {told || (chosen && <MomentText diagram={diagram} event={chosen} />)}
          </span>
          <span>{pointed ?? hint}</span>
        </p>
        {hasMore(failure) && (
          <button type="button" onClick={toggleAll}>
            {showsAll ? t`Show only what matters` : t`Show all ${formatNumber(count)} messages`}
          </button>
        )}
        <button
          type="button"
          onClick={() =>
            void shareRunAt(recording, chosen?.at ?? failedAt, !!search.folder).then(setTold)
          }
        >{t`Share the run`}</button>
        {!search.isInGuide && (
          <button type="button" onClick={() => searchAgain(search)}>{t`Try again`}</button>
        )}
      </footer>
    </>
  );
}

function MomentText({
  diagram,
  event,
}: {
  readonly diagram: Diagram;
  readonly event: DiagramEvent;
}) {
  const states = replicasAt(diagram, event.at).map(
    ({ name, entry, outage }) => `${name}: ${[entry, outage].filter(Boolean).join(', ')}.`,
  );
  return (
    <>
      {event.text} {majorityText(diagram, event.at)}
      <span className="visually-hidden"> {states.join(' ')}</span>
    </>
  );
}
