/**
 * The single list of what is not simulated, grouped by subject. Generated from tables and from the "not
 * simulated" error messages in the source.
 */
import { images, nginxDirectives, pythonModules, sqlNames } from './tables.ts';
import { refusalsOf, type NotSimulatedEntry } from './not-simulated.ts';

export interface Subject {
  readonly name: string;
  readonly items: readonly string[];
}

/**
 * Maps source files to the subject under which their "not simulated" errors are listed. The first match wins. A
 * subject of '' leaves out files that only pass on such errors from elsewhere.
 */
const SUBJECTS: readonly (readonly [file: RegExp, subject: string])[] = [
  [/^(api|linux\/kernel|docker\/hub|sim\/node|bin|testing)\//, ''],
  [/^guests\/servers\/(unsimulated-server|greeters|packages|wordpress|voting|coins)/, ''],
  [
    /^guests\/(builders|go|placeholder)\/|^guests\/interpreter\/ignored|^linux\/tools\/host-programs/,
    '',
  ],
  [/^(lib\/base\/allocation|guests\/interpreter\/heap)/, 'memory'],
  [/^docker\/cli\/(compose|commands\/compose)\//, 'docker compose'],
  [/^docker\/cli\/(bake|buildx|buildkit|commands\/buildx)\//, 'docker buildx'],
  [/^docker\/cli\//, 'docker'],
  [/^docker\/engine\/build\//, 'builds'],
  [/^cluster\/swarm\//, 'swarm'],
  [/^docker\/content\/rootfs\/debian-scripts/, 'system packages'],
  [/^(docker\/(engine|content)|lib\/go-compat)\//, 'engine'],
  [/^guests\/javascript\/(npm|yarn)/, 'npm'],
  [/^guests\/javascript\//, 'node'],
  [/^guests\/python\/(pip|requirements|uv|index-settings)/, 'pip'],
  [/^guests\/interpreter\/registries/, 'npm and pip'],
  [/^guests\/(python\/|servers\/python2)/, 'python'],
  [/^guests\/(php|ruby)\//, '$1'],
  [/^guests\/servers\/sql\//, 'postgres and mysql'],
  [/^guests\/servers\/postgres\/psql/, 'psql'],
  [/^guests\/servers\/(redis|lua)\//, 'redis'],
  [/^guests\/servers\/flow-proxy/, 'flow-proxy'],
  [/^guests\/servers\/package-/, 'system packages'],
  [/^guests\/servers\/([a-z]+)/, '$1'],
  [/^(linux\/shell|lib\/base)\//, 'shell'],
  [/^linux\/tools\/(?:net\/)?(git|openssl|ssh)\//, '$1'],
  [/^linux\/tools\//, 'tools'],
];

/** Program names for files that are not named after their program. */
const PROGRAMS: Readonly<Record<string, string>> = {
  about: 'dpkg',
  amusements: 'cowsay',
  'docker-packages': 'apt',
  'load-test': 'ab',
  'name-tools': 'nslookup',
  namespaces: 'lsns',
  services: 'systemctl',
  sessions: 'chroot',
  'net-tools': 'ifconfig',
};

const subjectOf = (file: string): string => {
  const found = SUBJECTS.find(([pattern]) => pattern.test(file));
  if (!found) throw new Error(`${file}: no subject for what is not simulated there`);
  return found[1].replace('$1', found[0].exec(file)![1] ?? '');
};

function itemOf({ file, text }: NotSimulatedEntry, subject: string): string {
  if (subject !== 'tools') return text;
  const [, folder = '', base = ''] =
    /^linux\/tools\/(?:(?:text|files|net|system)\/)?(?:([^/]+)\/)?([^/]+)\.ts$/.exec(file) ?? [];
  return `${PROGRAMS[base] ?? (folder || base)}: ${text}`;
}

/** Replaces image names with `OWNER/* (N images)` when one owner has many images. */
function grouped(names: readonly string[]): string[] {
  const ownerOf = (name: string) => name.slice(0, Math.max(0, name.lastIndexOf('/')));
  const counts = new Map<string, number>();
  for (const name of names) counts.set(ownerOf(name), (counts.get(ownerOf(name)) ?? 0) + 1);
  return names.map((name) => {
    const owner = ownerOf(name);
    const count = counts.get(owner)!;
    return owner === '' || count <= MANY ? name : `${owner}/* (${count} images)`;
  });
}
const MANY = 4;

export function limits(root: string): Subject[] {
  const subjects = new Map<string, Set<string>>();
  const add = (subject: string, items: readonly string[]) => {
    const known = subjects.get(subject) ?? new Set();
    subjects.set(subject, known);
    for (const item of items) known.add(item);
  };
  const { standIns, programs } = images();
  add('placeholder images', grouped(standIns));
  add('programs', programs);
  for (const refusal of refusalsOf(root)) {
    const subject = subjectOf(refusal.file);
    if (subject !== '') add(subject, [itemOf(refusal, subject)]);
  }
  add('nginx', nginxDirectives());
  add('python', pythonModules());
  add('postgres', sqlNames('postgres'));
  add('mysql', sqlNames('mysql'));
  return [...subjects].map(([name, items]) => ({ name, items: [...items] }));
}
