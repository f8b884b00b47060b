/** The teacher's panel in real mode: the students' clusters and progress, and announcements. */
import { useCallback, useEffect, useState, type FormEvent } from 'react';
import { localized, t } from '../../../i18n/index.ts';
import type { ClassCpu, ClassList } from '../../../host/index.ts';
import { PROGRESS_PATH, type LabReports } from '../../../labs/class/index.ts';
import { Dialog } from '../../kit/controls/Dialog.tsx';
import { Tabs } from '../../kit/controls/Tabs.tsx';
import { setClass } from '../../state/page-store.ts';
import './classroom.css';
import { ClusterRow } from './ClusterRow.tsx';
import { Kept } from './Kept.tsx';
import { LabProgress } from './LabProgress.tsx';
import { Online } from './Online.tsx';
import { Students } from './Students.tsx';

const LOOK_MS = 3000;
const TABS = localized(
  () =>
    [
      { id: 'clusters', label: t`Clusters` },
      { id: 'progress', label: t`Progress` },
    ] as const,
);

export function Classroom() {
  const [list, setList] = useState<ClassList>();
  const [reports, setReports] = useState<LabReports>();
  const [tab, setTab] = useState<(typeof TABS)[number]['id']>('clusters');
  const look = useCallback(
    () =>
      Promise.all([
        fetchJson<ClassList>('/class').then((found) => found && setList(found)),
        fetchJson<LabReports>(PROGRESS_PATH).then((found) => found && setReports(found)),
      ]),
    [],
  );
  useEffect(() => {
    look().catch(() => undefined);
    const timer = setInterval(() => void look(), LOOK_MS);
    return () => clearInterval(timer);
  }, [look]);
  return (
    <Dialog title={t`Your class`} className="bar-panel classroom" onClose={() => setClass(false)}>
      {list && (
        <>
          <p>{summaryOf(list)}</p>
          {list.cpu?.isOverloaded && <Overload cpu={list.cpu} />}
          {list.isDiskFull && <DiskFull />}
          {list.online && <Online online={list.online} />}
          <Announcement key={list.announcement} text={list.announcement} done={look} />
          <Tabs label={t`Class`} tabs={TABS} selected={tab} onSelect={setTab} />
          <div hidden={tab !== 'clusters'}>
            <ul>
              {list.clusters.map((cluster) => (
                <ClusterRow key={cluster.id} cluster={cluster} done={look} />
              ))}
            </ul>
            <Kept clusters={list.kept} done={look} />
            <Students />
          </div>
          {tab === 'progress' && reports && (
            <LabProgress clusters={list.clusters} reports={reports} done={look} />
          )}
        </>
      )}
    </Dialog>
  );
}

/** Undefined while the backend is unreachable. */
async function fetchJson<T>(path: string): Promise<T | undefined> {
  const answer = await fetch(path).catch(() => undefined);
  return answer?.ok ? ((await answer.json()) as T) : undefined;
}

function Overload({ cpu: { cores, pressure } }: { readonly cpu: ClassCpu }) {
  const percent = Math.round(pressure * 100);
  return (
    <div role="note" className="classroom-overload">
      <strong>{t`The server is short of CPU (cores: ${cores}, pressure: ${percent}%).`}</strong>
      <p>{t`New clusters may have to wait. To serve more students, add cores, teach with the simulator, or spread the nodes across hosts with --driver swarm.`}</p>
      <p>{t`Warning: with that driver, any student can take over those hosts.`}</p>
    </div>
  );
}

function DiskFull() {
  return (
    <div role="note" className="classroom-overload">
      <strong>{t`The server has no disk space for new clusters.`}</strong>
      <p>{t`Students can still resume theirs. Delete powered-off clusters that nobody needs, or free up space on the server.`}</p>
    </div>
  );
}

interface Done {
  /** Reloads the list. */
  readonly done: () => Promise<unknown>;
}

function Announcement({ text, done }: { readonly text: string } & Done) {
  const [draft, setDraft] = useState(text);
  const say = async (what: string) => {
    const headers = { 'Content-Type': 'application/json' };
    const body = JSON.stringify({ text: what });
    await fetch('/class/announcement', { method: 'POST', headers, body });
    await done();
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void say(draft);
  };
  const isAnnounced = text !== '' && draft === text;
  return (
    <form onSubmit={submit}>
      <input
        aria-label={t`Announcement to the class`}
        placeholder={t`Announcement to the class`}
        maxLength={300}
        value={draft}
        onChange={(event) => setDraft(event.target.value)}
      />
      {isAnnounced ? (
        <button type="button" onClick={() => void say('')}>{t`Withdraw`}</button>
      ) : (
        <button type="submit" disabled={draft.trim() === ''}>{t`Announce`}</button>
      )}
    </form>
  );
}

function summaryOf({ clusters, limit, waiting }: ClassList): string {
  const bytes = clusters.reduce((sum, { memoryBytes }) => sum + memoryBytes, 0);
  const megabytes = Math.round(bytes / 2 ** 20);
  return waiting === 0
    ? t`${clusters.length} of ${limit} clusters, nobody waiting, ${megabytes} MB of memory.`
    : t`${clusters.length} of ${limit} clusters, ${waiting} waiting, ${megabytes} MB of memory.`;
}
