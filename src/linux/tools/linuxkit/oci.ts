/**
 * The `config.json` for runc (linuxkit's ConfigToOCI). Settings in the YAML file override those in the
 * image's `org.mobyproject.config` label, which override the image's own configuration.
 */
import { CAPABILITIES } from '../../kernel/index.ts';
import { BuildError, type Container, type Settings } from './config.ts';
import type { ImageConfig } from './images.ts';

const LABEL = 'org.mobyproject.config';
const ALL_CAPABILITIES = CAPABILITIES.map((name) => `CAP_${name}`).sort();

interface Mount {
  readonly destination: string;
  readonly type: string;
  readonly source: string;
  readonly options?: readonly string[];
}

function labelOf({ Labels }: ImageConfig): Settings {
  try {
    const label = JSON.parse(Labels?.[LABEL] ?? '{}') as Record<string, unknown>;
    const isWords = (value: unknown) =>
      Array.isArray(value) && value.every((word) => typeof word === 'string');
    const lists = ['command', 'env', 'capabilities', 'binds', 'tmpfs'].map(
      (key) => label[key] ?? [],
    );
    if (lists.every(isWords)) return label;
  } catch {
    // Invalid JSON is reported by the error below.
  }
  throw new BuildError(`invalid label ${LABEL}`);
}

export function ociConfig(container: Container, image: ImageConfig) {
  const label = labelOf(image);
  const settings = { ...label, ...container };
  const added = (key: 'binds' | 'capabilities') =>
    container[key] ?? [...new Set([...(label[key] ?? []), ...(container[`${key}.add`] ?? [])])];
  const env = settings.env ?? image.Env ?? [];
  return {
    ociVersion: '1.2.1',
    process: {
      user: { uid: 0, gid: 0 },
      args: settings.command ?? [...(image.Entrypoint ?? []), ...(image.Cmd ?? [])],
      ...(env.length > 0 ? { env } : {}),
      cwd: settings.cwd || image.WorkingDir || '/',
      capabilities: capabilitiesOf(added('capabilities')),
      noNewPrivileges: settings.noNewPrivileges || undefined,
      oomScoreAdj: settings.oomScoreAdj,
    },
    root: { path: 'rootfs', readonly: settings.readonly || undefined },
    hostname: settings.hostname || undefined,
    mounts: mountsOf(settings, added('binds')),
    linux: { resources: {}, namespaces: namespacesOf(settings) },
  };
}

/** Unlike Docker, linuxkit grants only the capabilities requested. */
function capabilitiesOf(asked: readonly string[]) {
  const word = asked.length === 1 ? asked[0]!.toLowerCase() : '';
  const effective = word === 'all' ? ALL_CAPABILITIES : word === 'none' ? [] : asked;
  const unknown = effective.find((name) => !ALL_CAPABILITIES.includes(name));
  if (unknown !== undefined) throw new BuildError(`unknown capability: ${unknown}`);
  const bounding = [...new Set(effective)].sort();
  return bounding.length === 0
    ? {}
    : { bounding, effective, inheritable: bounding, permitted: bounding };
}

/**
 * Lists a container's namespaces. By default, it gets its own PID and mount namespaces, and shares the rest
 * with the host.
 */
function namespacesOf({ net = 'host', ipc = 'host', uts = 'host', pid = 'new' }: Settings) {
  const asked = Object.entries({
    network: net === 'none' ? 'new' : net,
    ipc,
    uts,
    pid,
    mount: 'new',
  });
  return asked
    .filter(([, path]) => path !== 'host' && path !== 'root')
    .map(([type, path]) => (path === 'new' ? { type } : { type, path }));
}

function mountsOf({ readonly, tmpfs = [] }: Settings, binds: readonly string[]): Mount[] {
  const ro = readonly ? ',ro' : '';
  const own = (destination: string, type: string, options: string | undefined): Mount => ({
    destination,
    type,
    source: type,
    ...(options === undefined ? {} : { options: options.split(',') }),
  });
  const mounts = [
    own('/proc', 'proc', 'nosuid,nodev,noexec,relatime'),
    own('/dev', 'tmpfs', `nosuid,strictatime,mode=755,size=65536k${ro}`),
    own('/dev/pts', 'devpts', 'nosuid,noexec,newinstance,ptmxmode=0666,mode=0620'),
    own('/sys', 'sysfs', `nosuid,noexec,nodev${ro}`),
    own('/sys/fs/cgroup', 'cgroup', 'nosuid,noexec,nodev,relatime,ro'),
    ...tmpfs.map((text) => {
      const [destination = '', options, more] = text.split(':');
      if (more !== undefined) throw new BuildError(`cannot parse tmpfs, too many ':': ${text}`);
      return own(destination, 'tmpfs', options);
    }),
    ...binds.map(bindOf),
  ];
  const last = new Map(mounts.map((mount) => [mount.destination, mount]));
  return [...last.keys()].sort().map((destination) => last.get(destination)!);
}

function bindOf(text: string): Mount {
  const [source = '', destination, given, more] = text.split(':');
  if (destination === undefined) throw new BuildError(`cannot parse bind, missing ':': ${text}`);
  if (more !== undefined) throw new BuildError(`cannot parse bind, too many ':': ${text}`);
  const options = given === undefined ? ['rw', 'rbind', 'rshared'] : [...given.split(','), 'rbind'];
  return { destination, type: 'bind', source, options };
}
