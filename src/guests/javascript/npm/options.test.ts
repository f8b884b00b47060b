import { expect, test } from 'vitest';
import { parseCommandLine } from './command-line.ts';
import { NPM_OPTIONS } from './options.ts';
import real from '../testdata/npm-options.json' with { type: 'json' };

test('every option of npm 11.21 has a row, which says whether it takes a value', () => {
  const named = (isValued: boolean) =>
    Object.keys(NPM_OPTIONS)
      .filter((name) => NPM_OPTIONS[name]!.isValued === isValued)
      .sort();
  expect(named(true)).toEqual(real.valued.split(' ').sort());
  expect(named(false)).toEqual(real.switches.split(' ').sort());
});

test.each([
  ['i -DE a', 'i a', '--save-dev --save-exact'],
  ['--omit dev ci --prod', 'ci', '--omit=dev --production'],
  ['i --audit false --fund=false --save=true', 'i', '--no-audit --no-fund --save'],
  ['run dev --host -- --port 80', 'run dev --port 80', '--host'],
  ['run -s build -C web', 'run build', '--loglevel=silent --prefix=web'],
])('npm %s', (line, words, flags) => {
  expect(parseCommandLine(line.split(' '), false)).toEqual({
    words: words.split(' '),
    flags: flags.split(' '),
  });
});

test('the options of npx end at the program', () => {
  expect(parseCommandLine('-y -p a tool -v'.split(' '), true)).toEqual({
    words: ['tool', '-v'],
    flags: ['--yes', '--package=a'],
  });
});
