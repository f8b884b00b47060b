// node run-all.mjs WORKDIR ASSETS LANES FILTER ROUND   records scenarios/*.txt into this repository's recordings (round 1) or WORKDIR/second (round 2)
import fs from 'node:fs';
import path from 'node:path';
import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
const BASE = +(process.env.LANEBASE || 0);
const [, , W, A, LANES = '2', FILTER = '.', ROUND = '1'] = process.argv;
const here = path.dirname(fileURLToPath(import.meta.url));
const dirs = (process.env.SCENARIOS || path.join(here, '../transcript/scenarios')).split(':');
const OUT = process.env.OUT || path.join(here, '../transcript');
const re = new RegExp(FILTER);
const todo = dirs
  .flatMap((d) =>
    fs
      .readdirSync(d)
      .filter((f) => f.endsWith('.txt') && re.test(f))
      .map((f) => path.join(d, f)),
  )
  .sort();
fs.mkdirSync(path.join(W, 'second'), { recursive: true });
fs.mkdirSync(path.join(W, 'logs'), { recursive: true });
let failed = 0;
await Promise.all(
  Array.from({ length: +LANES }, async (_, k) => {
    let f;
    while ((f = todo.shift())) {
      const base = path.basename(f, '.txt');
      const out =
        ROUND === '1' ? path.join(OUT, base + '.json') : path.join(W, 'second', base + '.json');
      const log = fs.openSync(path.join(W, 'logs', `${base}.${ROUND}.log`), 'w');
      const p = spawn(
        process.execPath,
        [
          path.join(here, 'record.mjs'),
          '--prefix',
          `orc${ROUND}${k + BASE}`,
          '--dir',
          path.join(W, `lane${ROUND}${k + BASE}`),
          '--assets',
          A,
          '--out',
          out,
          f,
        ],
        { stdio: ['ignore', log, log] },
      );
      const code = await new Promise((r) => p.on('close', r));
      const tail = fs
        .readFileSync(path.join(W, 'logs', `${base}.${ROUND}.log`), 'utf8')
        .trim()
        .split('\n')
        .at(-1);
      console.log(code ? 'BAD ' : 'ok  ', tail);
      if (code) failed++;
    }
  }),
);
console.log(failed ? `${failed} scenarios with problems` : 'all recorded');
process.exit(failed ? 1 : 0);
