/** The inspector's building blocks: a list of facts, the command that caused something, and actions. */
import { rich } from '../../kit/language.ts';
import { t } from '../../../i18n/index.ts';
import { applicable, type Action } from '../../kit/controls/action.ts';
import { useCommands, commandById } from '../../state/command-store.ts';
import { select } from '../../state/page-store.ts';
import { formatClock } from '../../state/virtual-time.ts';
import { shortLine } from '../../state/words.ts';

/** An `id` is shown in the code font. */
export type Fact = readonly [term: string, value: string, kind?: 'id' | 'verbatim'];

export function Facts({ facts }: { readonly facts: readonly Fact[] }) {
  return (
    <dl className="facts">
      {facts.map(([term, value, kind]) => (
        <div key={term}>
          <dt>{term}</dt>
          <dd translate={kind && 'no'}>{kind === 'id' ? <code>{value}</code> : value}</dd>
        </div>
      ))}
    </dl>
  );
}

export function Cause({ id }: { readonly id: number | undefined }) {
  const commands = useCommands((s) => s.commands);
  const command = commandById(commands, id ?? 0);
  if (!command) return null;
  const { node } = command;
  const time = formatClock(command.at);
  const cause = (
    <button
      type="button"
      title={t`Show all effects of ${command.text}`}
      onClick={() => select({ kind: 'cause', id: command.id })}
    >
      <code>{shortLine(command.text)}</code>
    </button>
  );
  return (
    <p className="cause">
      {node === ''
        ? rich`Caused by ${cause} at ${time}.`
        : rich`Caused by ${cause} on ${node} at ${time}.`}
    </p>
  );
}

export function Actions({ actions }: { readonly actions: readonly Action[] }) {
  const offered = applicable(actions);
  if (offered.length === 0) return null;
  return (
    <div className="inspector-commands">
      {offered.map((action) => (
        <button key={action.command} type="button" onClick={() => action.run()}>
          {action.label} <code>{action.command}</code>
        </button>
      ))}
    </div>
  );
}
