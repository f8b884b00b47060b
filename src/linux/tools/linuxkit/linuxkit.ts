/**
 * `linuxkit build`: turns a YAML file into a system's files, as a tar archive or as a kernel and initial RAM
 * disk (linuxkit 1.8: src/cmd/linuxkit/build.go). Nothing boots them here. Messages are taken from the
 * program's source; no real run was recorded.
 */
import { decodeUtf8, encodeUtf8, gzip as compress, NO_BYTES } from '../../../lib/base/index.ts';
import { baseOf, joinPath, writeTar, type TarEntry } from '../../../lib/go-compat/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { formatTime } from '../../shell/index.ts';
import { cpioArchive } from '../files/cpio.ts';
import type { Context, Tool } from '../tool.ts';
import { readOrFail, SystemBuild } from './build.ts';
import {
  appendConfig,
  BuildError,
  NO_CONFIG,
  readConfig,
  refuseDuplicates,
  type Config,
} from './config.ts';

const VERSION = 'v1.8.2';
const OTHER_COMMANDS = 'cache completion metadata pkg push run serve'.split(' ');
const OTHER_FORMATS = (
  'aws docker dynamic-vhd gcp iso-bios iso-efi iso-efi-initrd kernel+erofs kernel+iso kernel+squashfs ' +
  'qcow2-bios qcow2-efi raw-bios raw-efi rpi3 tar-kernel-initrd vhd vmdk'
).split(' ');
const OTHER_FLAGS =
  'arch cache cert-file decompress-kernel dry-run input-tar mirror sbom-current-time sbom-output size verbose v'.split(
    ' ',
  );
const WITH_VALUE = ['format', 'f', 'name', 'dir', 'o'];
const SWITCHES = ['docker', 'pull', 'no-sbom', 'quiet', 'q', 'help', 'h'];
const HELP = `Usage:
  linuxkit build [flags] FILE.yml...
  linuxkit version

Flags of build that are simulated:
      --dir string      Directory for output files, default current directory
      --docker          Check for images in docker before linuxkit cache
  -f, --format string   Formats to create [ kernel+initrd tar ]
      --name string     Name to use for output files
      --o string        File to use for a single output, or '-' for stdout
      --pull            Always pull images
  -q, --quiet           Quiet execution
`;

type Flags = ReadonlyMap<string, string>;

function* readWords(tool: Context): Sys<{ flags: Flags; words: string[] }> {
  const flags = new Map<string, string>();
  const words = [] as string[];
  const rest = [...tool.args];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, dashes, name = '', given] = /^(--?)([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    const isKnown = (names: readonly string[]) =>
      names.includes(name) && (dashes === '-') === (name.length === 1 && name !== 'o');
    if (words.length === 0 && OTHER_COMMANDS.includes(word))
      yield* tool.notSimulated(
        `${word}: only "linuxkit build" is supported, and its output cannot be booted`,
      );
    if (dashes === undefined) words.push(word);
    else if (isKnown(OTHER_FLAGS)) yield* tool.notSimulated(`build ${dashes}${name}`);
    else if (isKnown(SWITCHES))
      flags.set(name === 'q' ? 'quiet' : name === 'h' ? 'help' : name, given ?? 'true');
    else if (isKnown(WITH_VALUE)) {
      const value = given ?? rest.shift();
      if (value === undefined) throw new BuildError(`flag needs an argument: ${word}`);
      const key = name === 'f' ? 'format' : name;
      flags.set(key, key === 'format' && flags.has(key) ? `${flags.get(key)},${value}` : value);
    } else
      throw new BuildError(
        dashes === '-'
          ? `unknown shorthand flag: '${name[0]}' in ${word}`
          : `unknown flag: --${name}`,
      );
  }
  return { flags, words };
}

function* readConfigs(tool: Context, paths: readonly string[]): Sys<Config> {
  let whole = NO_CONFIG;
  for (const path of paths) {
    if (/^https?:\/\//.test(path)) yield* tool.notSimulated('build with a URL');
    const bytes =
      path === '-'
        ? yield* sys.readAll(0, { isHeld: true })
        : yield* readOrFail(path, 'cannot open config file: ');
    const {
      config,
      complaints: problems,
      left,
    } = readConfig(decodeUtf8(bytes).replace(/^\ufeff/, ''));
    if (problems.length > 0) {
      yield* tool.print(
        `The configuration file is invalid:\n${problems.map((text) => `- ${text}\n`).join('')}`,
      );
      throw new BuildError('invalid config: invalid configuration file');
    }
    if (left.length > 0) yield* tool.notSimulated(`build with the key ${left[0]}`);
    refuseDuplicates(config, 'invalid config');
    whole = appendConfig(whole, config);
    refuseDuplicates(whole, 'cannot append config files');
  }
  return whole;
}

/** Returns true if the requested output format is a tar archive, and false if it is a kernel and initrd. */
function* wantsTar(tool: Context, flags: Flags): Sys<boolean> {
  const formats = (flags.get('format') ?? (flags.has('o') ? 'tar' : 'kernel+initrd')).split(',');
  if (formats.length > 1 && formats.includes('tar'))
    throw new BuildError('format type tar must be the only format specified');
  for (const format of formats) {
    if (OTHER_FORMATS.includes(format))
      yield* tool.notSimulated(`build --format ${format}; use tar or kernel+initrd`);
    if (format !== 'tar' && format !== 'kernel+initrd')
      throw new BuildError(`error parsing formats: unknown format type ${format}`);
  }
  const [format] = formats;
  const other = ['name', 'dir'].find((name) => flags.has(name));
  if (flags.has('o') && other)
    throw new BuildError(`the -output option cannot be specified with -${other}`);
  if (flags.has('o') && format !== 'tar')
    throw new BuildError(
      `the -output option cannot be specified for build type ${format} as it cannot be streamed`,
    );
  return format === 'tar';
}

function* write(path: string, data: Uint8Array): Sys<void> {
  if (path === '-') return void (yield* sys.write(1, data));
  const failed = yield* sys.attempt(sys.writeFile(path, data, 0o644));
  if (failed instanceof SysError)
    throw new BuildError(
      `cannot open output file: open ${path}: ${errnoText(failed.errno).toLowerCase()}`,
    );
}

function* build(tool: Context, flags: Flags, paths: readonly string[]): Sys<void> {
  if (paths.length === 0) throw new BuildError('requires at least 1 arg(s), only received 0');
  const isOn = (name: string) => flags.get(name) === 'true';
  const isTar = yield* wantsTar(tool, flags);
  const last = paths.at(-1)!;
  const name = flags.get('name') ?? (last === '-' ? 'moby' : baseOf(last).replace(/\.[^.]*$/, ''));
  const base = joinPath(flags.get('dir') ?? '', name);
  const config = yield* readConfigs(tool, paths);
  function* tell(line: string): Sys<void> {
    if (!isOn('quiet')) yield* tool.say(`${line}\n`);
  }
  const options = { withDocker: isOn('docker') && !isOn('pull'), home: tool.env['HOME'] ?? '' };
  const entries = yield* new SystemBuild(config, options, tell).run();
  if (isTar) return yield* write(flags.get('o') ?? `${base}.tar`, writeTar(entries));
  yield* tell('Create outputs:');
  yield* tell(`  ${base}-kernel ${base}-initrd.img ${base}-cmdline`);
  yield* write(
    `${base}-initrd.img`,
    ramDisk(entries.filter((entry) => !/^boot(\/|$)/.test(entry.name))),
  );
  for (const part of ['kernel', 'cmdline']) {
    const data = entries.findLast((entry) => entry.name === `boot/${part}`)?.data;
    if (data?.length) yield* write(`${base}-${part}`, data);
  }
}

/**
 * Packs the entries into a cpio RAM disk. Hard links become copies, because cpio cannot link to an entry that
 * has already been written.
 */
function ramDisk(entries: readonly TarEntry[]): Uint8Array {
  const contents = new Map(entries.map(({ name, data }) => [name, data]));
  const members = entries.map(({ name, type, mode, mtimeSeconds, data, linkname = '' }) => ({
    name: name.replace(/\/$/, ''),
    type: type === 'link' ? 'file' : type,
    mode,
    mtime: mtimeSeconds,
    data:
      type === 'symlink'
        ? encodeUtf8(linkname)
        : ((type === 'link' ? contents.get(linkname) : data) ?? NO_BYTES),
  }));
  return compress(cpioArchive(members), 6, undefined, 0);
}

function* runLinuxkit(tool: Context): Sys<number> {
  try {
    const { flags, words } = yield* readWords(tool);
    const [command = 'help', ...paths] = words;
    if (command === 'help' || flags.has('help')) yield* tool.print(HELP);
    else if (command === 'version') yield* tool.print(`linuxkit version ${VERSION}\n`);
    else if (command === 'build') yield* build(tool, flags, paths);
    else throw new BuildError(`unknown command "${command}" for "linuxkit"`);
    return 0;
  } catch (error) {
    if (!(error instanceof BuildError)) throw error;
    yield* tool.flush();
    const { message } = error;
    if (message.startsWith('not simulated')) {
      yield* tool.sayNotSimulated(`${message}\n`);
      return 125;
    }
    const now = formatTime('%Y/%m/%d %H:%M:%S', (yield* sys.clock()).unixUs);
    yield* tool.say(`Error: ${message}\n${now} error during command execution: ${message}\n`);
    return 1;
  }
}

export const linuxkit: Tool = { name: 'linuxkit', run: runLinuxkit };
