/** The card of a drill that didn't pass, and the way back from letting it happen. */
import { useState } from 'react';
import { formatList, t } from '../../../i18n/index.ts';
import { drillText } from '../../../labs/translation/check-words.ts';
import { CodeText } from '../../kit/CodeText.tsx';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { isBusy, useLab } from '../../lab-state/lab-store.ts';
import { countAsWhy } from '../../lab-state/why-store.ts';
import { Prose } from '../text/Prose.tsx';
import { editsOnBranch, goBack, letHappen } from './happen.ts';
import { causeOf, type DrillStop } from './run-drills.ts';

const reveal = (element: HTMLElement | null) => void element?.scrollIntoView({ block: 'nearest' });

interface Props {
  readonly stop: DrillStop;
  /** Whether the cluster is still the one that failed. */
  readonly isCurrent: boolean;
}

export function DrillFailure({ stop, isCurrent }: Props) {
  const { verdict } = stop;
  const mayObserve = useHelp('observation');
  const mayAsk = useHelp('why');
  const mayHappen = useHelp('happen') && isCurrent;
  const isOff = useLab((s) => isBusy(s) || s.happening !== undefined);
  const [causes, setCauses] = useState<readonly string[] | 'asking'>();
  if (verdict.kind === 'unknown')
    return (
      <div className="drill-card">
        <p>
          {drillText(verdict)} {t`That is neither a pass nor a failure.`}
        </p>
      </div>
    );
  const ask = async () => {
    if (!countAsWhy(`drill:${stop.index}`, true)) return;
    setCauses('asking');
    setCauses(await causeOf(stop).catch(() => []));
  };
  return (
    mayObserve && (
      <div className="drill-card">
        <p>
          <CodeText text={drillText(verdict)} />
        </p>
        {causes === 'asking' && <p>{t`Looking for the cause…`}</p>}
        {typeof causes === 'object' && (
          <div className="drill-why" ref={reveal}>
            {causes.map((text, i) => (
              <p key={i}>
                <CodeText text={text} />
              </p>
            ))}
            {causes.length === 0 && (
              <Prose markdown={verdict.hint ?? t`Drydock doesn’t know the cause.`} />
            )}
          </div>
        )}
        {mayHappen && !isOff && (
          <button
            type="button"
            onClick={() => void letHappen(verdict)}
          >{t`Let it happen here`}</button>
        )}
        {mayAsk && causes === undefined && (
          <button type="button" onClick={() => void ask()}>{t`Why?`}</button>
        )}
      </div>
    )
  );
}

export function WayBack() {
  const isWaiting = useLab(isBusy);
  const [edits, setEdits] = useState<readonly string[]>();
  // The learner may go on editing while the question is open.
  const answer = async (keeps: boolean) => goBack(keeps ? await editsOnBranch() : []);
  const ask = async () => {
    const paths = await editsOnBranch();
    if (paths.length > 0) setEdits(paths);
    else await goBack([]);
  };
  if (isWaiting) return null;
  if (!edits)
    return (
      <>
        <p>{t`The drill has happened to your cluster, on a branch. Look around, and try a fix.`}</p>
        <button type="button" className="primary" onClick={() => void ask()}>{t`Go back`}</button>
      </>
    );
  return (
    <div role="alert">
      <p>{t`You have edited ${formatList(edits)} since the drill.`}</p>
      <button
        type="button"
        className="primary"
        autoFocus
        onClick={({ detail }) => detail > 1 || void answer(true)}
      >{t`Keep my edits`}</button>
      <button
        type="button"
        onClick={({ detail }) => detail > 1 || void answer(false)}
      >{t`Discard them`}</button>
    </div>
  );
}
