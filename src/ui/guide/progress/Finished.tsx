/** The end of a lab: what the learner built, the next lab, and the recap. */
import { ArrowRight } from 'lucide-react';
import { useEffect } from 'react';
import { t } from '../../../i18n/index.ts';
import {
  isExperimentOnly,
  isIncident,
  isPractice,
  isThrough,
  SEQUELS,
  type Lab,
} from '../../../labs/index.ts';
import { labCard } from '../../../labs/built-in/catalog-index.ts';
import type { ClusterModel } from '../../../model/index.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { builtRows } from './built.ts';
import { Picture } from '../challenge/Picture.tsx';
import { challengeAfter, chapterAfter, courseAfter, nextLab } from './next-lab.ts';
import { ExperimentCard } from '../text/ExperimentCard.tsx';
import { GoOnCall } from '../incident/GoOnCall.tsx';
import { ReplayCause } from '../incident/ReplayCause.tsx';
import { setCatalog, setDesk, writeLab } from '../../state/page-store.ts';
import { readRecords } from '../../lab-state/lab-records.ts';
import { startOver } from '../setup/open-lab.ts';
import { isAssigned, urlOption, useLab } from '../../lab-state/lab-store.ts';
import { Onward } from './Onward.tsx';
import { AskAgain } from '../practice/AskAgain.tsx';
import { ClosingTask } from '../practice/Offers.tsx';
import { TaskEnding } from '../practice/TaskEnding.tsx';
import { rememberRealLab } from '../real-mode/last-lab.ts';
import { Prose } from '../text/Prose.tsx';
import { UpNext } from './UpNext.tsx';

interface Props {
  readonly lab: Lab;
  /** The cluster before the lab cleaned it up. */
  readonly built: ClusterModel | undefined;
}

export function Finished({ lab, built }: Props) {
  const { id, ending, recap, path } = lab;
  const isInAssignment = useLab(isAssigned);
  const heading = isIncident({ path }) ? t`Debrief` : t`Recap`;
  const isSkipped = useLab((s) => !s.isForeign && !isThrough(s.lab, s.done));
  const isForeign = useLab((s) => s.isForeign);
  if (isPractice(lab) && !isForeign) return <TaskEnding lab={lab} />;
  return (
    <>
      <h1>{t`Lab finished`}</h1>
      {!isIncident(lab) && <Built model={built ?? currentModel()} />}
      <div className="guide-ending">
        <Prose markdown={ending} />
      </div>
      {isInAssignment ? (
        <Onward>
          <button type="button" className="guide-on" onClick={() => setDesk('open')}>
            <strong>{t`Back to the assignment`}</strong>
            <ArrowRight size={16} aria-hidden />
          </button>
        </Onward>
      ) : (
        <NextLab id={id} isSkipped={isSkipped} />
      )}
      {isSkipped && !readRecords()[id]?.isDone && (
        <p>{t`You skipped most of the steps, so the lab isn’t marked as done.`}</p>
      )}
      {!isForeign && <ClosingTask lab={id} />}
      {recap !== undefined && (
        <section className="guide-recap" aria-label={heading}>
          <h2>{heading}</h2>
          <Prose markdown={recap} />
          {isIncident({ path }) && <ReplayCause />}
        </section>
      )}
      {!isExperimentOnly(lab, lab.steps.at(-1)!) && <ExperimentCard lab={lab} />}
      <AskAgain lab={lab} />
      {!isInAssignment && <OtherWays />}
    </>
  );
}

function Built({ model }: { readonly model: ClusterModel }) {
  const rows = builtRows(model);
  return rows.length > 0 && <Picture rows={rows} caption={t`What you built`} />;
}

function NextLab({ id, isSkipped }: { readonly id: string; readonly isSkipped: boolean }) {
  const isForeign = useLab((s) => s.isForeign);
  const isCluster = useLab((s) => s.lab.nodes > 1);
  const sequel = isForeign ? undefined : labCard(SEQUELS.get(id)?.id ?? '');
  const chapter = isForeign ? undefined : chapterAfter(id);
  const next = sequel ?? chapter ?? nextLab(readRecords(), isSkipped ? id : undefined);
  const elsewhere = isCluster ? t`Up next, on a new cluster` : t`Up next, with a fresh start`;
  const inCourse = chapter?.chapter ? t`Next chapter, with your files` : t`Now on your own`;
  const heading = sequel ? t`Up next, on this cluster` : chapter ? inCourse : elsewhere;
  const course = isForeign ? undefined : courseAfter(id, readRecords());
  const challenge = isForeign ? undefined : challengeAfter(id, readRecords());
  const isOnCall = urlOption('oncall') !== null && urlOption('lab') === id;
  // Otherwise the class's link would start this lab over.
  useEffect(() => rememberRealLab(next?.id ?? ''), [next?.id]);
  return (
    <>
      {isOnCall && (
        <Onward>
          <GoOnCall title={t`Take another incident`} />
        </Onward>
      )}
      {challenge && <UpNext heading={t`Now on your own`} lab={challenge} />}
      {next && next !== challenge && !isOnCall && (
        <UpNext heading={heading} lab={next} isSequel={sequel !== undefined} />
      )}
      {course && course !== next && (
        <UpNext heading={t`Or take one app from source code to a swarm`} lab={course} />
      )}
    </>
  );
}

function OtherWays() {
  return (
    <ul className="guide-ways">
      <li>
        <button type="button" onClick={() => setCatalog(true)}>{t`All labs`}</button>
      </li>
      <li>
        <button type="button" onClick={startOver}>{t`Start this lab again`}</button>
      </li>
      <li>
        <button type="button" onClick={writeLab}>{t`Write your own lab`}</button>
      </li>
    </ul>
  );
}
