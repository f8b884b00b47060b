/**
 * Other correct ways to run a solution's command: spellings from the `docker` client's own definitions, and a
 * table of longer routes.
 * Untranslated: the strings are commands, and messages for lab authors.
 */
import { RELEASES } from '../../api/versions/index.ts';
import { commandsOf, type Command as Definition, type Group } from '../../docker/cli/index.ts';
import { commandsOfScript } from '../../linux/shell/syntax/script-commands.ts';
import { callsIn, callText, flagText, rewritten, type Call } from '../commands/command-calls.ts';
import type { Effect } from '../effects/rehearsal.ts';
import type { SolutionLine } from '../lab/lab.ts';

type Command = Extract<SolutionLine, { kind: 'command' }>;

export interface Setting {
  readonly effect: Effect;
  /** The managers that follow one leader throughout the step. */
  readonly managers: readonly string[];
}

/** Returns what to play instead of the line, or nothing if this way doesn't apply to it. */
export type Way = (line: Command, setting: Setting) => SolutionLine[];

const withText = (line: Command, text: string): Command => ({
  ...line,
  command: { ...line.command, text },
});

function definitionOf({ name, head }: Call): Definition | undefined {
  let item: Definition | Group | undefined = commandsOf(RELEASES.at(-1)!);
  for (const word of name.split(' '))
    item = item?.kind === 'group' ? item.commands.find((each) => each.name === word) : undefined;
  return item?.kind === 'command' && head.startsWith('docker ') ? item : undefined;
}

/** A way that respells the line's first `docker` command. */
const spelling =
  (respell: (call: Call, definition: Definition) => string): Way =>
  (line) => {
    const call = callsIn(line.command.text).find(definitionOf);
    return call ? [withText(line, respell(call, definitionOf(call)!))] : [];
  };

const aliasAndLongFlags = spelling((call, { ways = [] }) => {
  const others = ways.includes(call.head) ? ways.filter((way) => way !== call.head) : [];
  const flags = call.flags.toSorted(([a], [b]) => b.localeCompare(a));
  return rewritten(call, { head: others[0] ?? call.head, flags });
});

const shortFlagsAndVariable = spelling((call, definition) => {
  const shortOf = (name: string) => definition.flags.find((flag) => flag.name === name)?.short;
  const switches = call.flags.filter(([name, value]) => value === 'true' && shortOf(name));
  const flags = call.flags
    .filter((flag) => !switches.includes(flag))
    .map((flag) =>
      shortOf(flag[0]) ? `-${shortOf(flag[0])}${call.quote(flag[1])}` : flagText(call, flag),
    );
  if (switches.length > 0) flags.unshift(`-${switches.map(([name]) => shortOf(name)).join('')}`);
  const [program, ...words] = [...call.head.split(' '), ...flags, ...call.args.map(call.quote)];
  return `D=${program}; ${call.replacedBy(['$D', ...words].join(' '))}`;
});

/** A setting that changes nothing: a label on each new container and service. */
export function withLabel(line: SolutionLine): SolutionLine {
  if (line.kind !== 'command' || line.typed === 'program') return line;
  const call = callsIn(line.command.text).find(({ name }) =>
    /^(container run|service create)$/.test(name),
  );
  return call
    ? withText(line, rewritten(call, { flags: [...call.flags, ['label', 'mine=yes']] }))
    : line;
}

const valueOf = ({ flags }: Call, flag: string) => flags.find(([name]) => name === flag)?.[1];
const without = ({ flags }: Call, flag: string) => flags.filter(([name]) => name !== flag);

function asMount(flag: Call['flags'][number]): Call['flags'][number] {
  const [source = '', target, mode] = flag[1].split(':');
  if (flag[0] !== 'volume' || !target || mode || !/^[\w/][\w/.-]*$/.test(source)) return flag;
  return [
    'mount',
    `type=${source.startsWith('/') ? 'bind' : 'volume'},src=${source},dst=${target}`,
  ];
}

/** The commands that replace a call, by its name. `succeeds` is false if the lab shows its error. */
const ROUTES: Readonly<Record<string, (call: Call, succeeds: boolean) => string[] | false>> = {
  'container run'(call, succeeds) {
    const name = valueOf(call, 'name');
    if (!succeeds || !name || !valueOf(call, 'detach'))
      return [callText({ ...call, flags: call.flags.map(asMount) })];
    const flags = without(call, 'detach').map(asMount);
    return [callText({ ...call, head: 'docker create', flags }), `docker start ${name}`];
  },
  'container rm': (call, succeeds) =>
    succeeds &&
    !call.args.join().includes('$') &&
    ['docker stop -t 1', 'docker rm'].map((head) =>
      callText({ ...call, head, flags: head === 'docker rm' ? without(call, 'force') : [] }),
    ),
  'container restart': (call) => ['stop', 'start'].map((verb) => `docker ${verb} ${call.args[0]}`),
  'container logs': (call) => [
    callText({ ...call, flags: [...call.flags, ['timestamps', 'true']] }),
  ],
  'container diff': ({ args }) => [`docker diff $(docker inspect -f '{{.Id}}' ${args[0]})`],
  'service scale'(call) {
    const [name = '', count = ''] = call.args[0]!.split('=');
    const flags = [...call.flags, ['replicas', count] as const];
    const head = 'docker service update';
    return call.args.length === 1 && [callText({ ...call, head, flags, args: [name] })];
  },
  'service inspect': (call) => call.flags.length === 0 && [`docker inspect ${call.args[0]}`],
  'volume inspect': (call) => [callText({ ...call, head: 'docker inspect' })],
  'node demote': ({ args }) => args.map((node) => `docker node update --role worker ${node}`),
  'node promote': ({ args }) => args.map((node) => `docker node update --role manager ${node}`),
  cat: (call) => call.args.length === 1 && [callText({ ...call, head: 'tail -n +1' })],
  sed: ({ args: [flag, script, file, more], quote }) =>
    flag === '-i' &&
    !more && [`sed ${quote(script!)} ${file} > /tmp/edited`, `cat /tmp/edited > ${file}`],
  curl(call, succeeds) {
    const args = call.args.map((arg) => arg.replace(/^localhost/, 'http://127.0.0.1'));
    const isPlain = succeeds && args.length === 1;
    return [isPlain ? `wget -qO- ${call.quote(args[0]!)}` : callText({ ...call, args })];
  },
};

const longerRoute: Way = (line, { effect: { actions = [] } }) => {
  const call = callsIn(line.command.text).find(({ name }) => Object.hasOwn(ROUTES, name));
  const route = call && ROUTES[call.name]!(call, !actions.some(({ failure }) => failure));
  if (!route) return [];
  const texts = call.replacedBy('') === '' ? route : [call.replacedBy(route.join(' && '))];
  return texts.map((text) => withText(line, text));
};

const pictureOrOtherManager: Way = (line, { effect: { actions = [] }, managers }) => {
  const { node, text } = line.command;
  const [first, ...others] = commandsOfScript(text);
  const words = first?.words ?? [];
  const isPlainChaos = words[0] === 'chaos' && !words.includes(undefined) && others.length === 0;
  if (isPlainChaos && actions.every(({ isChange }) => isChange))
    return [{ kind: 'chaos', line: text.slice('chaos '.length) }];
  const other = managers.includes(node) && managers.find((each) => each !== node);
  const isAnywhere = callsIn(text).every(({ name }) => /^(service|node) /.test(name));
  return other && isAnywhere && actions.every(({ failure }) => !failure)
    ? [{ ...line, command: { ...line.command, node: other } }]
    : [];
};

export const WAYS: Readonly<Record<string, Way>> = {
  'aliases and long flags': aliasAndLongFlags,
  'short flags and a variable': shortFlagsAndVariable,
  'longer routes and other tools': longerRoute,
  'the picture or another manager': pictureOrOtherManager,
};
