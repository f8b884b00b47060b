/**
 * Near misses: a lab's command with one flag dropped or altered. To test the guide, this reads what the engine has
 * stored, and doesn't use the guide's own facts.
 * Untranslated: the strings are commands.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import { callsIn, rewritten } from '../commands/command-calls.ts';
import { MANNER } from '../effects/actions.ts';
import { read } from '../effects/state.ts';
import type { SolutionLine } from '../lab/lab.ts';
import type { CarelessLearner } from '../slips/careless-learner.ts';
import { fingerprintOf, withoutIds } from '../slips/states.ts';

type Command = Extract<SolutionLine, { kind: 'command' }>;

/** A command that hangs after a change is interrupted. */
const PATIENCE_US = 20 * SECOND_US;

const altered = (value: string) =>
  /\d/.test(value) ? value.replace(/\d+(?=\D*$)/, (n) => String(Number(n) + 1)) : `${value}2`;

export function nearMisses(line: Command): Command[] {
  const texts = callsIn(line.command.text).flatMap((call) =>
    call.flags.flatMap(([name, value], i) => {
      if (MANNER.test(name)) return [];
      const others = value === 'true' ? [] : [call.flags.with(i, [name, altered(value)])];
      return [call.flags.toSpliced(i, 1), ...others].map((flags) => rewritten(call, { flags }));
    }),
  );
  return texts.map((text) => ({ ...line, command: { ...line.command, text } }));
}

async function storedBy(learner: CarelessLearner): Promise<string> {
  const view = learner.view();
  const settings: string[] = [];
  for (const [node, { containers, images, networks }] of Object.entries(view.screens)) {
    const paths = [
      ...containers.flatMap(({ Id, Labels }) =>
        'com.docker.swarm.task.id' in Labels ? [] : `/containers/${Id}/json`,
      ),
      ...images.flatMap(({ Id, RepoTags }) => (RepoTags?.length ? `/images/${Id}/json` : [])),
    ];
    for (const path of paths) {
      const { Config, HostConfig } =
        (await read<Record<string, object>>(learner.cluster.look, node, path)) ?? {};
      settings.push(JSON.stringify([{ ...Config, Hostname: '' }, HostConfig]));
    }
    for (const { Name, Driver, Internal, Attachable, Options, Labels, Scope } of networks)
      if (Scope === 'local')
        settings.push(JSON.stringify([Name, Driver, Internal, Attachable, Options, Labels]));
  }
  return [fingerprintOf(view), ...settings.map(withoutIds).sort()].join('\n');
}

/**
 * Yields the near misses that change the cluster, but that the guide calls the same. `before` is
 * about to run `line`.
 */
export async function* missedChanges(before: CarelessLearner, line: Command, part: number) {
  const after = async (command: Command) => {
    const learner = before.fork();
    learner.patienceUs = PATIENCE_US;
    await learner.follow([command, { kind: 'pause', seconds: 3 }]);
    return learner;
  };
  let intended: string | undefined;
  for (const miss of nearMisses(line)) {
    const learner = await after(miss);
    if (!learner.isSameAt(part)) continue;
    intended ??= await storedBy(await after(line));
    if (intended !== (await storedBy(learner))) yield miss.command.text;
  }
}
