/** fortune, cowsay and sl, which lessons use as example packages to install. */
import { decodeUtf8, wordTable } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../kernel/index.ts';
import type { Context, Tool } from '../tool.ts';

const FORTUNES = [
  'A ship in harbour is safe, but its containers go nowhere.',
  'It works on my machine. Then we shall ship the machine.',
  'The cheapest outage is the one that you rehearsed.',
  'Two managers are one more than none and one fewer than enough.',
  'Whoever names it latest will one day ask which.',
  'A log that nobody reads has never been wrong.',
  'Pets have names, cattle have numbers, and backups have neither until you try one.',
  'Every volume holds something that somebody forgot.',
  'If it has to be done twice, write it down. If thrice, let a machine read it.',
  'The network is reliable, said the packet that arrived.',
  'An image without layers is a secret; an image with a secret has a layer too many.',
  'Time heals all caches.',
];

function* runFortune(tool: Context): Sys<number> {
  yield* tool.options({ short: 'acefilm:n:osuw' });
  const [byte = 0] = yield* sys.random(1);
  yield* tool.print(`${FORTUNES[byte % FORTUNES.length]!}\n`);
  return 0;
}

/** Wraps words into lines of at most `width` characters. */
function wrapped(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const paragraph of text.replace(/\n$/, '').split(/\n\s*\n/)) {
    let line = '';
    for (const word of paragraph.split(/\s+/).filter((each) => each !== '')) {
      const longer = line === '' ? word : `${line} ${word}`;
      if (longer.length > width && line !== '') {
        lines.push(line);
        line = word;
      } else line = longer;
    }
    lines.push(line);
  }
  return lines;
}

const EYES: Readonly<Record<string, string>> = wordTable({
  b: '==',
  d: 'xx',
  g: '$$',
  p: '@@',
  s: '**',
  t: '--',
  w: 'OO',
  y: '..',
});

function* runCowsay(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({ short: 'bdgpstwynlf:e:T:W:' });
  if (flags.has('l') || (values.get('f') ?? 'default') !== 'default')
    return yield* tool.notSimulated('with other animals');
  const text =
    operands.length > 0 ? operands.join(' ') : decodeUtf8(yield* sys.readAll(0, { isHeld: true }));
  const lines = flags.has('n')
    ? text.replace(/\n$/, '').split('\n')
    : wrapped(text, Number(values.get('W') ?? 40) - 1);
  const width = Math.max(...lines.map((line) => line.length));
  const isThinking = tool.name.endsWith('think');
  const edge = (i: number) => {
    if (isThinking) return '()';
    if (lines.length === 1) return '<>';
    return i === 0 ? '/\\' : i === lines.length - 1 ? '\\/' : '||';
  };
  const look = [...flags].find((flag) => EYES[flag] !== undefined);
  const eyes = (values.get('e') ?? EYES[look ?? ''] ?? 'oo').slice(0, 2).padEnd(2);
  const tongue = (values.get('T') ?? (look === 'd' || look === 's' ? 'U ' : '  '))
    .slice(0, 2)
    .padEnd(2);
  const line = isThinking ? 'o' : '\\';
  yield* tool.print(
    ` ${'_'.repeat(width + 2)}\n${lines.map((each, i) => `${edge(i)[0]!} ${each.padEnd(width)} ${edge(i)[1]!}\n`).join('')}` +
      ` ${'-'.repeat(width + 2)}\n        ${line}   ^__^\n         ${line}  (${eyes})\\_______\n` +
      `            (__)\\       )\\/\\\n             ${tongue} ||----w |\n                ||     ||\n`,
  );
  return 0;
}

const ENGINE = [
  '      ====        ________                ___________ ',
  '  _D _|  |_______/        \\__I_I_____===__|_________| ',
  '   |(_)---  |   H\\________/ |   |        =|___ ___|   ',
  '   /     |  |   H  |  |     |   |         ||_| |_||   ',
  '  |      |  |   H  |__--------------------| [___] |   ',
  '  |/ |   |-----------I_____I [][] []  D   |=======|__ ',
];

/** Runs `sl`, which moves a train across the screen. ^C does not stop it. */
function* runSl(tool: Context): Sys<number> {
  if (!(yield* sys.isatty(1))) return yield* tool.notSimulated('without a terminal');
  const { cols, rows } = yield* sys.winsize(1);
  yield* sys.sigaction('INT', 'ignore');
  const length = ENGINE[0]!.length;
  const top = Math.max(1, Math.floor((rows - ENGINE.length) / 2));
  yield* sys.write(1, '\x1b[?25l\x1b[2J');
  for (let at = cols; at > -length; at -= 2) {
    const picture = ENGINE.map((row, i) => {
      const shown = at < 0 ? row.slice(-at) : row.slice(0, cols - at);
      return `\x1b[${top + i};${Math.max(at, 0) + 1}H${shown}  `.slice(0, cols + 12);
    });
    yield* sys.write(1, picture.join(''));
    yield* sys.attempt(sys.sleep(60_000), 'EINTR');
  }
  yield* sys.write(1, '\x1b[2J\x1b[H\x1b[?25h');
  return 0;
}

export const AMUSEMENTS: readonly Tool[] = [
  { name: 'fortune', run: runFortune },
  { name: 'cowsay-cow', fixedName: true, run: runCowsay },
  { name: 'sl', run: runSl },
];
