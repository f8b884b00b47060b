import { expect, it } from 'vitest';
import { parseRun } from '../../host/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import {
  deployStore,
  durable,
  searchOn,
  storeSource,
  trialOf,
} from '../../testing/stores/deploy.ts';
import { playSurvivals } from '../checks/survival-runs.ts';
import { storeCheck } from '../checks/store-sentence.ts';
import { breakStore, checkStore, problemText, trialText, violationText } from './index.ts';

const SPLIT = ['0s isolate node1 for 6s', '0s write plum to node1', '2s write pear to node2'];

it('shrinks a stored trial, and saves a run that replays', { tags: ['slow'] }, async () => {
  const cluster = deployStore('two-primaries.py');
  const goal = durable(trialOf(...SPLIT, '1s read from node2'));
  const result = await breakStore(goal, searchOn(cluster));
  if (result.kind !== 'failed') return expect.unreachable(result.kind);
  expect(trialText(result.events)).toBe(SPLIT.join('\n'));
  expect(violationText(result.violation)).toBe(
    'node2 said that “pear” was saved. Later, every replica returned “plum”.',
  );
  const copies = [...result.relevant.messages].filter(({ method }) => method === 'POST');
  expect(copies).toContainEqual(
    expect.objectContaining({ from: 'node1', to: 'node3', body: '[1, "plum"]' }),
  );
  const files = result.recording.files?.filter(({ node }) => node === 'node2');
  expect(files?.slice(0, 2).map(({ text }) => text)).toEqual(['1 pear', '1 plum']);
  const replayed = InlineCluster.replay(parseRun(result.recording.run ?? '')!, {});
  const answers = replayed.chaos('traffic status').text;
  expect(answers).toMatch(/GET \/kv\/fruit\d+ to node3: 200 "plum"/);

  const stop = new AbortController();
  const stopped = { ...searchOn(cluster), signal: stop.signal, onProgress: () => stop.abort() };
  await expect(breakStore(goal, stopped)).rejects.toThrow('aborted');
});

it('passes a goal whose trials the store survives, but not the opposite goal', async () => {
  const cluster = deployStore('majority.py');
  const checks = [false, true].map((expectsFailure) => ({
    sentence: '',
    ...storeCheck({ ...durable(), expectsFailure }, [trialOf(...SPLIT)]),
  }));
  const { screens } = searchOn(cluster);
  const scripts = await playSurvivals(checks, screens, () => cluster.sandbox());
  expect(checks.map((check) => check.evaluate({ screens, scripts, printed: {} }))).toMatchObject([
    { done: true },
    { done: false, reason: { kind: 'store-held', count: 1 } },
  ]);
}, 120_000);

const READ = 'def read(key):\n';

it.each([
  [
    'hangs',
    READ,
    `${READ}    threading.Event().wait()\n`,
    "node1 didn't answer GET /kv/KEY within 5 seconds.",
  ],
  [
    'never waits',
    READ,
    `${READ}    while True: os.stat('/'); threading.Event().wait(0.00001)\n`,
    'too much work',
  ],
  [
    'crashes',
    READ,
    `${READ}    os._exit(1)\n`,
    'node1 closed the connection before it had answered GET /kv/KEY.',
  ],
  [
    'answers garbage',
    'self.answer(*read(self.key()))',
    'self.wfile.write(b"\\0?!\\n\\n")',
    "node1 answered GET /kv/KEY with “?!”, which isn't HTTP.",
  ],
  ['has no PUT', 'do_PUT', 'do_PATCH', 'node1 answered PUT /kv/KEY with status 501.'],
  [
    'wraps the value',
    '(200, value)',
    '(200, json.dumps([value]))',
    'Later, node1 returned “["test"]”.',
  ],
  [
    'tries UDP when it starts, and ignores the error',
    READ,
    `import socket\ntry: socket.socket(type=socket.SOCK_DGRAM)\nexcept Exception: pass\n${READ}`,
    'not simulated: UDP in Python',
  ],
])('says what is wrong with a store that %s', { tags: ['slow'] }, async (_, old, changed, text) => {
  const source = storeSource('majority.py').replace(old, changed);
  const result = await checkStore(durable(), searchOn(deployStore('majority.py', 1, source)));
  expect(result.kind === 'not-ready' && problemText(result.problem)).toContain(text);
});
