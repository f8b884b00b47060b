/** Settings: what the server runs with, and what a session changes for itself. */
import { wordTable } from '../../../lib/base/index.ts';
import { said } from '../sql/errors.ts';
import { offsetOf } from '../sql/time-zones.ts';
import { valueFault } from './setting-types.ts';
import { SETTINGS_TEXT } from './settings-text.ts';

const KNOWN = new Map(
  SETTINGS_TEXT.trim()
    .split('\n')
    .map((line): [string, readonly [name: string, value: string]] => {
      const at = line.indexOf('=');
      const name = line.slice(0, at);
      return [name.toLowerCase(), [name, line.slice(at + 1)]];
    }),
);
/** They hold for the whole server. */
const FIXED =
  /^(max_connections|port|shared_buffers|listen_addresses|wal_level|data_directory|config_file|hba_file|server_\w+|max_wal_senders|lc_collate|lc_ctype|block_size|unix_socket\w*|max_worker_processes|huge_pages)$/;

export type Settings = Readonly<Record<string, string>>;

/** `transaction isolation level` is asked for in words. */
const LONG: Readonly<Record<string, string>> = wordTable({
  'transaction isolation level': 'transaction_isolation',
  'time zone': 'timezone',
  'session authorization': 'session_authorization',
});
export const settingName = (what: string) => {
  const name = what.trim().toLowerCase().replace(/\s+/g, ' ');
  return LONG[name] ?? name;
};

export function versionIn(version: string): string {
  const [, number = '', system] = /^PostgreSQL (\S+)(?: (\(Debian [^)]*\)))?/.exec(version) ?? [];
  return system === undefined ? number : `${number} ${system}`;
}

/** The name as it is shown, and its value; undefined for one that there is not. */
export function settingOf(
  what: string,
  own: Settings,
  version: string,
): readonly [name: string, value: string] | undefined {
  const name = settingName(what);
  if (name === 'server_version') return [name, versionIn(version)];
  if (name === 'server_version_num') {
    const [major = '0', minor = '0'] = versionIn(version).split(/[ .]/);
    return [name, String(Number(major) * 10_000 + Number(minor))];
  }
  const [shown = name, value] = KNOWN.get(name) ?? [];
  const given = Object.hasOwn(own, name) ? own[name] : undefined;
  const found = given ?? value;
  return found === undefined ? undefined : [shown, found];
}

export function checkSetting(name: string, value: string | null, version: string): void {
  if (!KNOWN.has(name) && !name.includes('.') && !/^(role|xmloption|seed|names)$/.test(name))
    throw said('42704', `unrecognized configuration parameter "${name}"`);
  if (FIXED.test(name))
    throw said('55P02', `parameter "${name}" cannot be changed without restarting the server`);
  const fault =
    value === null ? undefined : valueFault(name, value, parseFloat(versionIn(version)));
  if (fault) throw said('22023', fault.text, fault.hint === undefined ? {} : { hint: fault.hint });
  if (name === 'timezone' && value !== null && !/^(local|default)$/i.test(value)) {
    try {
      offsetOf(value, 0);
    } catch {
      throw said('22023', `invalid value for parameter "TimeZone": "${value}"`);
    }
  }
}

export const allSettings = (own: Settings, version: string) =>
  [...KNOWN.keys()].map((name) => settingOf(name, own, version)!);
