import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { NEWEST_VERSION } from '../../api/versions/index.ts';
import { DEMOS, demoNamed } from '../../host/index.ts';
import { createHost } from '../../host/create.ts';
import type { Fork } from '../../model/index.ts';
import { readGolden } from '../../testing/compatibility/golden.ts';
import { IS_GATE } from '../../testing/sample.ts';
import { Problems } from '../format/problems.ts';
import { playBoth, playSide } from './play-sides.ts';
import { damageOf, prepareDemo } from './play-what-if.ts';
import { readDemo } from './read-demo.ts';
import { readWhatIf, withoutWords } from '../format/what-if.ts';

const host = createHost('inline', {
  seed: 1,
  nodes: 1,
  hub: 'real',
  paused: true,
  engineVersion: NEWEST_VERSION,
});
const started = host.start();
afterAll(() => host.stop());
afterEach(() => void vi.restoreAllMocks());

async function play(name: string, text = demoNamed(name)!.whatIf): Promise<[Fork, Fork]> {
  await started;
  await prepareDemo(host, demoNamed(name)!, 1);
  const whatIf = readWhatIf(text.split('\n'))!;
  const value = whatIf.parameter?.value ?? 0;
  return (await playBoth(host, whatIf, value)) as [Fork, Fork];
}

const damage = (fork: Fork) => damageOf(fork).value;
const duration = ({ commands: [write] }: Fork) => write!.end!.at - write!.at;

/**
 * The expected result of each demo's what-if, as a comparison of the unchanged (left) and the changed (right)
 * cluster.
 */
const LESSONS: Readonly<Record<string, (left: Fork, right: Fork) => boolean>> = {
  'leader-crash': (left, right) => damage(left) >= 9 && damage(right) < damage(left),
  'four-managers': (left, right) => damage(left) === 20 && damage(right) === 20,
  'slow-network': (left, right) => duration(left) < 100_000 && duration(right) > 800_000,
  'lossy-network': (left, right) => damage(left) === 0 && damage(right) > 0,
  'worker-crash': (left, right) => damage(left) > 0 && damage(right) > 0,
  'no-rebalancing': (left, right) => damage(right) > damage(left),
  'container-killed': (left, right) => damage(right) > damage(left) + 10,
  'registry-down': (left, right) => damage(left) > 50 && damage(right) === 0,
  'bad-update': (left, right) => damage(left) > 50 && damage(right) === 0,
  'too-few-replicas': (left, right) => damage(left) > 50 && damage(right) === 0,
  'overloaded-survivors': (left, right) => damage(left) > 150 && damage(right) < damage(left) / 3,
  'retry-storm': (left, right) => damage(left) > 90 && damage(right) < damage(left) / 2,
  'busy-but-healthy': (left, right) => damage(left) > 20 && damage(right) === 0,
  'noisy-neighbor': (left, right) => damage(left) > 50 && damage(right) === 0,
};

test('every built-in what-if has a lesson', () => {
  const names = DEMOS.flatMap(({ name, whatIf }) => (whatIf === '' ? [] : name));
  expect(names).toEqual(Object.keys(LESSONS));
});

test('every built-in what-if asks a question, says what happens, and ends with a reason', () => {
  for (const name of Object.keys(LESSONS)) {
    const { words, parameter } = readWhatIf(demoNamed(name)!.whatIf.split('\n'))!;
    expect(words.ask, name).toMatch(/^What if .*\?$/);
    expect(Object.keys(words), name).toEqual([
      'ask',
      'caption',
      ...(parameter ? ['slider'] : []),
      'why',
    ]);
  }
});

test('the golden what-if keeps its words', () => {
  const demo = readDemo('x', readGolden('samples', 'what-if-demo.md'))?.demo;
  expect(readWhatIf(demo!.whatIf.split('\n'))?.words).toEqual({
    ask: 'What if the timeout were {seconds} seconds?',
    caption: 'The leader loses power.',
    slider: 'Timeout in seconds',
    why: 'Followers wait for a whole timeout.',
  });
});

test('the lines for readers need format 2, and an edit drops them', () => {
  const text = 'A | B\r\nWhy: Queues | timeouts.\r\nwait 5s';
  expect(readWhatIf(text.split('\n'))?.words).toEqual({ why: 'Queues | timeouts.' });
  expect(readWhatIf(text.split('\n'), 1, new Problems(''), 1)).toBeUndefined();
  expect(withoutWords(text)).toBe('A | B\r\nwait 5s');
});

// The what-ifs about load are long, and their demos show the gate the same effects.
const played = Object.keys(LESSONS).filter((name) => !IS_GATE || demoNamed(name)!.group !== 'Load');

test.each(played)('%s', { tags: ['slow'] }, async (name) => {
  const [left, right] = await play(name);
  expect(LESSONS[name]!(left, right), `${damage(left)} and ${damage(right)}`).toBe(true);
});

test(
  'without a change both sides are identical, and the cluster itself is untouched',
  { tags: ['slow'] },
  async () => {
    const text = 'A | B\nchaos loss all 20%\nchaos crash node1\nwait 30s';
    const [left, right] = await play('split-vote', text);
    expect(right.frames).toEqual(left.frames);
    expect(left.frames.at(-1)).not.toEqual(left.frames[0]);
    const hash = await host.traceHash();
    await playSide(host, readWhatIf(text.split('\n'))!, true, 0);
    expect(await host.traceHash()).toBe(hash);
    const wrong = (lines: string) =>
      playSide(host, readWhatIf(`A | B\n${lines}\nwait 1s`.split('\n'))!, true, 0);
    await expect(wrong('node9$ true')).rejects.toThrow('There is no node9');
    await expect(wrong('chaos election-timeout 1s')).rejects.toThrow('from 2 to 60');
    await expect(wrong('change node1$ false')).rejects.toThrow('"false" failed');
  },
);

/** Plays a what-if on a clock that moves with each reading, and keeps what the page would get on the way. */
async function stream(lines: string) {
  await started;
  await prepareDemo(host, demoNamed('split-vote')!, 1);
  const whatIf = readWhatIf(`A | B\n${lines}`.split('\n'))!;
  let now = performance.now();
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 2));
  const seen: (readonly Fork[])[] = [];
  const result = playBoth(host, whatIf, 0, {
    onNews(read) {
      const { forks } = read();
      if (forks) seen.push(forks);
    },
  });
  return { whatIf, seen, result };
}

test(
  'both sides arrive in step, and are the same as when each runs alone',
  { tags: ['slow'] },
  async () => {
    const { whatIf, seen, result } = await stream(
      'change chaos loss all 20%\nwait 2s\nwatch\nchaos crash node1\nnode2$ sleep 5\nwait 10s',
    );
    const whole = await result;
    vi.restoreAllMocks();
    const lengths = seen.map((forks) => forks.map(({ frames }) => frames.length));
    expect(Math.max(...lengths[0]!)).toBeLessThan(10);
    expect(Math.max(...lengths.map(([left, right]) => Math.abs(left! - right!)))).toBeLessThan(10);
    for (const [side, { frames, commands }] of whole.entries()) {
      expect(await playSide(host, whatIf, side === 1, 0)).toMatchObject({ frames, commands });
      const early = seen[0]![side]!;
      expect(early.frames).toEqual(frames.slice(0, early.frames.length));
      expect([early.commands[0]!.end, commands[0]!.end?.isOk]).toEqual([undefined, true]);
    }
  },
);

test('no frame is shown after a change that failed', { tags: ['slow'] }, async () => {
  const { seen, result } = await stream('change node1$ false\nwait 1s\nwatch\nwait 5s');
  await expect(result).rejects.toThrow('"false" failed');
  expect(seen).toEqual([]);
});

test.each([
  ['chaos crash node1\nwait 5s', 1, 'titles of both sides'],
  ['A | B\ndocker ps\nwait 5s', 2, 'not understood'],
  ['A | B\nchange wait 5s\nwait 5s', 2, 'not understood'],
  ['A | B\nparameter n 9 from 1 to 5\nwait 5s', 2, 'not understood'],
  ['A | B\nchaos crash node1', 1, 'wait 30s'],
  ['A | B\nwait 5s\nchaos crash node1', 1, 'wait 30s'],
  ['A | B\nwatch\nwait lost\nwait 5s', 3, 'share one clock'],
  ['A | B\nparameter n 1 from 1 to 400\nwait {n}s', 1, 'up to 300 seconds'],
  ['A | B\nwhy: One.\nwhy: Two.\nwait 5s', 3, 'only one "why:"'],
  ['A | B\nbecause: One.\nwait 5s', 2, 'not understood'],
  ['A | B\nslider: Replicas\nwait 5s', 1, 'needs a line such as "parameter'],
  [`A | B\nwhy: ${'x'.repeat(301)}\nwait 5s`, 2, '300 characters'],
  ['A | B\nwait 301s', 1, 'up to 300 seconds'],
  [`A | B${'\nwait 1s'.repeat(51)}`, 1, 'at most 50 lines'],
])('%j is refused', (text, line, message) => {
  const problems = new Problems('');
  expect(readWhatIf(text.split('\n'), 1, problems)).toBeUndefined();
  expect(problems.all[0]).toMatchObject({ line, text: expect.stringContaining(message) as string });
});
