/** Offers to practice: today's tasks, and the task that ends a lab. */
import { form, inContext, plural, t } from '../../../i18n/index.ts';
import { labText } from '../../../labs/index.ts';
import { readRecords, type LabRecords } from '../../lab-state/lab-records.ts';
import { currentMode } from '../../state/cluster.ts';
import { dueTasks, taskAfter } from './choose.ts';
import { taskUrl } from './links.ts';
import './practice.css';

interface OfferProps {
  readonly url: string;
  readonly heading: string;
  readonly text: string;
}

/** A real cluster stays open in its tab. */
export const taskTarget = () => (currentMode() === 'real' ? '_blank' : undefined);

export function Offer({ url, heading, text }: OfferProps) {
  return (
    <a className="practice-offer" href={url} target={taskTarget()}>
      <small>{heading}</small> <span>{text}</span> <b>{inContext('verb')`Practice`}</b>
    </a>
  );
}

export function DueTasks({ heading, records }: { heading: string; records: LabRecords }) {
  const tasks = dueTasks(records);
  if (tasks.length === 0) return null;
  const count = tasks.length;
  const minutes = tasks.reduce((sum, task) => sum + task.minutes, 0);
  const text = plural(
    count,
    form`${count} task to practice, about ${minutes} min`,
    form`${count} tasks to practice, about ${minutes} min`,
  );
  return <Offer url={taskUrl(tasks[0]!.id, records)} heading={heading} text={text} />;
}

export function ClosingTask({ lab }: { readonly lab: string }) {
  const records = readRecords();
  const task = taskAfter(lab, records);
  if (!task) return null;
  const url = taskUrl(task.id, records);
  return <Offer url={url} heading={t`Now do it on your own`} text={labText(task.title)} />;
}
