/**
 * Programs and `docker` commands that do the same job.
 * Untranslated: the strings are commands.
 */
import type { DockerLine } from '../../api/index.ts';
import { SHELLS } from '../../lib/base/index.ts';
import type { CommandFacts, DockerCall } from '../../model/commands/facts.ts';

export const baseName = (path: string): string => path.replace(/\/+$/, '').replace(/.*\//, '');

/** Programs that only look. The first one names its family. */
const VIEWERS = [
  'cat less more head tail tac nl grep egrep awk sed jq wc sort uniq cut tr',
  'ls find stat tree du',
  'ps pstree top pgrep',
  'netstat ss lsof',
  'nslookup dig host getent drill',
  'ip ifconfig',
  'env printenv',
  'curl wget',
  'id whoami',
  'uname',
  'df',
  'ping',
].map((family) => family.split(' '));

const FAMILIES = [...VIEWERS, SHELLS, ['apt-get', 'apt']];

export function familyOf(program: string): string {
  const name = baseName(program);
  return FAMILIES.find((family) => family.includes(name))?.[0] ?? name;
}

export const onlyLooks = ([program = '', ...args]: readonly string[]): boolean =>
  program === 'sed'
    ? !args.some((arg) => /^-(\w*i|-in-place)/.test(arg))
    : VIEWERS.some((family) => family.includes(baseName(program))) ||
      (program === 'hostname' && args.every((arg) => arg.startsWith('-')));

/** One name for a command that the client lists under several. */
export const mainName = (command: string): string =>
  command.replace(/^(buildx|builder) build$/, 'image build');

export const verbOf = (command: string): string =>
  command.endsWith(' inspect')
    ? 'inspect'
    : mainName(command).replace(/^compose (?=logs|exec)/, 'container ');

/** Whether every manager gives the same answer to this command. */
export const isSwarmWide = ({ command, isRemote }: DockerLine): boolean =>
  !isRemote && /^(service|node|stack|secret|config) /.test(command);

/** The value of `--volume` that has the effect of a `--mount`. */
function asVolume(mount: string): string {
  const field = (names: string) => new RegExp(`(?:^|,)(?:${names})=([^,]*)`).exec(mount)?.[1];
  const mode = /(^|,)(ro|readonly)(=true|=1)?(,|$)/.test(mount) ? ':ro' : '';
  return `${field('src|source')}:${field('dst|destination|target')}${mode}`;
}

/** The short form of a `--publish`, if it has one. */
function asShortPort(publish: string): string {
  const fields = publish.split(',').filter((field) => !/^(protocol=tcp|mode=ingress)$/.test(field));
  const [, published, target] =
    /^published=(\d+),target=(\d+)$/.exec(fields.toSorted().join()) ?? [];
  return published ? `${published}:${target}` : publish.replace(/\/tcp$/, '');
}

/** The same call with one name for each setting: `--mount` becomes `--volume`, and `--replicas` a `scale`. */
export function inCommonForm<Call extends DockerLine>(call: Call): Call {
  const { command, args } = call;
  const replicas = call.flags.find(([name]) => name === 'replicas');
  if (command === 'service update' && replicas) {
    const flags = call.flags.filter((flag) => flag !== replicas);
    return { ...call, command: 'service scale', flags, args: [`${args[0]}=${replicas[1]}`] };
  }
  const flags = call.flags.map(([name, value]) => {
    if (name === 'mount' && command.startsWith('container ')) return ['volume', asVolume(value)];
    if (/^publish(-add)?$/.test(name)) return [name, asShortPort(value)];
    return [name === 'net' ? 'network' : name, value];
  });
  return { ...call, flags };
}

/** Starting a container that had stopped completes a restart. */
export const asRestart = (call: DockerCall, { writes }: CommandFacts): DockerCall[] =>
  call.command === 'container start' && writes.length > 0
    ? [{ ...call, command: 'container restart' }]
    : [];

const DEFAULT_PORTS: ReadonlyMap<string, number> = new Map([
  ['curl', 80],
  ['wget', 80],
  ['redis-cli', 6379],
]);

/** The ports that a client's arguments name, or else its default port. A real shell reports no connections. */
export function portsIn(argv: readonly string[]): number[] {
  const at = argv[0] === 'docker' ? argv.findIndex((word) => DEFAULT_PORTS.has(word)) : 0;
  const standard = DEFAULT_PORTS.get(argv[at] ?? '');
  if (standard === undefined) return [];
  const named = argv.slice(at).flatMap((word) => /:(\d+)(?:\/|$)/.exec(word)?.[1] ?? []);
  return named.length > 0 ? named.map(Number) : [standard];
}
