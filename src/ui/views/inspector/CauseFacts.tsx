/** The inspector for a command and its effects: Raft log entries, task states and requests. */
import { useMemo } from 'react';
import { rich } from '../../kit/language.ts';
import { form, plural, t } from '../../../i18n/index.ts';
import type { XrayEvent } from '../../../host/index.ts';
import { statementText, timeText } from '../../../model/story/index.ts';
import { useModel, useCluster } from '../../state/cluster-store.ts';
import {
  commandById,
  lastChange,
  useCommands,
  type CommandRecord,
} from '../../state/command-store.ts';
import { select, setView } from '../../state/page-store.ts';
import { followRequest } from '../../state/request-store.ts';
import { useBeats } from '../../state/use-beats.ts';
import { formatAgo, formatClock } from '../../state/virtual-time.ts';
import { entryChange, entryNames, consequencesOf } from '../../../model/index.ts';
import { targetOf, flowsOf, outcomeText } from '../request/flows.ts';

export function CauseFacts({ id }: { readonly id: number }) {
  const command = useCommands((s) => commandById(s.commands, id));
  const parent = useCommands((s) => commandById(s.commands, command?.by ?? 0));
  if (!command) return <p>{t`This command is no longer in the history.`}</p>;
  return (
    <>
      <h2>
        <code>{command.text}</code>
      </h2>
      <p>{originOf(command, parent)}</p>
      <Summary command={command} />
      <Entries command={command} />
      <Tasks command={command} />
      <Requests command={command} />
    </>
  );
}

function originOf({ node, at }: CommandRecord, parent: CommandRecord | undefined) {
  const time = formatClock(at);
  if (!parent)
    return node === '' ? t`Applied to the cluster at ${time}.` : t`Run on ${node} at ${time}.`;
  const script = (
    <button type="button" translate="no" onClick={() => select({ kind: 'cause', id: parent.id })}>
      {parent.text}
    </button>
  );
  return node === ''
    ? rich`Applied to the cluster at ${time}, a step of ${script}.`
    : rich`Run on ${node} at ${time}, a step of ${script}.`;
}

interface Props {
  readonly command: CommandRecord;
}

function Summary({ command }: Props) {
  const beats = useBeats(command);
  // After a later command, the current state may no longer be this command's doing.
  const isLatest = useCommands((s) => lastChange(s.commands) === command);
  return (
    isLatest && (
      <ol className="inspector-list">
        {beats.map((beat, i) => (
          <li key={i}>
            <time>{timeText(beat, command.at)}</time> {statementText(beat)}
          </li>
        ))}
      </ol>
    )
  );
}

function Entries({ command }: Props) {
  const all = useModel((model) => model.managers);
  const { entries, held, managers } = useMemo(
    () => consequencesOf(all, command.id),
    [all, command.id],
  );
  if (entries.length === 0) return null;
  const share = plural(
    managers,
    form`${held} of ${managers} manager`,
    form`${held} of ${managers} managers`,
  );
  return (
    <section>
      <h3>{t`Raft log`}</h3>
      <p>
        {plural(
          entries.length,
          form`One entry, of which the newest is on ${share}.`,
          form`${entries.length} entries, of which the newest is on ${share}.`,
        )}
      </p>
      <ol className="inspector-list">
        {entries.slice(-12).map((entry) => (
          <li key={`${entry.index} ${entry.term}`}>
            <button type="button" onClick={() => setView('raft')}>
              {entry.index}
            </button>{' '}
            {entryNames(entryChange(entry))[0]}
          </li>
        ))}
      </ol>
    </section>
  );
}

function Tasks({ command }: Props) {
  const xray = useCluster((s) => s.xray);
  const records = useModel((model) => model.records);
  const tasks = useMemo(() => byTask(xray, command.id), [xray, command.id]);
  if (tasks.length === 0) return null;
  return (
    <section>
      <h3>{t`Tasks`}</h3>
      {tasks.map(([task, events]) => {
        const known = records?.tasks.find(({ ID }) => ID === task);
        const [first] = events;
        const service = first?.record.kind === 'task' ? first.record.service : '';
        return (
          <div key={task} className="cause-task" translate="no">
            <button type="button" onClick={() => select({ kind: 'task', task })}>
              {service}.{known?.Slot ?? task.slice(0, 5)}
            </button>
            <ol className="inspector-list">
              {events.map(({ at, node, record }, i) => (
                <li key={i}>
                  <time>+{formatAgo(at - command.at)}</time> {node}{' '}
                  {record.kind === 'task' && record.state}
                </li>
              ))}
            </ol>
          </div>
        );
      })}
    </section>
  );
}

function byTask(xray: readonly XrayEvent[], cause: number): readonly [string, XrayEvent[]][] {
  const found = new Map<string, XrayEvent[]>();
  for (const event of xray) {
    if (event.cause !== cause || event.record.kind !== 'task') continue;
    const { task } = event.record;
    found.set(task, [...(found.get(task) ?? []), event]);
  }
  return [...found].slice(0, 20);
}

function Requests({ command }: Props) {
  const hops = useCluster((s) => s.hops);
  const flows = useMemo(
    () => flowsOf(hops.filter((hop) => hop.cause === command.id)),
    [hops, command.id],
  );
  if (flows.length === 0) return null;
  return (
    <section>
      <h3>{t`Requests`}</h3>
      <ol className="inspector-list">
        {flows.map((flow) => (
          <li key={flow.flow}>
            <button type="button" onClick={() => followRequest(flow.flow)}>
              {targetOf(flow)}
            </button>{' '}
            {outcomeText(flow)}
          </li>
        ))}
      </ol>
    </section>
  );
}
