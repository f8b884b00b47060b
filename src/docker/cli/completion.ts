/**
 * `docker __complete WORD...` (spf13/cobra completions.go): prints completion candidates for the last word
 * with their descriptions, one per line. A final line tells the shell whether to complete file names too.
 * Commands and flags come from the CLI's command tree, and object names come from the engine.
 *
 * Unlike the real client, this offers the same candidates in every release and completes more flags.
 */
import { wordTable } from '../../lib/base/index.ts';
import type { ContainerSummary, ImageSummary, Node, Service, Task } from '../../api/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { compareText } from '../../lib/go-compat/index.ts';
import { get } from './client.ts';
import type { ArgumentKind, Command, Flag, Group } from './command.ts';
import { loadProject } from './compose/index.ts';
import { projectOptions } from './compose/converge/session.ts';
import { CliError } from './errors.ts';
import { FlagError, parseFlags } from './flags.ts';
import { commandTree } from './tree.ts';
import { globalFlags } from './global-flags.ts';
import { err, out } from './invocation.ts';

type Environment = Readonly<Record<string, string>>;

/** Completion candidates for the values of some flags. */
const FLAG_VALUES: Readonly<Record<string, readonly string[]>> = wordTable({
  availability: ['active', 'pause', 'drain'],
  role: ['worker', 'manager'],
  mode: ['replicated', 'global', 'replicated-job', 'global-job'],
  'endpoint-mode': ['dnsrr', 'vip'],
  'restart-condition': ['none', 'on-failure', 'any'],
  'update-order': ['start-first', 'stop-first'],
  'rollback-order': ['start-first', 'stop-first'],
  'update-failure-action': ['pause', 'continue', 'rollback'],
  'rollback-failure-action': ['pause', 'continue'],
  restart: ['no', 'always', 'on-failure', 'unless-stopped'],
  pull: ['always', 'missing', 'never'],
});

const ALIVE = ['running', 'paused', 'restarting'];
const AWAKE = ['running', 'restarting'];
const AT_REST = ['created', 'exited'];
/** The container states each command applies to. Unlisted commands accept any state. */
const STATES: Readonly<Record<string, readonly string[]>> = wordTable({
  attach: AWAKE,
  commit: ALIVE,
  diff: ALIVE,
  exec: AWAKE,
  kill: ALIVE,
  pause: AWAKE,
  port: ALIVE,
  rm: AT_REST,
  start: AT_REST,
  stats: ALIVE,
  stop: ALIVE,
  top: ALIVE,
  unpause: ['paused'],
  wait: ALIVE,
});

/** Directives for how the shell handles the candidates (`ShellCompDirective`). */
const DIRECTIVES = {
  files: [0, 'ShellCompDirectiveDefault'],
  'no files': [4, 'ShellCompDirectiveNoFileComp'],
} as const;
interface Found {
  /** Each candidate may be followed by a tab and a description. */
  readonly candidates: readonly string[];
  readonly besides: keyof typeof DIRECTIVES;
}
const only = (candidates: readonly string[]): Found => ({ candidates, besides: 'no files' });

export function* complete(words: readonly string[], env: Environment): Sys<number> {
  const current = words[words.length - 1] ?? '';
  const { candidates, besides } = yield* candidatesFor(words.slice(0, -1), current, env);
  const fitting = [...new Set(candidates)].filter((item) => item.startsWith(current));
  const [code, name] = DIRECTIVES[besides];
  yield* out(fitting.map((item) => `${item}\n`).join('') + `:${code}\n`);
  yield* err(`Completion ended with directive: ${name}\n`);
  return 0;
}

function* candidatesFor(before: readonly string[], current: string, env: Environment): Sys<Found> {
  let item: Command | Group = commandTree();
  let flags: readonly Flag[] = globalFlags('');
  const args: string[] = [];
  let pending: Flag | undefined;
  for (const word of before) {
    if (pending) {
      pending = undefined;
      continue;
    }
    if (word.startsWith('-') && word !== '-') {
      pending = word.includes('=') ? undefined : waiting(flags, word);
      continue;
    }
    if (item.kind === 'group') {
      const next: Command | Group | undefined = item.commands.find(
        (child) =>
          child.name === word ||
          (child.kind === 'command' && child.aliases?.includes(word) === true),
      );
      if (!next) return { candidates: [], besides: 'files' };
      item = next;
      flags = next.flags ?? [];
      continue;
    }
    args.push(word);
  }
  if (pending) return yield* flagValues(pending);
  if (current.startsWith('-')) return only(flagNames(flags));
  if (item.kind === 'group')
    return only(
      item.commands
        .filter((child) => !child.hidden)
        .map((child) => `${child.name}\t${child.summary}`)
        .sort(compareText),
    );
  const kinds: readonly ArgumentKind[] = item.completes ?? [];
  const kind = kinds[Math.min(args.length, kinds.length - 1)];
  if (kind === 'file') return { candidates: [], besides: 'files' };
  if (kind === 'compose-service')
    return only((yield* composeServices(before, env)).filter((name) => !args.includes(name)));
  return only(kind ? yield* namesOf(kind, current, STATES[item.name]) : []);
}

/**
 * Returns the service names of the Compose project in the current directory, or in the files named on the
 * command line. Includes services whose profiles are not active.
 */
function* composeServices(before: readonly string[], env: Environment): Sys<string[]> {
  const group = commandTree().commands.find((item) => item.name === 'compose');
  try {
    const { flags } = parseFlags(
      group?.flags ?? [],
      before.slice(before.indexOf('compose') + 1),
      true,
    );
    const project = yield* loadProject(projectOptions(flags, env, []));
    return Object.keys({ ...project.services, ...project.disabledServices });
  } catch (error) {
    if (error instanceof CliError || error instanceof FlagError) return [];
    throw error;
  }
}

function waiting(flags: readonly Flag[], word: string): Flag | undefined {
  const flag = word.startsWith('--')
    ? flags.find((item) => item.name === word.slice(2))
    : flags.find((item) => item.short === word[word.length - 1]);
  return flag && flag.type !== 'bool' ? flag : undefined;
}

function flagNames(flags: readonly Flag[]): string[] {
  return flags
    .filter((flag) => !flag.hidden && flag.name !== 'help')
    .map(({ name, help, preset }) => {
      const own = preset === undefined ? /(?= \(default (map\[\]|\[\]|".*")\)$)/ : / \(default /;
      return `--${name}\t${help.split('\n')[0]!.split(own)[0]!.trim()}`;
    })
    .sort(compareText);
}

function* flagValues(flag: Flag): Sys<Found> {
  const known = FLAG_VALUES[flag.name];
  if (known) return only(known);
  if (flag.type === 'network' || flag.name === 'network')
    return only(yield* namesOf('network', ''));
  if (flag.name === 'image') return only(yield* namesOf('image', ''));
  if (flag.type === 'secret') return only(yield* namesOf('secret', ''));
  if (flag.type === 'config') return only(yield* namesOf('config', ''));
  return { candidates: [], besides: 'files' };
}

/** Returns the object names that the engine knows, or an empty list if the request fails. */
function* namesOf(kind: ArgumentKind, current: string, states?: readonly string[]): Sys<string[]> {
  try {
    return yield* ask(kind, current, states);
  } catch (error) {
    if (error instanceof CliError) return [];
    throw error;
  }
}

function* ask(kind: ArgumentKind, current: string, states?: readonly string[]): Sys<string[]> {
  const named = function* (path: string) {
    const items = yield* get<{ Spec: { Name: string } }[]>(path);
    return items.map((item) => item.Spec.Name);
  };
  switch (kind) {
    case 'container': {
      const list = yield* get<ContainerSummary[]>('/containers/json', { query: { all: 1 } });
      return list
        .filter(({ State }) => states?.includes(State) ?? true)
        .flatMap((item) => item.Names.map((name) => name.replace(/^\//, '')));
    }
    case 'image': {
      const list = yield* get<ImageSummary[]>('/images/json');
      const tags = list.flatMap((item) => item.RepoTags ?? []);
      return tags
        .filter((tag) => tag !== '<none>:<none>')
        .flatMap((tag) => (current.includes(':') ? [tag] : [tag, tag.replace(/:[^:/]*$/, '')]));
    }
    case 'network': {
      const list = yield* get<{ Name: string }[]>('/networks');
      return list.map((item) => item.Name);
    }
    case 'volume': {
      const list = yield* get<{ Volumes: { Name: string }[] | null }>('/volumes');
      return (list.Volumes ?? []).map((item) => item.Name);
    }
    case 'node': {
      const list = yield* get<Node[]>('/nodes');
      return [...list.flatMap((item) => item.Description.Hostname ?? []), 'self'];
    }
    case 'service':
      return yield* named('/services');
    case 'service-or-task': {
      const services = yield* get<Service[]>('/services');
      const tasks = current === '' ? [] : yield* get<Task[]>('/tasks');
      return [...services.map((item) => item.Spec.Name ?? ''), ...tasks.map((item) => item.ID)];
    }
    case 'secret':
      return yield* named('/secrets');
    case 'config':
      return yield* named('/configs');
    case 'stack': {
      const services = yield* get<Service[]>('/services');
      return services
        .map((item) => item.Spec.Labels?.['com.docker.stack.namespace'] ?? '')
        .filter((name) => name !== '');
    }
    case 'object':
      return [...(yield* ask('container', current)), ...(yield* ask('image', current))];
    case 'join-token':
      return ['manager', 'worker'];
    default:
      return [];
  }
}
