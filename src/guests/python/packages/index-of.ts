/**
 * The simulated index: a version of every package that there is. Those that we have run; another version of
 * one is made of ours. All others are installed by name: to import one says that it is not simulated.
 *
 * Knowingly different: what a package needs is not installed with it, unless we have it. Of a package that
 * only a project's own files name, it is taken for granted that it exists.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { native } from './entry.ts';
import { PYTHON_SIZES } from '../../sizes/python.ts';
import { programsByName } from './ahead.ts';
import { canonical, PACKAGES, type Package } from './catalog.ts';
import NEWEST from './newest.json' with { type: 'json' };

/** The first words of a module that is there by name only. */
export const BY_NAME = '# not simulated\n';

let newest: Map<string, string> | undefined;

export function newestOf(name: string): string | undefined {
  newest ??= new Map(Object.entries(NEWEST));
  const key = canonical(name);
  return PACKAGES.get(key)?.version ?? newest.get(key);
}

/** What a package is imported as, where it is not its name. */
const MODULES: Readonly<Record<string, string>> = wordTable({
  beautifulsoup4: 'bs4',
  'mysql-connector-python': 'mysql',
  'opencv-python': 'cv2',
  'opencv-python-headless': 'cv2',
  pillow: 'PIL',
  'psycopg2-binary': 'psycopg2',
  pyjwt: 'jwt',
  pymysql: 'pymysql',
  'python-dateutil': 'dateutil',
  'python-dotenv': 'dotenv',
  'python-multipart': 'multipart',
  pyyaml: 'yaml',
  'scikit-learn': 'sklearn',
  djangorestframework: 'rest_framework',
  mysqlclient: 'MySQLdb',
});

/** Programs that are simulated without their package. */
const OURS = /^(uv|poetry|pipenv|virtualenv)$/;

/** `2.0.1` for `==2.0.1`; for a range our version or the newest one, if it lies in it. */
export function versionFor(name: string, range: string): string {
  const exact = /^={2,3}([\w.!+-]+)(?:,|$)/.exec(range)?.[1]?.replace(/\.\*$/, '.0');
  if (exact !== undefined) return exact;
  const usual = newestOf(name);
  if (usual !== undefined && isIn(usual, range)) return usual;
  const [, sign = '', limit = ''] = /(<=|>=|~=|<|>)([\w.]+)/.exec(range) ?? [];
  if (sign !== '<') return limit === '' ? (usual ?? '1.0.0') : limit;
  // The last series below the limit.
  const parts = limit.split('.').map((part) => Number.parseInt(part, 10));
  const at = parts.findLastIndex((part) => part > 0);
  return parts.map((part, i) => (i === at ? part - 1 : i > at ? 0 : part)).join('.');
}

/** Whether a version lies in a range such as `>=1.0,<2` (PEP 440). */
export function isIn(version: string, range: string): boolean {
  return range.split(',').every((part) => {
    const [, sign = '', limit = ''] = /^([<>=!~]+)(.*)$/.exec(part) ?? [];
    if (sign === '') return true;
    const order = compareVersions(version, limit);
    const isSeries = `${version}.`.startsWith(`${limit.replace(/\.\*$/, '')}.`);
    if (sign === '==' || sign === '===') return limit.endsWith('.*') ? isSeries : order === 0;
    if (sign === '!=') return order !== 0;
    if (sign === '~=')
      return order >= 0 && `${version}.`.startsWith(`${limit.replace(/\.[^.]*$/, '')}.`);
    if (sign === '>=') return order >= 0;
    if (sign === '<=') return order <= 0;
    return sign === '<' ? order < 0 : order > 0;
  });
}

export function compareVersions(one: string, other: string): number {
  const [a, b] = [one, other].map((text) => text.split(/\D+/).filter(Boolean).map(Number));
  for (let i = 0; i < Math.max(a!.length, b!.length); i++)
    if ((a![i] ?? 0) !== (b![i] ?? 0)) return (a![i] ?? 0) - (b![i] ?? 0);
  return 0;
}

/** Popular packages whose wheels contain compiled code. */
const COMPILED: ReadonlySet<string> = new Set(
  `aiohttp asyncpg cffi contourpy fonttools frozenlist gevent grpcio h5py httptools kiwisolver lxml
matplotlib msgpack multidict numpy orjson pandas pillow psycopg-binary pyarrow pydantic-core pyyaml
pyzmq regex scikit-learn scipy tensorflow torch ujson uvloop watchfiles yarl`.split(/\s/),
);

export function packageAt(name: string, version: string): Package {
  const key = canonical(name);
  const own = PACKAGES.get(key);
  if (own)
    return own.version === version
      ? own
      : {
          ...own,
          version,
          actualVersion: own.version,
          wheel: own.wheel.replace(`-${own.version}-`, `-${version}-`),
        };
  const module = MODULES[key] ?? key.replaceAll('-', '_');
  const programs = programsByName(key);
  return {
    name,
    version,
    wheel: `${name.replaceAll('-', '_')}-${version}-${COMPILED.has(key) ? native : 'py3-none-any'}.whl`,
    bytes: PYTHON_SIZES.get(key)?.download ?? 30_000 + 9_000 * name.length,
    requires: [],
    summary: '',
    files: { [`${module}/__init__.py`]: BY_NAME },
    scripts: Object.fromEntries(
      programs.map((program) => [program, OURS.test(program) ? '' : `${module}:main`]),
    ),
  };
}

export const isByName = ({ files }: Package): boolean =>
  Object.values(files).some((text) => text === BY_NAME);
