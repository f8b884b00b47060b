/**
 * apt-get, apt and apt-cache on a node, for Docker's packages: this is how an engine is upgraded. Models apt
 * 2.6's output for those packages. Difference: an engine cannot be downgraded. All other packages are handled by
 * the apt that container images use.
 *
 * Docker 29 is hidden in a cluster that started with an older engine, until a command names one of its versions.
 * An unpinned upgrade in a user's lab or test therefore keeps its result.
 */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { CURRENT_PACKAGED_VERSIONS, PACKAGED_VERSIONS } from '../../../api/versions/index.ts';
import { statusOf } from '../../shell/index.ts';
import { ToolExit, type Context, type Tool } from '../tool.ts';

const SITE = 'https://download.docker.com/linux/debian bookworm';
const STATUS = '/var/lib/dpkg/status';
const ENGINE = 'docker-ce';
const CLIENT = 'docker-ce-cli';
const debVersion = (version: string) => `5:${version}-1~debian.12~bookworm`;
/** The available versions of each Docker package, newest first. */
type Index = ReadonlyMap<string, readonly string[]>;
const EARLIER: Index = new Map([
  [ENGINE, PACKAGED_VERSIONS.map(debVersion)],
  [CLIENT, PACKAGED_VERSIONS.map(debVersion)],
  ['containerd.io', ['1.7.29-1~debian.12~bookworm']],
  ['docker-buildx-plugin', ['0.29.1-1~debian.12~bookworm']],
  ['docker-compose-plugin', ['2.40.3-1~debian.12~bookworm']],
]);
const ADDED: Index = new Map([
  [ENGINE, CURRENT_PACKAGED_VERSIONS.map(debVersion)],
  [CLIENT, CURRENT_PACKAGED_VERSIONS.map(debVersion)],
  ['containerd.io', ['2.3.3-1~debian.12~bookworm']],
  ['docker-buildx-plugin', ['0.34.1-1~debian.12~bookworm']],
  ['docker-compose-plugin', ['5.5.1-1~debian.12~bookworm']],
]);
const CURRENT: Index = new Map(
  [...ADDED].map(([name, added]) => [name, [...added, ...EARLIER.get(name)!]]),
);
const PACKAGES = [...EARLIER.keys()];
/** Path of the apt-get that installs all packages other than Docker's. */
export const APT_OF_IMAGES = '/usr/lib/apt/apt-get';
const newest = (index: Index, name: string) => index.get(name)![0]!;
/**
 * The Docker packages from Debian's own repository, which are installed on a node that runs Debian's version
 * of Docker.
 */
const DEBIAN = ['containerd', 'docker.io', 'runc'];
const FETCH_US = 2_000_000;
const UNPACK_US = 1_500_000;

interface Wanted {
  readonly name: string;
  /** The version in Debian's format. */
  readonly version: string;
}

/** Installed versions by package. Docker packages that are not installed have no entry. */
type Installed = ReadonlyMap<string, string>;

function* readInstalled(): Sys<Installed> {
  const text = yield* sys.attempt(sys.readText(STATUS));
  if (!(text instanceof SysError)) {
    const found = text.matchAll(/^Package: (.+)\nStatus: install ok installed\nVersion: (.*)$/gm);
    return new Map([...found].map(([, name, version]) => [name!, version!]));
  }
  const { version } = yield* sys.service({ action: 'show' });
  if (isOlder(version, '23')) return new Map();
  const own = debVersion(version);
  const index = isOlder(version, '29') ? EARLIER : CURRENT;
  return new Map(
    PACKAGES.map((name) => [name, name.startsWith('docker-ce') ? own : newest(index, name)]),
  );
}

function* writeInstalled(installed: Installed): Sys<void> {
  const entries = [...installed].map(
    ([name, version]) =>
      `Package: ${name}\nStatus: install ok installed\nVersion: ${version}\nArchitecture: amd64\n`,
  );
  yield* sys.attempt(sys.mkdir('/var/lib/dpkg', 0o755), 'EEXIST');
  yield* sys.writeFile(STATUS, entries.join('\n'), 0o644);
}

function isOlder(version: string, than: string): boolean {
  const numbers = (text: string) =>
    text
      .replace(/^\d+:/, '')
      .split(/[.+~-]/)
      .map(Number);
  const left = numbers(version);
  const right = numbers(than);
  const at = left.findIndex((number, i) => number !== (right[i] ?? 0));
  return at >= 0 && at < 3 && left[at]! < (right[at] ?? 0);
}

/** Finds the newest version that matches `NAME`, `NAME=VERSION` or `NAME=PREFIX*`. */
function versionIn(index: Index, word: string): string | undefined {
  const [name = '', pattern = '*'] = word.split('=');
  return index
    .get(name)
    ?.find((version) =>
      pattern.endsWith('*') ? version.startsWith(pattern.slice(0, -1)) : version === pattern,
    );
}

/** The versions that a command with these package arguments can see. */
function* indexFor(words: readonly string[], installed: Installed): Sys<Index> {
  const { isCurrent } = yield* sys.service({ action: 'show' });
  const named = [...words, ...[...installed].map((entry) => entry.join('='))];
  const isAsked = named.some((word) => /^docker-ce(-cli)?=5:29/.test(word));
  return isCurrent || isAsked ? CURRENT : EARLIER;
}

/** Resolves the requested packages, and exits if one is unavailable. */
function* wantedOf(tool: Context, index: Index, words: readonly string[]): Sys<readonly Wanted[]> {
  const unknown = words.map((word) => word.split('=')[0]!).filter((n) => !PACKAGES.includes(n));
  if (unknown.length > 0)
    yield* tool.notSimulated(
      `for ${unknown.join(' ')}: on a node, the only available packages are ${PACKAGES.join(', ')}; ` +
        'build an image with what you need',
    );
  const wanted = words.map((word): Wanted => {
    const [name = '', version = ''] = word.split('=');
    return { name, version: versionIn(index, word) ?? version };
  });
  for (const { name, version } of wanted) {
    if (index.get(name)!.includes(version)) continue;
    yield* tool.flush();
    yield* tool.say(`E: Version '${version}' for '${name}' was not found\n`);
    throw new ToolExit(100);
  }
  return wanted;
}

const list = (title: string, names: readonly string[]) =>
  names.length === 0 ? '' : `${title}\n  ${[...names].sort().join(' ')}\n`;

function* install(
  tool: Context,
  words: readonly string[],
  flags: ReadonlySet<string>,
): Sys<number> {
  const reading = [
    'Reading package lists',
    'Building dependency tree',
    'Reading state information',
  ];
  yield* tool.print(reading.map((line) => `${line}... Done\n`).join(''));
  const before = yield* readInstalled();
  const index = yield* indexFor(words, before);
  const asked = yield* wantedOf(tool, index, words);
  const isFirst = !before.has(ENGINE) && asked.some(({ name }) => name === ENGINE);
  // Installing the engine for the first time also installs its dependencies.
  const more = PACKAGES.filter((name) => isFirst && !asked.some((each) => each.name === name));
  const all = [...asked, ...more.map((name): Wanted => ({ name, version: newest(index, name) }))];
  const known = all.filter(({ name }) => before.has(name));
  const same = known.filter(({ name, version }) => version === before.get(name));
  const older = known.filter(({ name, version }) => isOlder(version, before.get(name)!));
  if (older.length > 0) yield* tool.notSimulated('to downgrade Docker Engine');
  const upgraded = known.filter((each) => !same.includes(each));
  const fresh = flags.has('only-upgrade') ? [] : all.filter(({ name }) => !before.has(name));
  for (const { name } of same)
    yield* tool.print(`${name} is already the newest version (${before.get(name)!}).\n`);
  const names = (packages: readonly Wanted[]) => packages.map(({ name }) => name);
  const removed = isFirst && fresh.length > 0 ? DEBIAN : [];
  yield* tool.print(
    list('The following additional packages will be installed:', more) +
      list('The following packages will be REMOVED:', removed) +
      list('The following NEW packages will be installed:', names(fresh)) +
      list('The following packages will be upgraded:', names(upgraded)) +
      `${upgraded.length} upgraded, ${fresh.length} newly installed, ${removed.length} to remove and 0 not upgraded.\n`,
  );
  const changes = [...upgraded, ...fresh];
  if (changes.length === 0) return 0;
  if (!flags.has('yes') && !(yield* confirmed(tool))) return 1;
  yield* unpack(tool, changes, before, removed);
  return yield* setUp(tool, changes, before);
}

/** Asks "Do you want to continue?" Pressing Enter alone means yes. */
function* confirmed(tool: Context): Sys<boolean> {
  yield* tool.print('Do you want to continue? [Y/n] ');
  yield* tool.flush();
  const answer = (yield* sys.isatty(0)) ? decodeUtf8(yield* sys.read(0)) : '';
  if (/^(y.*)?[\r\n]/i.test(answer)) return true;
  yield* tool.print('Abort.\n');
  return false;
}

function* unpack(
  tool: Context,
  changes: readonly Wanted[],
  before: Installed,
  removed: readonly string[],
): Sys<void> {
  for (const [i, { name, version }] of changes.entries()) {
    yield* tool.print(`Get:${i + 1} ${SITE}/stable amd64 ${name} amd64 ${version}\n`);
  }
  yield* tool.flush();
  yield* sys.sleep(FETCH_US);
  for (const name of removed) yield* tool.print(`Removing ${name} ...\n`);
  for (const { name, version } of changes) {
    const old = before.get(name);
    const over = old ? ` over (${old})` : '';
    yield* tool.print(`Unpacking ${name} (${version})${over} ...\n`);
  }
  yield* tool.flush();
  yield* sys.sleep(UNPACK_US);
}

/**
 * Runs apt's "Setting up" phase for the unpacked packages. This restarts the engine, which interrupts every
 * workload that can't move to another node.
 */
function* setUp(tool: Context, changes: readonly Wanted[], before: Installed): Sys<number> {
  const after = new Map(before);
  for (const { name, version } of changes) {
    after.set(name, version);
    yield* tool.print(`Setting up ${name} (${version}) ...\n`);
    const plain = version.replace(/^\d+:|-.*/g, '');
    if (name === CLIENT)
      yield* sys.service({ action: 'install', program: 'client', version: plain });
    if (name === ENGINE)
      yield* sys.service({ action: 'install', program: 'engine', version: plain });
  }
  yield* tool.flush();
  yield* writeInstalled(after);
  if (!changes.some(({ name }) => name === ENGINE)) return 0;
  if ((yield* sys.service({ action: 'restart' })).done) return 0;
  yield* tool.say(
    'Job for docker.service failed because the control process exited with error code.\n' +
      'E: Sub-process /usr/bin/dpkg returned an error code (1)\n',
  );
  return 100;
}

const LONG = {
  yes: 'yes',
  'assume-yes': 'yes',
  'only-upgrade': 'only-upgrade',
  'no-install-recommends': 'q',
  quiet: 'q',
};

function* installOthers(tool: Context, args: readonly string[]): Sys<number> {
  yield* tool.flush();
  const fds: [number, number][] = [0, 1, 2].map((fd) => [fd, fd]);
  const argv = [tool.name, ...args];
  return statusOf(
    yield* sys.waitpid(yield* sys.spawn({ path: APT_OF_IMAGES, argv, env: tool.env, fds })),
  );
}

function* runApt(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({ short: 'yqfo:V', long: LONG });
  const [command = '', ...words] = operands;
  const all = new Set([...flags].map((flag) => (flag === 'y' ? 'yes' : flag)));
  const others = words.filter((word) => !PACKAGES.includes(word.split('=')[0]!));
  const isDockers = others.length === 0 && words.length > 0;
  if (command !== 'update' && command !== 'upgrade' && !isDockers) {
    const options = tool.args.filter((arg) => !words.includes(arg));
    const status = yield* installOthers(tool, [...options, ...others]);
    if (status !== 0 || others.length === words.length) return status;
    const own = words.filter((word) => !others.includes(word));
    return yield* install(tool, own, all);
  }
  if (command === 'update') return yield* update(tool);
  if (command === 'install') return yield* install(tool, words, all);
  if (command !== 'upgrade') return yield* tool.notSimulated(command || 'without a command');
  return yield* install(tool, [...(yield* readInstalled()).keys()], all);
}

function* update(tool: Context): Sys<number> {
  yield* sys.sleep(FETCH_US);
  yield* tool.print(
    `Hit:1 http://deb.debian.org/debian bookworm InRelease\nHit:2 ${SITE} InRelease\n` +
      'Reading package lists... Done\n',
  );
  return 0;
}

function* runCache(tool: Context): Sys<number> {
  const { operands } = yield* tool.options({ short: '' });
  const [command = '', ...words] = operands;
  if (command !== 'madison' && command !== 'policy') return yield* tool.notSimulated(command);
  const installed = yield* readInstalled();
  const index = yield* indexFor([], installed);
  for (const { name } of yield* wantedOf(tool, index, words)) {
    const versions = index.get(name)!;
    const source = `${SITE}/stable amd64 Packages`;
    if (command === 'madison')
      yield* tool.print(versions.map((v) => ` ${name.padStart(9)} | ${v} | ${source}\n`).join(''));
    else
      yield* tool.print(
        `${name}:\n  Installed: ${installed.get(name) ?? '(none)'}\n  Candidate: ${newest(index, name)}\n` +
          `  Version table:\n${versions
            .map(
              (v) =>
                ` ${v === installed.get(name) ? '***' : '   '} ${v} 500\n        500 ${source}\n`,
            )
            .join('')}`,
      );
  }
  return 0;
}

export const DOCKER_PACKAGE_TOOLS: readonly Tool[] = [
  { name: 'apt-get', run: runApt },
  { name: 'apt', run: runApt },
  { name: 'apt-cache', run: runCache },
];
