/** `cowsay` as docker/whalesay has it, with its whale. */
import { decodeUtf8 } from '../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';

const WHALE = `    \\
     \\
      \\
                    ##        .
              ## ## ##       ==
           ## ## ## ##      ===
       /""""""""""""""""___/ ===
  ~~~ {~~ ~~~~ ~~~ ~~~~ ~~ ~ /  ===- ~~~
       \\______ o          __/
        \\    \\        __/
          \\____\\______/
`;
const WIDTH = 39;

export function* cowsay({ argv }: ProcessStart): Sys<number> {
  const words = argv.slice(1);
  const text =
    words.length > 0 ? words.join(' ') : decodeUtf8(yield* sys.readAll(0, { isHeld: true }));
  const lines: string[] = [''];
  for (const word of text.trim().split(/\s+/)) {
    const line = lines.at(-1)!;
    const longer = line === '' ? word : `${line} ${word}`;
    if (longer.length <= WIDTH || line === '') lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  const width = Math.max(...lines.map((line) => line.length));
  const edges = (i: number) => {
    if (lines.length === 1) return '<>';
    return i === 0 ? '/\\' : i === lines.length - 1 ? '\\/' : '||';
  };
  const body = lines.map((line, i) => `${edges(i)[0]} ${line.padEnd(width)} ${edges(i)[1]}\n`);
  const rule = (mark: string) => ` ${mark.repeat(width + 2)} \n`;
  yield* sys.write(1, `${rule('_')}${body.join('')}${rule('-')}${WHALE}`);
  return 0;
}
