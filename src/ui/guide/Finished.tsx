/** The end of a lab: its summary and recap, and what to do next. */
import { ArrowRight } from 'lucide-react';
import { t } from '../../i18n';
import { isIncident, isPractice, isThrough, SEQUELS, type Lab } from '../../labs';
import { labCard } from '../../labs/built-in/catalog-index';
import { nextLab } from './next-lab';
import { ExperimentCard } from './ExperimentCard';
import { GoOnCall } from './incident/GoOnCall';
import { ReplayCause } from './incident/ReplayCause';
import { setCatalog, setDesk, writeLab } from '../state/page-store';
import { readRecords } from '../lesson/lab-records';
import { beginLab, goOnWithLab } from './lab-loading';
import { isAssigned, urlOption, useLab } from '../lesson/lab-store';
import { Onward } from './Onward';
import { AskAgain } from './practice/AskAgain';
import { ClosingTask } from './practice/Offers';
import { TaskEnding } from './practice/TaskEnding';
import { Prose } from './Prose';
import { UpNext } from './UpNext';

export function Finished({ lab }: { readonly lab: Lab }) {
  const { id, ending, recap, path } = lab;
  const isInAssignment = useLab(isAssigned);
  const heading = isIncident({ path }) ? t`Debrief` : t`Recap`;
  const isSkipped = useLab((s) => !s.isForeign && !isThrough(s.lab, s.done));
  const isForeign = useLab((s) => s.isForeign);
  if (isPractice(lab) && !isForeign) return <TaskEnding lab={lab} />;
  return (
    <>
      <h1>{t`Lab finished`}</h1>
      <Prose markdown={ending} />
      {isSkipped && !readRecords()[id]?.isDone && (
        <p>{t`You skipped most of the steps, so the lab isn’t marked as done.`}</p>
      )}
      <AskAgain lab={lab} />
      {!isForeign && <ClosingTask lab={id} />}
      <ExperimentCard lab={lab} />
      {recap !== undefined && (
        <section className="guide-recap" aria-label={heading}>
          <h2>{heading}</h2>
          <Prose markdown={recap} />
          {isIncident({ path }) && <ReplayCause />}
        </section>
      )}
      {isInAssignment ? (
        <Onward>
          <button type="button" className="guide-on" onClick={() => setDesk('open')}>
            <strong>{t`Back to the assignment`}</strong>
            <ArrowRight size={16} aria-hidden />
          </button>
        </Onward>
      ) : (
        <NextSteps id={id} isSkipped={isSkipped} />
      )}
    </>
  );
}

function NextSteps({ id, isSkipped }: { readonly id: string; readonly isSkipped: boolean }) {
  const isForeign = useLab((s) => s.isForeign);
  const sequel = isForeign ? undefined : labCard(SEQUELS.get(id)?.id ?? '');
  const next = sequel ?? nextLab(readRecords(), isSkipped ? id : undefined);
  const isOnCall = urlOption('oncall') !== null && urlOption('lab') === id;
  return (
    <>
      {isOnCall && (
        <Onward>
          <GoOnCall title={t`Take another incident`} />
        </Onward>
      )}
      {next && !isOnCall && (
        <UpNext
          heading={sequel ? t`Up next, on this cluster` : t`Up next, on a new cluster`}
          lab={next}
          open={sequel ? goOnWithLab : beginLab}
        />
      )}
      <ul className="guide-ways">
        <li>
          <button type="button" onClick={() => setCatalog(true)}>{t`All labs`}</button>
        </li>
        <li>
          <button type="button" onClick={() => beginLab(id)}>{t`Start this lab again`}</button>
        </li>
        <li>
          <button type="button" onClick={writeLab}>{t`Write your own lab`}</button>
        </li>
      </ul>
    </>
  );
}
