/** The skills of a learning path, as links to their practice tasks. */
import { CircleCheck, CircleDashed } from 'lucide-react';
import { t } from '../../i18n/index.ts';
import { labText } from '../../labs/index.ts';
import { labCard, PRACTICE_TASKS, type LabCard } from '../../labs/built-in/catalog-index.ts';
import { placementUrl, taskUrl } from '../guide/practice/links.ts';
import { taskTarget } from '../guide/practice/Offers.tsx';
import { practiceIn } from '../guide/practice/schedule.ts';
import type { LabRecords } from '../lab-state/lab-records.ts';
import './skills.css';

export function Skills({ path, records }: { readonly path: string; readonly records: LabRecords }) {
  const tasks = PRACTICE_TASKS.filter(({ requires }) => labCard(requires[0]!)?.path === path);
  if (tasks.length === 0) return null;
  const done = tasks.filter(({ id }) => practiceIn(records[id])?.isUnaided).length;
  return (
    <section className="skills" aria-label={t`Skills`}>
      <h2>{t`Skills`}</h2>
      <p>
        {t`${done} of ${tasks.length} done unaided.`}{' '}
        <a href={placementUrl(records)} target={taskTarget()}>{t`Find your level`}</a>
      </p>
      <ul>
        {tasks.map((task) => (
          <Skill key={task.id} task={task} records={records} />
        ))}
      </ul>
    </section>
  );
}

function Skill({ task, records }: { readonly task: LabCard; readonly records: LabRecords }) {
  const practice = practiceIn(records[task.id]);
  const Icon = practice?.isUnaided ? CircleCheck : CircleDashed;
  return (
    <li>
      <a href={taskUrl(task.id, records)} target={taskTarget()}>
        <b>{labText(task.title)}</b>{' '}
        {practice ? (
          <span data-unaided={practice.isUnaided}>
            <Icon size={14} aria-hidden /> {practice.isUnaided ? t`Done unaided` : t`Needed help`}
          </span>
        ) : (
          <span>{t`${task.minutes} min`}</span>
        )}
      </a>
    </li>
  );
}
