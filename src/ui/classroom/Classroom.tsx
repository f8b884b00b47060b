/** The teacher's panel in real mode: view or end each student's cluster, and send announcements. */
import { useCallback, useEffect, useState, type FormEvent } from 'react';
import type { ClassCluster, ClassList } from '../../host';
import { Dialog } from '../controls/Dialog';
import { setClass } from '../state/page-store';
import { Sure } from './Buttons';
import './classroom.css';
import { minutes } from './lists';
import { Students } from './Students';

const LOOK_MS = 3000;

export function Classroom() {
  const [list, setList] = useState<ClassList>();
  const look = useCallback(() => fetchList().then((found) => found && setList(found)), []);
  useEffect(() => {
    look().catch(() => undefined);
    const timer = setInterval(() => void look(), LOOK_MS);
    return () => clearInterval(timer);
  }, [look]);
  return (
    <Dialog title="Your class" className="bar-panel classroom" onClose={() => setClass(false)}>
      {list && (
        <>
          <p>{summaryOf(list)}</p>
          <Announcement key={list.announcement} text={list.announcement} done={look} />
          <ul>
            {list.clusters.map((cluster) => (
              <Row key={cluster.id} cluster={cluster} done={look} />
            ))}
          </ul>
          <Students />
        </>
      )}
    </Dialog>
  );
}

/** Undefined while the backend is unreachable. */
async function fetchList(): Promise<ClassList | undefined> {
  const answer = await fetch('/class').catch(() => undefined);
  return answer?.ok ? ((await answer.json()) as ClassList) : undefined;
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
        aria-label="Announcement to the class"
        placeholder="Announcement to the class"
        maxLength={300}
        value={draft}
        onChange={(event) => setDraft(event.target.value)}
      />
      {isAnnounced ? (
        <button type="button" onClick={() => void say('')}>
          Withdraw
        </button>
      ) : (
        <button type="submit" disabled={draft.trim() === ''}>
          Announce
        </button>
      )}
    </form>
  );
}

function Row({ cluster, done }: { readonly cluster: ClassCluster } & Done) {
  const { id, number, name, own, from } = cluster;
  const called = name === '' ? `cluster ${number}` : `${name}’s cluster`;
  const end = async () => {
    await fetch(`/class/clusters/${id}`, { method: 'DELETE' });
    await done();
  };
  return (
    <li>
      <strong>{name === '' ? `Cluster ${number}` : name}</strong>
      <span>{own ? 'yours' : from === '' ? 'not connected' : from}</span>
      <small>{stateOf(cluster)}</small>
      {!own && (
        <a href={`/?of=${id}`} target="_blank" rel="noopener" aria-label={`View ${called}`}>
          View
        </a>
      )}
      <Sure text="End" label={`End ${called}`} act={end} />
    </li>
  );
}

function summaryOf({ clusters, limit, waiting }: ClassList): string {
  const line = `${waiting === 0 ? 'nobody' : waiting} waiting`;
  const bytes = clusters.reduce((sum, { memoryBytes }) => sum + memoryBytes, 0);
  return `${clusters.length} of ${limit} clusters, ${line}, ${Math.round(bytes / 2 ** 20)} MB of memory.`;
}

function stateOf({ machines, idleMs, leftMs }: ClassCluster): string {
  if (machines.length === 0) return 'starting';
  const off = machines.filter(({ power }) => power === 'off').length;
  const count = machines.length === 1 ? '1 node' : `${machines.length} nodes`;
  const idle = idleMs < 60_000 ? 'in use' : `idle for ${minutes(idleMs)}`;
  return `${count}${off > 0 ? `, ${off} off` : ''} · ${idle} · ends in ${minutes(Math.max(leftMs, 60_000))}`;
}
