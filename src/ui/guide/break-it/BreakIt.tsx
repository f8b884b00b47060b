/** **Break it** in a lab's step, for the step's checks about a store. */
import { useEffect, useRef } from 'react';
import { t } from '../../../i18n/index.ts';
import type { LabStep } from '../../../labs/index.ts';
import { violationText, type StoreGoal } from '../../../labs/search/index.ts';
import { useIsPhone } from '../../kit/use-is-phone.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { showCard, usePage } from '../../state/page-store.ts';
import { openFile, useEditor } from '../../terminal/editor/editor-store.ts';
import { scrollWithin } from '../steps/scroll-within.ts';
import { fileName, useDeploy, type Program } from './deploy.ts';
import { SearchCard } from './SearchCard.tsx';
import { isRunning, showDiagram, startSearch, useIsOutdated, useSearch } from './search-store.ts';
import { useProgram } from './use-program.ts';

interface Props {
  readonly step: LabStep;
  readonly goals: readonly StoreGoal[];
  /** Whether all of those goals are met. */
  readonly isMet: boolean;
}

export function BreakIt({ step, goals, isMet }: Props) {
  const latest = useSearch(({ search }) => (search?.isInGuide ? search : undefined));
  const { program, text, isRunning: isDeployed } = useProgram(step.show);
  const isOutdated = useIsOutdated(latest);
  const isOpen = usePage((s) => s.brokenRunOpen);
  const mayAsk = useHelp('why');
  const isFree = useHelp('diagnosis');
  // A later card of the step can bring another promise.
  const isCovered = goals.every(({ port, promise }) =>
    latest?.goals.some((each) => each.port === port && each.promise.kind === promise.kind),
  );
  const isBusy = latest !== undefined && isRunning(latest.status);
  const isEdited = !isBusy && text !== undefined && text !== (latest?.source ?? text);
  const search = isCovered && !isOutdated && !isEdited ? latest : undefined;
  const failure = useDeploy((s) => s.failure);
  const status = (!isBusy && failure) || search?.status;
  const seed = search ? search.seed + 1 : 0;
  const hasTask = step.parts.some(({ kind }) => kind === 'task');
  // A goal stays met if the learner brings its bug back.
  const isOldFailure =
    status?.kind === 'failed' && goals.some(({ trials }) => trials.includes(status.original));
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const pane = place.current?.closest('.guide-body');
    if (status?.kind && pane) scrollWithin(place.current!, pane);
  }, [status?.kind]);
  return (
    <div className="break-it-step" ref={place} data-met={isMet}>
      <SearchCard
        status={status}
        action={program && (hasTask || (text && !isDeployed)) ? t`Deploy and break it` : undefined}
        isFixed={isMet && !isOldFailure && goals.every(({ expectsFailure }) => !expectsFailure)}
        onStart={() => void startSearch(goals, true, seed, program)}
      >
        {status?.kind === 'failed' && !isOpen && (
          <p>
            {violationText(status.violation)}{' '}
            {mayAsk && (
              <button type="button" onClick={showDiagram}>
                {isFree ? t`Show the diagram` : t`Show the diagram (counts as a hint)`}
              </button>
            )}
          </p>
        )}
      </SearchCard>
      {program && <Edit program={program} />}
    </div>
  );
}

/** The way to a closed editor. A phone starts with one. */
function Edit({ program }: { readonly program: Program }) {
  const isShown = useEditor((s) => s.shown);
  const isOnGuide = usePage((s) => s.card === 'guide');
  const isPhone = useIsPhone();
  const open = () => {
    openFile(program.node, program.path);
    if (isPhone) showCard('terminal');
  };
  if (isShown && !(isPhone && isOnGuide)) return null;
  return <button type="button" onClick={open}>{t`Edit ${fileName(program)}`}</button>;
}
