/** tar: create, list, extract, append. Models GNU tar 1.34 and BusyBox `archival/tar.c`. */
import { sys, type Sys } from '../../kernel/index.ts';
import { compilePattern } from '../../shell/index.ts';
import type { Job } from './tar-job.ts';
import { packerOf } from './tar-packing.ts';
import { readArchive } from './tar-read.ts';
import { writeArchive } from './tar-write.ts';
import type { Context, Tool } from '../tool.ts';

const HINT = "Try 'tar --help' or 'tar --usage' for more information.\n";

const LONG = {
  create: 'c',
  extract: 'x',
  get: 'x',
  list: 't',
  append: 'r',
  file: '=f',
  directory: '=C',
  gzip: 'z',
  gunzip: 'z',
  ungzip: 'z',
  bzip2: 'j',
  xz: 'J',
  sparse: 'S',
  'absolute-names': 'P',
  verbose: 'v',
  'to-stdout': 'O',
  exclude: '=exclude',
  'strip-components': '=strip',
  'keep-old-files': 'k',
  'auto-compress': 'a',
  dereference: 'h',
  'no-same-owner': 'o',
  touch: 'm',
  'numeric-owner': 'n',
  'files-from': '=T',
  'exclude-from': '=X',
  'same-permissions': 'p',
  'preserve-permissions': 'p',
} as const;

/**
 * Converts old-style arguments (`tar cf out.tar`) to options with dashes. In the old style, the first
 * argument is a group of option letters, and their values follow in order.
 */
function modernised(args: readonly string[]): string[] {
  const [first, ...rest] = args;
  if (first === undefined || first.startsWith('-')) return [...args];
  const out: string[] = [];
  for (const letter of first) {
    out.push(`-${letter}`);
    if ('fCTX'.includes(letter) && rest.length > 0) out.push(rest.shift()!);
  }
  return [...out, ...rest];
}

/**
 * Finds the first option that lacks its value in old-style arguments (`tar cf`, without a dash). Returns its
 * letter, or undefined if no value is missing.
 */
const lacksValue = ([first = '', ...rest]: readonly string[]): string | undefined =>
  first.startsWith('-') ? undefined : [...first].filter((l) => 'fCTX'.includes(l))[rest.length];

/** `-T`: reads names from a file. */
function* listed(path: string | undefined): Sys<readonly string[]> {
  if (path === undefined) return [];
  return (yield* sys.readText(path)).split('\n').filter((line) => line !== '');
}

function* runTar(tool: Context): Sys<number> {
  const short = 'cxtf:zvC:OkmpaohT:X:jJ';
  const args = modernised(tool.args);
  const lacking = lacksValue(tool.args);
  if (lacking && !tool.busybox) yield* tool.usage(`Old option '${lacking}' requires an argument.`);
  const options = yield* tool.options(
    { short: tool.busybox ? short : `${short}rSP`, long: LONG },
    args,
  );
  const { flags, values } = options;
  const mode = ['c', 'x', 't', 'r'].filter((m) => flags.has(m));
  if (mode.length !== 1) {
    if (tool.busybox) yield* tool.usage();
    const text =
      mode.length === 0
        ? "You must specify one of the '-Acdtrux', '--delete' or '--test-label' options"
        : "You may not specify more than one '-Acdtrux', '--delete' or  '--test-label' option";
    yield* tool.usage(text, 2);
  }
  const operands = [...options.operands, ...(yield* listed(values.get('T')))];
  const excluded = options.all
    .filter(([n]) => n === 'exclude')
    .map(([, v]) => compilePattern(v!, false));
  const archive = values.get('f') ?? '-';
  const packer = packerOf(options, archive);
  const job: Job = { tool, options, excluded, archive, packer, operands };
  const writes = mode[0] === 'c' || mode[0] === 'r';
  if (writes && operands.length === 0) {
    if (tool.busybox) return yield* tool.fail('empty archive');
    yield* tool.usage('Cowardly refusing to create an empty archive', 2);
  }
  yield* writes ? writeArchive(job) : readArchive(job);
  yield* tool.flush();
  if (tool.status !== 0 && !tool.busybox)
    yield* sys.write(2, 'tar: Exiting with failure status due to previous errors\n');
  else if (tool.status !== 0 && writes)
    yield* sys.write(2, 'tar: error exit delayed from previous errors\n');
  return tool.status;
}

export const TAR_TOOLS: readonly Tool[] = [
  {
    name: 'tar',
    longNames: true,
    usage:
      'tar c|x|t [-zJjahmvokO] [-f TARFILE] [-C DIR] [-T FILE] [-X FILE] [LONGOPT]... [FILE]...',
    gnuUsage: 'Usage: tar [OPTION...] [FILE]...',
    run: runTar,
    usageStatus: 64,
    usageText: HINT,
  },
];
