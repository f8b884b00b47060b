/** The commands that recreate a container, for fixes. */
import { singleQuote } from '../../lib/base/index.ts';
import type { InheritedConfig, MountPoint } from '../../api/index.ts';
import { baseOf } from '../../lib/go-compat/index.ts';
import type { NodeCommand } from './chain.ts';
import type { Inquiry, Inspected } from './inquiry.ts';
import { joinHostPort } from './net/values.ts';

/** A real node reports a join token as it was typed, and quotes would stop its expansion. */
const isUnexpandedToken = (text: string, previous: string | undefined) =>
  (previous === '--token' ? /^[$`]/ : /^--token=[$`]/).test(text);

/** Joins words into a command line, with quotes where a shell needs them. */
export function commandLine(words: readonly string[]): string {
  const isJoin = words.slice(0, 3).join(' ') === 'docker swarm join';
  const needsNoQuotes = (text: string, i: number) =>
    /^[\w@%+=:,./-]+$/.test(text) || (isJoin && isUnexpandedToken(text, words[i - 1]));
  return words.map((text, i) => (needsNoQuotes(text, i) ? text : singleQuote(text))).join(' ');
}

export const inFolder = (folder: string, command: string): string =>
  folder === '/root' ? command : `${commandLine(['cd', folder])} && ${command}`;

/** The Compose project that a container belongs to. `command` is the start of a command line for it. */
export function projectOf({ Config }: Pick<Inspected, 'Config'>) {
  const label = (name: string) => Config.Labels?.[`com.docker.compose.${name}`];
  const [name, service, folder] = ['project', 'service', 'project.working_dir'].map(label);
  if (!name || !service || !folder) return undefined;
  const files = label('project.config_files')?.split(',') ?? [];
  const envFiles = label('project.environment_file')?.split(',').filter(Boolean) ?? [];
  const names = files.map((file) => file.replace(`${folder}/`, ''));
  const isDefault = names.every((file) => /^(docker-)?compose(\.override)?\.ya?ml$/.test(file));
  const flags = [
    ...(name === baseOf(folder) ? [] : ['-p', name]),
    ...(isDefault ? [] : names.flatMap((file) => ['-f', file])),
    ...envFiles.flatMap((file) => ['--env-file', file]),
  ];
  const command = inFolder(folder, commandLine(['docker', 'compose', ...flags]));
  return { name, service, folder, files, envFiles, command };
}

/** A flag of `docker run` with its value, such as `['-p', '80:80']`. */
export type RunFlag = readonly [flag: string, value?: string];

export interface RunChange {
  readonly add?: readonly RunFlag[];
  /** Selects flags to leave out. Short names are used where they exist: -e, -m, -p, -u, -v and -w. */
  readonly drop?: (flag: string, value: string) => boolean;
  readonly image?: string;
  readonly command?: readonly string[];
}

/**
 * The commands that replace a container. For a Compose service, `change` doesn't apply: edit its file. A task's
 * container can't be recreated by hand, so its service is updated.
 */
export async function recreate(
  q: Inquiry,
  container: Inspected,
  change: RunChange = {},
): Promise<NodeCommand[]> {
  const { node, name, Config } = container;
  const service = Config.Labels?.['com.docker.swarm.service.name'];
  if (service) return serviceUpdate(q.model.leader ?? node, service, change);
  const project = projectOf(container);
  if (project) return [{ node, command: `${project.command} up -d` }];
  const run = { node, command: await runLine(q, container, change) };
  return container.isRemoved ? [run] : [{ node, command: `docker rm -f ${name}` }, run];
}

/** The flags of `docker service update` that correspond to those of `docker run`. */
const UPDATE_FLAGS = new Map([
  ['-e', '--env-add'],
  ['-m', '--limit-memory'],
  ['--pids-limit', '--limit-pids'],
  ['-it', '--tty'],
  ['--add-host', '--host-add'],
  ...['-u', '-w', '--init', '--cap-add', '--health-cmd', '--health-start-period'].map(
    (flag) => [flag, flag] as const,
  ),
]);

function serviceUpdate(
  node: string,
  service: string,
  { add = [], image, command }: RunChange,
): NodeCommand[] {
  if (add.some(([flag]) => !UPDATE_FLAGS.has(flag))) return [];
  const flags = [
    ...add.flatMap(([flag, value]) => [UPDATE_FLAGS.get(flag) ?? flag].concat(value ?? [])),
    ...(image ? ['--image', image] : []),
    ...(command ? ['--args', commandLine(command)] : []),
  ];
  return flags.length > 0
    ? [{ node, command: commandLine(['docker', 'service', 'update', '-d', ...flags, service]) }]
    : [];
}

/** The command that repeats a container's run in the foreground, and leaves no container behind. */
export const rerunLine = (q: Inquiry, container: Inspected): Promise<string> =>
  runLine(q, container, { drop: (flag) => flag === '--name' }, '--rm');

const isSame = (a: unknown, b: unknown) => JSON.stringify(a ?? []) === JSON.stringify(b ?? []);

async function runLine(
  q: Inquiry,
  container: Inspected,
  change: RunChange,
  mode = '-d',
): Promise<string> {
  const { Config } = container;
  const image = (await q.image(container.node, container.Image))?.Config ?? {};
  const own = isSame(Config.Entrypoint, image.Entrypoint) ? undefined : (Config.Entrypoint ?? []);
  const args = own || !isSame(Config.Cmd, image.Cmd) ? (Config.Cmd ?? []) : [];
  const flags = [...flagsOf(container, image), ...each('--entrypoint', own && [own[0] ?? ''])]
    .filter(([flag, value = '']) => !change.drop?.(flag, value))
    .concat(change.add ?? []);
  return commandLine([
    'docker',
    'run',
    mode,
    ...flags.flat().filter((text) => text !== undefined),
    change.image ?? Config.Image,
    ...(change.command ?? [...(own?.slice(1) ?? []), ...args]),
  ]);
}

const each = (flag: string, values: readonly string[] | null | undefined): RunFlag[] =>
  (values ?? []).map((value) => [flag, value]);

const pairs = (table: Readonly<Record<string, string>> | null | undefined, mark = '=') =>
  Object.entries(table ?? {}).map(([key, value]) => (value ? key + mark + value : key));

export const isAnonymous = ({ Name = '' }: Pick<MountPoint, 'Name'>) => /^[0-9a-f]{64}$/.test(Name);

function flagsOf(container: Inspected, image: InheritedConfig): RunFlag[] {
  const { Config: config, HostConfig: host, Id, name } = container;
  const health = isSame(config.Healthcheck, image.Healthcheck) ? undefined : config.Healthcheck;
  const seconds = (ns: number | undefined) => ns && `${ns / 1e9}s`;
  const { Name: policy, MaximumRetryCount: retries } = host.RestartPolicy;
  const sharesNetwork = /^(host$|container:)/.test(host.NetworkMode);
  const single = {
    '--name': name,
    '-i': config.OpenStdin,
    '-t': config.Tty,
    '--init': host.Init,
    '--read-only': host.ReadonlyRootfs,
    '--privileged': host.Privileged,
    '-P': host.PublishAllPorts,
    '--network': !['default', 'bridge'].includes(host.NetworkMode) && host.NetworkMode,
    '--hostname': !sharesNetwork && !Id.startsWith(config.Hostname) && config.Hostname,
    '--restart': policy !== 'no' && (retries ? `${policy}:${retries}` : policy),
    '-u': config.User !== image.User && config.User,
    '-w': config.WorkingDir !== image.WorkingDir && config.WorkingDir,
    '-m': host.Memory && `${Math.ceil(host.Memory / 2 ** 20)}m`,
    '--cpus': host.NanoCpus / 1e9,
    '--cpu-shares': host.CpuShares,
    '--cpu-quota': host.CpuQuota,
    '--cpu-period': host.CpuPeriod,
    '--cpuset-cpus': host.CpusetCpus,
    '--pids-limit': host.PidsLimit,
    '--pid': host.PidMode,
    '--stop-signal': config.StopSignal !== image.StopSignal && config.StopSignal,
    '--stop-timeout': config.StopTimeout,
    '--no-healthcheck': health?.Test?.[0] === 'NONE',
    '--health-cmd': health?.Test?.slice(1).join(' '),
    '--health-interval': seconds(health?.Interval),
    '--health-timeout': seconds(health?.Timeout),
    '--health-start-period': seconds(health?.StartPeriod),
    '--health-retries': health?.Retries,
  };
  const aliases = container.NetworkSettings.Networks[host.NetworkMode]?.Aliases;
  return [
    ...Object.entries(single)
      .filter(([, value]) => value)
      .map(([flag, value]): RunFlag => (value === true ? [flag] : [flag, String(value)])),
    ...each(
      '--network-alias',
      aliases?.filter((alias) => alias !== Id.slice(0, 12)),
    ),
    ...each('-p', portsOf(container)),
    ...each(
      '-e',
      config.Env?.filter((entry) => !image.Env?.includes(entry)),
    ),
    ...mountsOf(container, image),
    ...each('--tmpfs', pairs(host.Tmpfs, ':')),
    ...each(
      '--label',
      pairs(config.Labels).filter((pair) => !pairs(image.Labels).includes(pair)),
    ),
    ...each(
      '--link',
      host.Links?.map((link) => link.split(':').map(baseOf).join(':')),
    ),
    ...each('--add-host', host.ExtraHosts),
    ...each('--dns', host.Dns),
    ...each('--cap-add', host.CapAdd),
    ...each('--cap-drop', host.CapDrop),
    ...each('--group-add', host.GroupAdd),
    ...each('--security-opt', host.SecurityOpt),
    ...each('--sysctl', pairs(host.Sysctls)),
  ];
}

function portsOf({ HostConfig: host }: Inspected): string[] {
  return Object.entries(host.PortBindings ?? {}).flatMap(([port, bindings]) =>
    (bindings ?? []).map(({ HostIp, HostPort }) =>
      `${joinHostPort(HostIp, HostPort)}:${port}`.replace(/^:+|\/tcp$/g, ''),
    ),
  );
}

function mountsOf({ Mounts, HostConfig: host }: Inspected, image: InheritedConfig): RunFlag[] {
  return Mounts.flatMap((mount): RunFlag[] => {
    const { Type, Name, Source, Destination, RW } = mount;
    if (Type === 'tmpfs')
      return host.Tmpfs?.[Destination] === undefined ? [['--tmpfs', Destination]] : [];
    if (isAnonymous(mount)) return image.Volumes?.[Destination] ? [] : [['-v', Destination]];
    return [['-v', `${Name || Source}:${Destination}${RW ? '' : ':ro'}`]];
  });
}
