/** A list of facts, each with its term; and the line that says whose doing it was. */
import { useCommands, commandById } from '../state/command-store';
import { select } from '../state/page-store';
import { formatClock } from '../state/virtual-time';
import { shortLine } from '../state/words';
import { possible, type Action } from '../views/overview/actions';
import { host } from '../state/cluster';
import { chaos } from '../state/session';

/** An `id` is set in the font of code. */
export type Fact = readonly [term: string, value: string, kind?: 'id'];

export function Facts({ facts }: { readonly facts: readonly Fact[] }) {
  return (
    <dl className="facts">
      {facts.map(([term, value, kind]) => (
        <div key={term}>
          <dt>{term}</dt>
          <dd>{kind === 'id' ? <code>{value}</code> : value}</dd>
        </div>
      ))}
    </dl>
  );
}

export function Cause({ id }: { readonly id: number | undefined }) {
  const commands = useCommands((s) => s.commands);
  const command = commandById(commands, id ?? 0);
  if (!command) return null;
  return (
    <p className="cause">
      Because you {command.did === 'chaos' ? 'did' : 'typed'}{' '}
      <button
        type="button"
        title={`${command.text}: all that it led to`}
        onClick={() => select({ kind: 'cause', id: command.id })}
      >
        <code>{shortLine(command.text)}</code>
      </button>
      {command.node !== '' && ` on ${command.node}`} at {formatClock(command.at)}.
    </p>
  );
}

export function Actions({ actions }: { readonly actions: readonly Action[] }) {
  const offered = possible(actions, host().can);
  if (offered.length === 0) return null;
  return (
    <div className="inspector-actions">
      {offered.map(({ label, line }) => (
        <button key={line} type="button" title={`chaos ${line}`} onClick={() => void chaos(line)}>
          {label}
        </button>
      ))}
    </div>
  );
}
