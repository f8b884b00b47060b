import { expect, test } from 'vitest';
import { deepClone, RandomStream } from '../../lib/base/index.ts';
import { parseScript, Player, problemText, TIMING, type Action, type Effect } from './index.ts';

const parse = (text: string, dialect = {}) =>
  parseScript(text.split('\n'), dialect).map(({ value }) => value);

test.each(['90', '90s', '90 s', '90 seconds', 'sleep 90', '1.5m', '+90s', '90000ms', '.025h'])(
  'wait %s',
  (time) => expect(parse(`wait ${time}`)).toEqual([{ kind: 'pause', seconds: 90 }]),
);

test('named shells are numbered on each node', () => {
  expect(parse('node1/b$ a\nnode2/log$ a\nNode1/c$ a\nnode1/b$ a')).toEqual(
    parse('node1:2$ a\nnode2:2$ a\nnode1:3$ a\nnode1:2$ a'),
  );
});

test.each(['date> file', 'top&', 'wait', 'until true; do :; done', 'echo ${leader}'])(
  '%s is a bare command',
  (text) =>
    expect(parse(text, { defaultNode: 'node2' })).toEqual([
      { kind: 'command', command: { node: 'node2', text } },
    ]),
);

test('a bare redirection is a command of its own', () =>
  expect(parse('date\n> file', { defaultNode: 'node2' })).toMatchObject([
    { command: { text: 'date' } },
    { command: { text: '> file' } },
  ]));

const PIECES = [
  'node1',
  'leader',
  'node9',
  ':2',
  '/b',
  '$ ',
  '& ',
  '> ',
  '^ ',
  '^C',
  '"',
  '\\',
  ' ',
  '\n',
  '\n',
  '\t',
  '#',
  '.',
  '5',
  'ms',
  'ok ',
  'constructor',
  '\u2028',
];
const LINES = [
  'node1$ echo {Worker-Token} {leader}',
  'leader& top',
  'node1^ Tab',
  'wait 1.5s',
  'wait node2 ok true',
  'wait lost',
  'chaos crash {leader}',
  '> more',
];

/** Answers at random. With `copies`, a clone takes over before each effect. */
function effectsOf(action: Action, seed: number, copies: boolean) {
  const random = new RandomStream(seed, 'answers');
  let player = new Player(action, { ...TIMING, patienceUs: 3 }, 0);
  const effects: Effect[] = [];
  for (;;) {
    if (copies) player = deepClone(player);
    const effect = player.next(['node1', 'node2']);
    if (!effect) return { effects, failure: player.failure };
    player.answer({ isOk: random.below(4) > 0, text: 'node2' }, effects.push(effect));
  }
}

test('a damaged script gives errors or actions, and a clone plays them the same way', () => {
  const random = new RandomStream(1, 'scripts');
  const kinds = new Set<string>();
  for (let round = 0; round < 600; round++) {
    let text = [0, 1, 2].map(() => random.pick(LINES)).join('\n');
    for (let edits = random.below(4); edits > 0; edits--) {
      const at = random.below(text.length);
      text = text.slice(0, at) + random.pick(PIECES) + text.slice(at + random.below(3));
    }
    const lines = text.split('\n');
    const parsed = parseScript(lines);
    const dropped = lines.filter(
      (line, i) => /^\s*[^\s#>]/.test(line) && !parsed.some(({ at }) => at === i),
    );
    expect(dropped, text).toEqual([]);
    for (const { value } of parsed) {
      kinds.add(value.kind);
      if (value.kind === 'invalid') {
        expect(problemText(value.problem)).toMatch(/^(not understood|unknown)/);
        continue;
      }
      const played = effectsOf(value, round, false);
      expect(effectsOf(value, round, true), text).toEqual(played);
      expect(JSON.stringify(played.effects), text).not.toMatch(
        /\{worker-token\}| \{leader\}|"node":"leader"|null/i,
      );
    }
  }
  expect(kinds.size).toBe(6);
});
