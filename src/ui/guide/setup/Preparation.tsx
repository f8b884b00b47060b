/** The status of a lab's setup. On real nodes, nothing runs until the user has reviewed it. */
import { t, translated } from '../../../i18n/index.ts';
import { isIncident } from '../../../labs/index.ts';
import { host } from '../../state/cluster.ts';
import { useEarlierFiles } from '../project/chapters.ts';
import { ChapterStart } from '../project/ChapterStart.tsx';
import { RebuildButton, RebuildWarning } from '../solutions/CatchUpStatus.tsx';
import { prepareStep } from '../steps/lab-steps.ts';
import { endSetup, useLab } from '../../lab-state/lab-store.ts';

export function Preparation() {
  const { preparation, progress, lab } = useLab();
  const kept = useEarlierFiles((s) => s.kept);
  if (preparation === undefined) return null;
  if (preparation === 'runs') {
    return (
      <p
        className="guide-earlier"
        role="status"
      >{t`Setting up the lab… You can run commands once it’s ready.`}</p>
    );
  }
  if (preparation instanceof Error) {
    return (
      <div className="guide-earlier" role="alert">
        <p>
          {t`The lab’s setup failed: ${translated(preparation.message)}`} <RebuildWarning />
        </p>
        {host().can.rewind && <RebuildButton goal={{ step: progress.step }} />}
      </div>
    );
  }
  return kept && lab.chapter ? (
    <ChapterStart kept={kept} chapter={lab.chapter} />
  ) : (
    <SetupRequest />
  );
}

function SetupRequest() {
  const { lab, progress, prepared, isForeign } = useLab();
  // An external lab's setup is always shown in full, whatever its path.
  const isSpoiler = isIncident(lab) && !isForeign;
  const acts = [
    ...(prepared.includes(-1) ? [] : lab.setup),
    ...(lab.steps[progress.step]?.setup ?? []),
  ];
  const listing = acts.map((act, i) => (
    <code key={i}>
      {act.kind === 'file' && `${act.file.node}: ${t`write ${act.file.path}`}\n${act.file.text}`}
      {act.kind === 'script' && `${act.node}: ${act.text}`}
      {act.kind === 'chaos' && `chaos ${act.line}`}
    </code>
  ));
  return (
    <div className="guide-earlier" role="alert">
      {isSpoiler ? (
        <>
          <p>{t`This incident’s setup breaks something on your real nodes.`}</p>
          <details>
            <summary>{t`Show the setup, which gives away the cause`}</summary>
            {listing}
          </details>
        </>
      ) : (
        <>
          <p>{t`This lab wants to run the following setup on your real nodes:`}</p>
          {isForeign ? (
            listing
          ) : (
            <div className="guide-setup" tabIndex={0}>
              {listing}
            </div>
          )}
        </>
      )}
      <button type="button" onClick={() => prepareStep(true)}>{t`Allow setup`}</button>
      <button type="button" onClick={() => endSetup()}>{t`Skip setup`}</button>
    </div>
  );
}
