/**
 * `chaos limits`: lists what is not simulated. With no argument it lists the subjects; with a word, all
 * entries that contain it; with a folder or a Dockerfile, what will not work here. Every other `chaos`
 * command is passed on to its usual handler.
 */
import { askBuildLimits, limitsText } from '../../../docker/cli';
import { SysError, sys, type Program, type Sys } from '../../../linux/kernel';
import { LIMITS } from './list';

const WIDTH_MAX = 100;
const NARROWEST = 40;
const HELP = '  limits [WORD | FOLDER]   list what is not simulated';

export const withLimits = (chaos: Program): Program =>
  function* chaosWithLimits(start): Sys<number> {
    const [, verb = 'help', ...words] = start.argv;
    if (verb !== 'limits') {
      const code = yield* chaos(start);
      if (verb === 'help' && words.length === 0) yield* sys.write(1, `${HELP}\n`);
      return code;
    }
    return yield* tellLimits(words);
  };

function* tellLimits(words: readonly string[]): Sys<number> {
  const size = yield* sys.attempt(sys.winsize(1));
  const cols = size instanceof SysError || size.cols < NARROWEST ? WIDTH_MAX : size.cols;
  const width = Math.min(cols, WIDTH_MAX);
  const wanted = words.join(' ');
  if (wanted === '') {
    yield* sys.write(1, subjects(width));
    return 0;
  }
  const stat = yield* sys.attempt(sys.stat(wanted));
  if (!(stat instanceof SysError)) return yield* tellFile(wanted, stat.type === 'dir');
  const text = about(wanted, width);
  if (text !== '') yield* sys.write(1, text);
  else
    yield* sys.write(2, `no entries match "${wanted}"; run "chaos limits" to list the subjects\n`);
  return text === '' ? 1 : 0;
}

function* tellFile(path: string, isFolder: boolean): Sys<number> {
  const folder = isFolder ? path : path.slice(0, path.lastIndexOf('/') + 1) || '.';
  const dockerfile = isFolder ? `${path.replace(/\/+$/, '')}/Dockerfile` : path;
  const found = yield* askBuildLimits({
    ...{ context: folder, dockerfile, args: new Map<string, string>(), target: '' },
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
