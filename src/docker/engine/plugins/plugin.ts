/**
 * Installed engine plugins (moby `plugin/store.go`, `api/types/plugin.go`). The simulated Hub has one plugin,
 * the volume driver used in tutorials; its behavior is in sshfs-mounts.ts.
 */
import {
  familiarString,
  isReferenceError,
  parseReference,
  withDefaultTag,
} from '../../../api/index.ts';
import { sha256Hex } from '../../content/index.ts';

export interface Plugin {
  readonly id: string;
  /** The plugin's name, such as "vieux/sshfs:latest". */
  readonly name: string;
  readonly reference: string;
  enabled: boolean;
  env: string[];
  /** Mount sources by mount name. */
  mounts: Record<string, string>;
}

export const PLUGIN_DIGEST =
  'sha256:1d3c3e42c12138da5ef7873b97f7f32cf99fb6edde75fa4f0bcf9ed277855811';
const ROOTFS = 'sha256:ce2b7a99c5db05cfe263bcd3640f2c1ce7c6f4619339633d44e65a8168ec3587';
const MOUNTS = [
  { name: 'state', source: '/var/lib/docker/plugins/', destination: '/mnt/state' },
  { name: 'sshkey', source: '', destination: '/root/.ssh' },
];
const SETTABLE_ENV = ['DEBUG'];

/** The privileges that the plugin requests at install time. */
export const PRIVILEGES: readonly { Name: string; Description: string; Value: string[] }[] = [
  { Name: 'network', Description: 'permissions to access a network', Value: ['host'] },
  ...MOUNTS.map(({ source }) => ({
    Name: 'mount',
    Description: 'host path to mount',
    Value: [source],
  })),
  { Name: 'device', Description: 'host device to access', Value: ['/dev/fuse'] },
  {
    Name: 'capabilities',
    Description: 'list of additional capabilities required',
    Value: ['CAP_SYS_ADMIN'],
  },
];

export function isOffered(remote: string): boolean {
  return /^(docker\.io\/)?vieux\/sshfs(:latest)?$/.test(remote);
}

export function newPlugin(id: string, name: string): Plugin {
  const mounts = Object.fromEntries(MOUNTS.map((mount) => [mount.name, mount.source]));
  const reference = 'docker.io/vieux/sshfs:latest';
  return { id, name, reference, enabled: false, env: ['DEBUG=0'], mounts };
}

/** Expands `vieux/sshfs` to `vieux/sshfs:latest`. */
export function pluginName(text: string): string {
  const reference = parseReference(text);
  return isReferenceError(reference) ? text : familiarString(withDefaultTag(reference));
}

/**
 * Applies a setting such as "DEBUG=1" or "state.source=/tmp". Returns an error message if the setting doesn't
 * exist.
 */
export function changeSetting(plugin: Plugin, text: string): string | undefined {
  const mark = text.indexOf('=');
  const [name, value] = mark < 0 ? [text, ''] : [text.slice(0, mark), text.slice(mark + 1)];
  const mount = name.replace(/\.source$/, '');
  if (SETTABLE_ENV.includes(name)) plugin.env = [`${name}=${value}`];
  else if (mount in plugin.mounts) plugin.mounts = { ...plugin.mounts, [mount]: value };
  else return `setting ${JSON.stringify(name)} not found in the plugin configuration`;
  return undefined;
}

const device = { Description: '', Name: '', Path: '/dev/fuse', Settable: null };
const mountView = (source: string, { name, destination }: (typeof MOUNTS)[number]) => ({
  Description: '',
  Destination: destination,
  Name: name,
  Options: ['rbind'],
  Settable: ['source'],
  Source: source,
  Type: 'bind',
});

const CONFIG = {
  Args: { Description: '', Name: '', Settable: null, Value: null },
  Description: 'sshFS plugin for Docker',
  DockerVersion: '18.05.0-ce-rc1',
  Documentation: 'https://docs.docker.com/engine/extend/plugins/',
  Entrypoint: ['/docker-volume-sshfs'],
  Env: [{ Description: '', Name: 'DEBUG', Settable: ['value'], Value: '0' }],
  Interface: { Socket: 'sshfs.sock', Types: ['docker.volumedriver/1.0'] },
  IpcHost: false,
  Linux: { AllowAllDevices: false, Capabilities: ['CAP_SYS_ADMIN'], Devices: [device] },
  Mounts: MOUNTS.map((mount) => mountView(mount.source, mount)),
  Network: { Type: 'host' },
  PidHost: false,
  PropagatedMount: '/mnt/volumes',
  User: {},
  WorkDir: '',
  rootfs: { diff_ids: [ROOTFS], type: 'layers' },
};

export function pluginView(plugin: Plugin): Record<string, unknown> {
  return {
    Config: CONFIG,
    Enabled: plugin.enabled,
    Id: plugin.id,
    Name: plugin.name,
    PluginReference: plugin.reference,
    Settings: {
      Args: [],
      Devices: [device],
      Env: plugin.env,
      Mounts: MOUNTS.map((mount) => mountView(plugin.mounts[mount.name] ?? '', mount)),
    },
  };
}

/** The mount point that the driver reports for a volume. */
export function pluginMountpoint(volume: string): string {
  return `/mnt/volumes/${sha256Hex(volume).slice(0, 32)}`;
}
