/** The slips that beginners make, as changed copies of a step's solution. */
import type { LabView } from '../../sim/conditions/index.ts';
import { clusterOf } from '../../sim/conditions/index.ts';
import { isChaosLine } from '../commands/chaos-line.ts';
import { callsIn, flagText, hostPortOf, rewritten, type Call } from '../commands/command-calls.ts';
import type { Effect } from '../effects/rehearsal.ts';
import type { LabObject } from '../effects/object-id.ts';
import { textOf, type LabStep, type SolutionLine } from '../lab/lab.ts';

export type Command = Extract<SolutionLine, { kind: 'command' }>;

/** A line of a solution, or a command that the learner interrupts with Ctrl-C. */
export type Move = SolutionLine | { readonly kind: 'interrupt'; readonly line: Command };

export type Mistake =
  | { readonly kind: 'skip' | 'twice' | 'interrupt' }
  | { readonly kind: 'no-flag'; readonly flag: string }
  | { readonly kind: 'name' | 'port' | 'node' | 'typo'; readonly wrong: string }
  | { readonly kind: 'object' | 'unit'; readonly right: string; readonly wrong: string }
  /** A command that undoes earlier work, typed before the learner opens the step, or just after. */
  | { readonly kind: 'undo'; readonly isEarly: boolean };

export type Slip = Mistake & {
  /** The line that the slip is about. */
  readonly line: SolutionLine;
  /** Whether that line may leave something behind, and doesn't just look. */
  readonly isChange: boolean;
  /** What the learner does instead of the solution. */
  readonly moves: readonly Move[];
};

export const typed = (node: string, text: string): Command => ({
  kind: 'command',
  command: { node, text },
});

/** Slips in a command that only looks can't break anything, so they matter only to a prediction. */
export function slipsIn(
  { solution, parts }: LabStep,
  effects: readonly Effect[],
  nodes: readonly string[],
): Slip[] {
  const hasPrediction = parts.some(({ kind }) => kind === 'prediction');
  return solution.flatMap((line, i) => {
    const isChange = line.kind === 'write' || effects[i]?.isChange === true;
    const matters = hasPrediction || isChange || !effects[i]?.actions;
    return (matters ? [...mistakesIn(line, isChange, nodes)] : []).map(([mistake, ...moves]) => ({
      ...mistake,
      line,
      isChange,
      moves: [...solution.slice(0, i), ...moves, ...solution.slice(i + 1)],
    }));
  });
}

function* mistakesIn(
  line: SolutionLine,
  isChange: boolean,
  nodes: readonly string[],
): Generator<[Mistake, ...Move[]]> {
  if (line.kind === 'write' || textOf(line) !== '') yield [{ kind: 'skip' }];
  if (line.kind !== 'command' || (line.typed ?? 'shell') !== 'shell') return;
  const { command } = line;
  const { text } = command;
  if (isChange) yield [{ kind: 'twice' }, line, line];
  if (isChaosLine(text)) return;
  yield [{ kind: 'interrupt' }, { kind: 'interrupt', line }];
  const node = nodes.find((each) => each !== command.node);
  if (node) yield [{ kind: 'node', wrong: node }, typed(node, text)];
  for (const call of callsIn(text)) {
    const changed = (change: Partial<Call>): Command => ({
      ...line,
      command: { ...command, text: rewritten(call, change) },
    });
    for (const [i, flag] of call.flags.entries()) {
      const [name, value] = flag;
      const rest = changed({ flags: call.flags.toSpliced(i, 1) });
      yield [{ kind: 'no-flag', flag: flagText(call, flag) }, rest];
      const port = hostPortOf(flag);
      const wrong = port ? value.replace(port, String(Number(port) + 1)) : `${value}2`;
      const flags = call.flags.with(i, [name, wrong]);
      if (port || name === 'name' || name === 'tag')
        yield [{ kind: port ? 'port' : 'name', wrong }, changed({ flags })];
    }
    const wrong = `${call.args[0]}2`;
    if (call.args[0] && /^((network|volume|secret|config) create|stack deploy)$/.test(call.name))
      yield [{ kind: 'name', wrong }, changed({ args: call.args.with(0, wrong) })];
  }
}

/** Slips in a command's first argument, user or token. Most end in an error, so only advice is tested. */
export function typosIn({ solution }: LabStep): Slip[] {
  return solution.flatMap((line, i) => {
    if (line.kind !== 'command' || (line.typed ?? 'shell') !== 'shell') return [];
    const [call] = callsIn(line.command.text);
    if (!call?.head.startsWith('docker ')) return [];
    const named = call.flags.find(([name]) => /^(token|username|image)$/.test(name));
    const right = named?.[1] ?? call.args[0];
    if (!right || !/^[\w{][\w./:=}-]*$/.test(right)) return [];
    const other = right === '{worker-token}' ? '{manager-token}' : '{worker-token}';
    const wrong = named?.[0] === 'token' ? other : `${right}2`;
    const at = line.command.text.lastIndexOf(right);
    const text = line.command.text.slice(0, at) + line.command.text.slice(at).replace(right, wrong);
    const moves = solution.with(i, { ...line, command: { ...line.command, text } });
    return { kind: 'typo', wrong, line, isChange: true, moves } as const;
  });
}

/**
 * The commands that stop or remove what exists. Containers and services come from the cluster, so that they
 * include those that the guide doesn't know of.
 */
export function undoingsOf(view: LabView, objects: readonly LabObject[], manager: string) {
  const lines: Command[] = [];
  for (const [node, { containers }] of Object.entries(view.screens)) {
    for (const { Names, State, Labels } of containers) {
      if ('com.docker.swarm.task.id' in Labels) continue;
      if (State === 'running') lines.push(typed(node, `docker stop ${Names[0]!.slice(1)}`));
      lines.push(typed(node, `docker rm -f ${Names[0]!.slice(1)}`));
    }
  }
  for (const { Spec } of clusterOf(view)?.services ?? [])
    lines.push(typed(manager, `docker service rm ${Spec.Name}`));
  for (const { kind, name, node } of objects) {
    if (kind === 'file' && name.startsWith('/')) lines.push(typed(node, `rm ${name}`));
    if (kind === 'traffic') lines.push(typed(manager, 'chaos traffic stop'));
    if (/image|network|volume|secret|config/.test(kind))
      lines.push(typed(node || manager, `docker ${kind} rm ${name}`));
  }
  const member = objects.findLast(({ kind }) => kind === 'node');
  return member ? [...lines, typed(member.name, 'docker swarm leave --force')] : lines;
}
