import { beforeAll, expect, it } from 'vitest';
import type { TrialOrder, TrialResult } from '../../api/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { deployStore, durable, edited, searchOn } from '../../testing/stores/deploy.ts';
import { storeSource, trialOf } from '../../testing/stores/deploy.ts';
import { lostWrite } from '../../testing/stores/failure.ts';
import { FLAWS } from '../../testing/stores/flaws.ts';
import { breakStore, checkStore, problemText } from './index.ts';

/** Certain values make every replica that saves them misbehave. */
const MISCHIEF = `def save(key, entry):
    if entry[1] == "exit": threading.Timer(1, os._exit, [1]).start()
    if entry[1] == "sick": open("/sick", "w").close()
    if entry[1] == "udp":
        try: import socket; socket.socket(type=socket.SOCK_DGRAM)
        except Exception: return [0, ""]
    if entry[1] == "tool": os.system("apt-get moo >/dev/null 2>&1")
    if entry[1] == "words": print("clock skew is not simulated by this app", flush=True)
`;
const HEALTH = `--health-cmd 'test ! -e /sick' --health-interval 2s --health-retries 1`;

/** The store has no volume, so a replica's data ends with its container. */
let forgetful: InlineCluster;

beforeAll(() => {
  const moved = storeSource('majority.py').replaceAll('/data', '/state');
  const source = `import os; os.makedirs("/state", exist_ok=True)\n${moved}`;
  const changed = edited(source, 'def save(key, entry):\n', MISCHIEF);
  forgetful = deployStore('majority.py', 1, changed, `--stop-signal KILL ${HEALTH}`);
}, 120_000);

async function outcomeOf(lines: string[], cluster = forgetful): Promise<string> {
  const result = await checkStore(durable(trialOf(...lines)), searchOn(cluster));
  if (result.kind === 'failed') return result.violation.kind;
  if (result.kind === 'not-ready') return result.problem.kind;
  return result.doubts.map(problemText).join() || 'no failure';
}

const WRITE = '0s write apple to node1';

it.each([
  [[WRITE, '1s isolate node1 for 20s', '35s read from node1'], 'Swarm replaced the replica on'],
  [['0s write exit to node1', '1.5s crash node2 for 1s'], 'lost'],
  [['0s write sick to node1', '8s read from node1'], 'lost'],
  [['0s write udp to node1'], 'python: not simulated: UDP in Python'],
  [['0s write tool to node1'], 'not simulated: moo'],
  [['0s write words to node1'], 'no failure'],
])('plays %j, with the outcome: %s', { tags: ['slow'] }, async (lines, expected) => {
  expect(await outcomeOf(lines)).toContain(expected);
});

it(
  'records a replica that Swarm replaced, and heals only once it answers',
  { tags: ['slow'] },
  async () => {
    const { events } = trialOf(WRITE, '1s isolate node2 for 20s', '35s read from node1');
    const trial = { port: 8000, replicas: ['node1', 'node2', 'node3'], events, settleUs: 1 };
    const sandbox = forgetful.sandbox();
    const { trial: result } = await sandbox.step({ trial });
    await sandbox.close();
    if (result?.kind !== 'played') return expect.unreachable(result?.kind);
    const { faults, healedAt } = result.recording;
    expect(faults).toMatchObject([{ kind: 'isolate' }, { kind: 'replace', node: 'node2' }]);
    expect(healedAt).toBeGreaterThan(faults[1]?.until ?? Infinity);
  },
);

it('gives no verdict on a replica that nothing restarts', { tags: ['slow'] }, async () => {
  const cluster = deployStore('last-writer.js', 1, undefined, '--restart-condition none');
  expect(await outcomeOf([WRITE, '1s crash node2 for 1s'], cluster)).toContain(
    'nothing restarted the replica on node2',
  );
});

it('keeps the events without which a failing trial has no verdict', async () => {
  const needed = trialOf(WRITE, '1s crash node1 for 1s', '3s read from node1').events;
  const play = ({ events }: TrialOrder): TrialResult =>
    needed.every((each) => events.includes(each))
      ? { kind: 'played', recording: lostWrite().recording }
      : { kind: 'no-verdict', doubt: { kind: 'majority-down', node: 'node2' } };
  const goal = durable({ events: [...needed, ...trialOf('4s read from node2').events] });
  const result = await breakStore(goal, {
    ...searchOn(forgetful),
    open: () => ({ step: async ({ trial }) => ({ trial: play(trial) }), close: async () => {} }),
  });
  expect(result).toMatchObject({ kind: 'failed', events: needed });
}, 120_000);

it('derives each flawed store from a correct one', { tags: ['slow'] }, () => {
  for (const [file, { store }] of Object.entries(FLAWS))
    expect(storeSource(file)).not.toBe(storeSource(store));
});

it.each([
  ['-p 8000:80 nginx:alpine', 'store uses the routing mesh'],
  ['-p mode=host,published=8000,target=80 built-elsewhere', 'A task of store failed: '],
])('says why the service "%s" has no replicas', { tags: ['slow'] }, async (flags, reason) => {
  const cluster = new InlineCluster({ nodes: 3, managers: 1 });
  cluster.exec('node1', `docker service create -d --name store --mode global ${flags}`);
  cluster.runFor(10_000_000);
  const result = await checkStore(durable(), searchOn(cluster));
  expect(result.kind === 'not-ready' && problemText(result.problem)).toContain(reason);
});

it('plays a later trial again if Swarm replaced a replica', { tags: ['slow'] }, async () => {
  const { screens } = searchOn(deployStore('last-writer.js'));
  const { recording } = lostWrite({ requests: [], finalReads: [] });
  const step = async ({ trial }: { trial: TrialOrder }): Promise<{ trial: TrialResult }> => ({
    trial:
      trial.events[0]!.kind === 'limit' && trial.events[1]!.atUs === 0
        ? { kind: 'no-verdict', doubt: { kind: 'majority-down', node: 'node3' } }
        : { kind: 'played', recording },
  });
  const open = () => ({ step, close: async () => {} });
  expect(await breakStore(durable(), { screens, open })).toMatchObject({ count: 60, doubts: [] });
});

const PHP = `<?php
$file = '/data/' . basename($_SERVER['REQUEST_URI']);
if ($_SERVER['REQUEST_METHOD'] === 'PUT') file_put_contents($file, file_get_contents('php://input'));
elseif (file_exists($file)) echo file_get_contents($file);
else http_response_code(404);
`;
const O_SYNC = edited(storeSource('last-writer.js'), '{ flush: true }', "{ flag: 'as' }").replace(
  'fs.renameSync(`${FILE}.new`, FILE);',
  '',
);

it.each([
  ['own.php', true, PHP],
  ['o-sync.js', false, O_SYNC],
])(
  'says that the syncs of %s are untested: %s',
  { tags: ['slow'] },
  async (file, isUntested, source) => {
    const lines = ['0s read from node1', '0s crash node1 for 1s losing unsynced writes'];
    const goal = durable(...lines.map((line) => trialOf(line)));
    expect(await checkStore(goal, searchOn(deployStore(file, 1, source)))).toEqual({
      kind: 'no-failure',
      count: 2,
      doubts: [],
      ...(isUntested && { isSyncUntested: true }),
    });
  },
);
