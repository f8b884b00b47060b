/** The end of a practice task: when it comes back, and what to do next. */
import type { ReactNode } from 'react';
import { form, plural, t } from '../../../i18n/index.ts';
import { isIncident, labText, type Lab } from '../../../labs/index.ts';
import { LAB_INDEX, labCard, type LabCard } from '../../../labs/built-in/catalog-index.ts';
import { EvictionWarning } from '../../kit/EvictionWarning.tsx';
import { readRecords, type LabRecords } from '../../lab-state/lab-records.ts';
import { urlOption } from '../../lab-state/lab-store.ts';
import { setCatalog } from '../../state/page-store.ts';
import { openLab } from '../setup/open-lab.ts';
import { nextLab } from '../progress/next-lab.ts';
import { downloadProgress } from '../progress/progress-file.ts';
import { Prose } from '../text/Prose.tsx';
import { UpNext } from '../progress/UpNext.tsx';
import { dueTasks } from './choose.ts';
import { PLACEMENT, placementUrl, taskUrl } from './links.ts';
import { DueTasks, Offer } from './Offers.tsx';
import { daysUntilDue, practiceIn } from './schedule.ts';

/** Safari deletes a site's data after this many days without a visit. */
const EVICTION_DAYS = 7;

interface Props {
  readonly lab: Lab;
  readonly records: LabRecords;
  readonly isUnaided: boolean;
}

export function TaskEnding({ lab }: Pick<Props, 'lab'>) {
  const records = readRecords();
  const practice = practiceIn(records[lab.id]);
  const isUnaided = practice?.variation === lab.variation?.number && practice?.isUnaided === true;
  const isPlacement = urlOption('placement') !== null && PLACEMENT.includes(lab.id);
  const Next = isPlacement ? NextInPlacement : NextInPractice;
  return (
    <>
      <h1>{isUnaided ? t`Done unaided` : t`Task finished`}</h1>
      <Prose markdown={lab.ending} />
      <Next lab={lab} records={records} isUnaided={isUnaided} />
    </>
  );
}

const teacherOf = ({ requires = [] }: Lab): LabCard => labCard(requires[0]!)!;

function returnText(days: number): string {
  if (days <= 1) return t`This task comes back tomorrow, in another variation.`;
  return plural(
    days,
    form`This task comes back in ${days} day.`,
    form`This task comes back in ${days} days.`,
  );
}

function NextInPractice({ lab, records, isUnaided }: Props) {
  const practice = practiceIn(records[lab.id]);
  const days = practice ? daysUntilDue(practice) : 0;
  const next = dueTasks(records).length > 0 ? undefined : nextLab(records);
  const teacher = teacherOf(lab);
  return (
    <>
      {days > 0 && <p className="practice-note">{returnText(days)}</p>}
      {days >= EVICTION_DAYS && (
        <div className="practice-note">
          <EvictionWarning what={t`your progress`}>
            <button type="button" onClick={downloadProgress}>{t`Export progress`}</button>
          </EvictionWarning>
        </div>
      )}
      <DueTasks heading={t`Still due today`} records={records} />
      {next && <UpNext heading={t`Up next, on a new cluster`} lab={next} />}
      <Ways>
        {!isUnaided && (
          <li>
            <button type="button" onClick={() => void openLab(teacher.id)}>
              {t`Review this in the lab “${labText(teacher.title)}”`}
            </button>
          </li>
        )}
        <li>
          <button type="button" onClick={() => location.assign(taskUrl(lab.id, records))}>
            {t`Try another variation`}
          </button>
        </li>
      </Ways>
    </>
  );
}

function NextInPlacement({ lab, records, isUnaided }: Props) {
  const place = PLACEMENT.indexOf(lab.id) + 1;
  const next = isUnaided ? labCard(PLACEMENT[place] ?? '') : undefined;
  const start = isUnaided ? LAB_INDEX.find(isIncident)! : teacherOf(lab);
  return (
    <>
      {next ? (
        <Offer
          url={placementUrl(records, next.id)}
          heading={t`Task ${place + 1} of ${PLACEMENT.length}`}
          text={labText(next.title)}
        />
      ) : (
        <UpNext heading={t`A good place for you to start`} lab={start} />
      )}
      <Ways />
    </>
  );
}

function Ways({ children }: { readonly children?: ReactNode }) {
  return (
    <ul className="guide-ways">
      {children}
      <li>
        <button type="button" onClick={() => setCatalog(true)}>{t`All labs`}</button>
      </li>
    </ul>
  );
}
