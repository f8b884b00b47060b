/**
 * dpkg, lsb_release, hostnamectl, lscpu and locale: system information. Models the parts of Debian 12's
 * versions that scripts use.
 */
import { debianPackages, dpkgEntry } from '../../../api/debian-packages.ts';
import { english } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import type { Context, Tool } from '../tool.ts';

function* release(): Sys<(name: string) => string> {
  const text = yield* sys.attempt(sys.readText('/etc/os-release'));
  return (name) =>
    text instanceof SysError
      ? ''
      : (new RegExp(`^${name}="?([^"\\n]*)`, 'm').exec(text)?.[1] ?? '');
}

const DPKG_HEAD = `Desired=Unknown/Install/Remove/Purge/Hold
| Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend
|/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)
`;

/** The package database. Only Debian 12's images have one, so the others borrow its entries. */
function* readStatus(): Sys<string> {
  const status = yield* sys.attempt(sys.readText('/var/lib/dpkg/status'));
  if (!(status instanceof SysError)) return status;
  yield* sys.notice('dpkg', english`The base packages and the versions are those of Debian 12.`);
  const reasons = yield* sys.attempt(sys.readText('/var/lib/dpkg/reasons'));
  const added = reasons instanceof SysError ? [] : (reasons.match(/^\S+/gm) ?? []);
  const known = new Map(debianPackages().map((each) => [each.name, each]));
  const base = debianPackages().flatMap(({ name, isBase }) => (isBase ? name : []));
  const unknown = { version: 'unknown', architecture: 'amd64', about: '', isBase: false };
  return [...new Set([...base, ...added])]
    .sort()
    .map((name) => dpkgEntry(known.get(name) ?? { ...unknown, name }))
    .join('\n');
}

function* runDpkg(tool: Context): Sys<number> {
  const [option = '', ...names] = tool.args;
  if (option === '--print-architecture') {
    yield* tool.print('amd64\n');
    return 0;
  }
  if (!/^(-l|--list|-s|--status)$/.test(option))
    return yield* tool.notSimulated(option || 'without an option');
  const status = yield* readStatus();
  const packages = status.split(/\n(?=Package: )/).map((text) => ({
    text,
    name: /^Package: (.*)/.exec(text)?.[1] ?? '',
    version: /^Version: (.*)/m.exec(text)?.[1] ?? '',
  }));
  if (option.startsWith('-s') || option === '--status') {
    for (const name of names) {
      const found = packages.find((each) => each.name === name);
      if (found) yield* tool.print(`${found.text.trimEnd()}\n`);
      else {
        yield* tool.say(
          `dpkg-query: package '${name}' is not installed and no information is available\n` +
            'Use dpkg --info (= dpkg-deb --info) to examine archive files.\n',
        );
        tool.status = 1;
      }
    }
    return tool.status;
  }
  const shown = packages.filter(({ name }) => names.length === 0 || names.includes(name));
  if (shown.length === 0) {
    yield* tool.say(`dpkg-query: no packages found matching ${names.join(' ')}\n`);
    return 1;
  }
  const columns = ['Name', 'Version', 'Architecture', 'Description'];
  const rows = shown.map(({ text, name, version }) => {
    const field = (word: string) => new RegExp(`^${word}: (.*)`, 'm').exec(text)?.[1] ?? '';
    return [name, version, field('Architecture') || 'amd64', field('Description')];
  });
  const widths = [14, 12, 12, 14].map((least, i) =>
    Math.max(least, ...rows.map((row) => row[i]!.length)),
  );
  const line = (cells: readonly string[]) =>
    cells.map((cell, i) => cell.padEnd(i < 3 ? widths[i]! : 0)).join(' ');
  yield* tool.print(
    `${DPKG_HEAD}||/ ${line(columns)}\n+++-${widths.map((width) => '='.repeat(width)).join('-')}\n`,
  );
  for (const row of rows) yield* tool.print(`ii  ${line(row)}\n`);
  return 0;
}

function* runLsbRelease(tool: Context): Sys<number> {
  const { flags } = yield* tool.options({
    short: 'vidrcash',
    long: {
      id: 'i',
      description: 'd',
      release: 'r',
      codename: 'c',
      all: 'a',
      short: 's',
      version: 'v',
    },
  });
  const value = yield* release();
  const id = value('ID');
  const rows: readonly (readonly [string, string, string])[] = [
    ['i', 'Distributor ID', id.slice(0, 1).toUpperCase() + id.slice(1)],
    ['d', 'Description', value('PRETTY_NAME')],
    ['r', 'Release', value('VERSION_ID')],
    ['c', 'Codename', value('VERSION_CODENAME')],
  ];
  const isShort = flags.has('s');
  if (!isShort) yield* tool.say('No LSB modules are available.\n');
  for (const [flag, name, text] of rows)
    if (flags.has('a') || flags.has(flag))
      yield* tool.print(isShort ? `${text}\n` : `${name}:\t${text}\n`);
  return 0;
}

function* runHostnamectl(tool: Context): Sys<number> {
  const [command = 'status', name] = tool.args;
  if ((command === 'set-hostname' || command === 'hostname') && name !== undefined) {
    yield* sys.sethostname(name);
    yield* sys.writeFile('/etc/hostname', `${name}\n`);
    return 0;
  }
  const { nodename, release: kernel } = yield* sys.uname();
  if (command === 'hostname') yield* tool.print(`${nodename}\n`);
  else if (command !== 'status') return yield* tool.notSimulated(command);
  else {
    const system = (yield* release())('PRETTY_NAME');
    yield* tool.print(
      ` Static hostname: ${nodename}\n       Icon name: computer-vm\n         Chassis: vm 🖴\n` +
        `  Virtualization: kvm\nOperating System: ${system}\n          Kernel: Linux ${kernel}\n    Architecture: x86-64\n`,
    );
  }
  return 0;
}

function* runLscpu(tool: Context): Sys<number> {
  const text = yield* sys.readText('/proc/cpuinfo');
  const count = text.match(/^processor/gm)?.length ?? 1;
  const value = (name: string) => new RegExp(`^${name}\\s*: (.*)`, 'm').exec(text)?.[1] ?? '-';
  const rows = [
    ['Architecture', 'x86_64'],
    ['  CPU op-mode(s)', '32-bit, 64-bit'],
    ['  Byte Order', 'Little Endian'],
    ['CPU(s)', String(count)],
    ['  On-line CPU(s) list', count === 1 ? '0' : `0-${count - 1}`],
    ['Vendor ID', value('vendor_id')],
    ['  Model name', value('model name')],
  ];
  yield* tool.print(
    rows.map(([name = '', each = '']) => `${`${name}:`.padEnd(24)}${each}\n`).join(''),
  );
  return 0;
}

const CATEGORIES =
  'CTYPE NUMERIC TIME COLLATE MONETARY MESSAGES PAPER NAME ADDRESS TELEPHONE MEASUREMENT IDENTIFICATION';

function* runLocale(tool: Context): Sys<number> {
  if (tool.args[0] === '-a') {
    yield* tool.print('C\nC.utf8\nPOSIX\n');
    return 0;
  }
  if (tool.args.length > 0) return yield* tool.notSimulated(tool.args[0]!);
  const { env } = tool;
  const lang = env['LANG'] ?? '';
  const all = env['LC_ALL'] ?? '';
  yield* tool.print(`LANG=${lang}\nLANGUAGE=${env['LANGUAGE'] ?? ''}\n`);
  for (const name of CATEGORIES.split(' ')) {
    const own = env[`LC_${name}`];
    const isImplied = own === undefined || all !== '';
    const value = all || own || lang || 'POSIX';
    yield* tool.print(`LC_${name}=${isImplied ? `"${value}"` : value}\n`);
  }
  yield* tool.print(`LC_ALL=${all}\n`);
  return 0;
}

/** Tools included in Debian's images. */
export const ABOUT_TOOLS: readonly Tool[] = [
  { name: 'dpkg', only: 'gnu', run: runDpkg },
  {
    name: 'lscpu',
    gnuUsage: '\nUsage:\n lscpu [options]',
    only: 'gnu',
    readsOwnWords: true,
    run: runLscpu,
  },
  { name: 'locale', only: 'gnu', run: runLocale },
];
/** Nodes have lsb_release and hostnamectl. Container images get lsb_release only by installing its package. */
export const lsbRelease: Tool = { name: 'lsb_release', run: runLsbRelease };
export const hostnamectl: Tool = { name: 'hostnamectl', run: runHostnamectl };
