/**
 * `chaos limits`: lists what is not simulated. With no argument it lists the subjects; with a word, all
 * entries that contain it; with a folder or a Dockerfile, what will not work here. The first two forms
 * include the run's notices, and `--used` prints only those. Every other `chaos`
 * command is passed on to its usual handler.
 */
import {
  askBuildLimits,
  limitsText,
  hasComposeFile,
  reportProject,
  reportText,
} from '../../../docker/cli/index.ts';
import {
  SysError,
  sys,
  type Program,
  type Sys,
  type ProcessStart,
} from '../../../linux/kernel/index.ts';
import { LIMITS } from './list.ts';
import { joinPath } from '../../../lib/go-compat/index.ts';

const WIDTH_MAX = 100;
const NARROWEST = 40;
const USAGE = 'limits [WORD | FOLDER]';
const SUMMARY = 'list what is not simulated (--used: only what this run has used)';
/** The width of the first column of `chaos help`. */
const USAGE_WIDTH = 27;

export const withLimits = (chaos: Program): Program =>
  function* chaosWithLimits(start): Sys<number> {
    const [, verb, ...words] = start.argv;
    if (verb === 'help' && words[0] === 'limits') {
      yield* sys.write(1, `usage: chaos ${USAGE}\n\n${SUMMARY}\n`);
      return 0;
    }
    if (verb !== 'limits') {
      const code = yield* chaos(start);
      if (verb === 'help' && words.length === 0)
        yield* sys.write(1, `  ${USAGE.padEnd(USAGE_WIDTH)}  ${SUMMARY}\n`);
      return code;
    }
    return yield* tellLimits(words, start.env);
  };

function* tellLimits(words: readonly string[], env: ProcessStart['env']): Sys<number> {
  const size = yield* sys.attempt(sys.winsize(1));
  const cols = size instanceof SysError || size.cols < NARROWEST ? WIDTH_MAX : size.cols;
  const width = Math.min(cols, WIDTH_MAX);
  const wanted = words.join(' ');
  const { text: used } = yield* sys.chaos('limits --used');
  if (wanted === '' || wanted === '--used') {
    yield* sys.write(1, wanted ? used : paragraphs(subjects(width), notices(used, '', width)));
    return 0;
  }
  if (yield* hasComposeFile(wanted)) {
    const services = yield* reportProject(
      joinPath(wanted.startsWith('/') ? '/' : yield* sys.getcwd(), wanted),
      env,
    );
    if (services.length > 0) {
      yield* sys.write(1, reportText(services));
      return 0;
    }
  }
  const stat = yield* sys.attempt(sys.stat(wanted));
  if (!(stat instanceof SysError)) return yield* tellFile(wanted, stat.type === 'dir');
  const text = paragraphs(about(wanted, width), notices(used, wanted, width));
  if (text !== '') yield* sys.write(1, text);
  else
    yield* sys.write(2, `no entries match "${wanted}"; run "chaos limits" to list the subjects\n`);
  return text === '' ? 1 : 0;
}

function* tellFile(path: string, isFolder: boolean): Sys<number> {
  const folder = isFolder ? path : path.slice(0, path.lastIndexOf('/') + 1) || '.';
  const dockerfile = isFolder ? `${path.replace(/\/+$/, '')}/Dockerfile` : path;
  const found = yield* askBuildLimits({
    context: folder,
    dockerfile,
    args: new Map<string, string>(),
    target: '',
  });
  if (!found) {
    yield* sys.write(2, `cannot read ${dockerfile}, or the Docker daemon is not responding\n`);
    return 1;
  }
  const text = limitsText(found, dockerfile);
  yield* sys.write(1, text === '' ? `${dockerfile}: no known problems\n` : text);
  return 0;
}

const SUBJECTS = LIMITS.trim()
  .split('\n\n')
  .map((paragraph) => {
    const text = paragraph.replaceAll('\n', ' ');
    const mark = text.indexOf(': ');
    return { name: text.slice(0, mark), items: text.slice(mark + 2).split('; ') };
  });

function subjects(width: number): string {
  const rows = SUBJECTS.map(({ name, items }) => `${name} (${items.length})`);
  return `Features that are not simulated, by subject. Using one prints "not simulated" and usually fails.

${wrapped(rows.join('; '), width)}
Run "chaos limits WORD" to list a subject, or to search for a word.
Run "chaos limits FOLDER" to check the Dockerfile in a folder before you build it.
`;
}

const paragraphs = (...texts: string[]) => texts.filter((text) => text !== '').join('\n');

function notices(used: string, word: string, width: number): string {
  const lines = used
    .split('\n')
    .filter((line) => line !== '' && line.toLowerCase().includes(word.toLowerCase()))
    .map((line) => wrapped(line, width));
  return lines.length === 0 ? '' : `Used in this run, but not simulated:\n${lines.join('')}`;
}

function about(word: string, width: number): string {
  const wanted = word.toLowerCase();
  const parts = SUBJECTS.flatMap(({ name, items }) => {
    const own = name.toLowerCase().split(' ').includes(wanted)
      ? items
      : items.filter((item) => item.toLowerCase().includes(wanted));
    return own.length === 0 ? [] : [wrapped(`${name}: ${own.join('; ')}`, width)];
  });
  return parts.join('\n');
}

/** Wraps text, indenting continuation lines slightly. */
function wrapped(text: string, width: number): string {
  let line = '';
  let out = '';
  for (const word of text.split(' ')) {
    if (line !== '' && line.length + 1 + word.length > width) {
      out += `${line}\n`;
      line = `  ${word}`;
    } else line = line === '' ? word : `${line} ${word}`;
  }
  return `${out}${line}\n`;
}
