/** What to type first: the sentence under the picture before anything was done. */
import { useLab } from '../guide/lab-store';
import { host } from '../state/cluster';
import { useCluster } from '../state/cluster-store';
import { useCommands } from '../state/command-store';
import { lacksToken } from '../state/session';

export function First() {
  const count = useCluster((s) => s.nodes.length);
  const typed = useCommands((s) => s.commands);
  const first = useLab((s) => s.lab.steps[s.progress.step])?.parts.find((part) =>
    part.kind === 'command'
      ? !typed.some(({ text }) => text === part.command.text)
      : part.kind !== 'prose',
  );
  if (count === 0) return null;
  if (!host().can.own) {
    return (
      <p className="because" data-kind="first">
        {count === 1 ? 'One machine' : `${COUNTS[count] ?? count} machines`} of a swarm that runs
        elsewhere. Type <code>docker node ls</code> in a terminal.
      </p>
    );
  }
  return (
    <p className="because" data-kind="first">
      {count === 1
        ? 'One machine with a terminal'
        : `${COUNTS[count] ?? count} machines, one terminal each`}
      .{' '}
      {first?.kind === 'command' && !lacksToken(first.command.text) ? (
        <>
          Type <code>{first.command.text}</code> in the terminal of {first.command.node}, or press{' '}
          <b>Run</b> in the guide.
        </>
      ) : (
        'The guide has the first step.'
      )}
    </p>
  );
}

const COUNTS: Readonly<Record<number, string>> = { 2: 'Two', 3: 'Three', 5: 'Five', 7: 'Seven' };
