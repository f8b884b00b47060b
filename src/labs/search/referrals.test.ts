import { expect, it } from 'vitest';
import { deployStore, PORT, trialOf } from '../../testing/stores/deploy.ts';

/** node2 is the leader. It begins the write of "late", and then refuses it as if it had stepped down. */
const leaderOnly = (refusal: string) => `
const values = new Map();
require('http').createServer((request, response) => {
  const answer = (status, text, headers) => response.writeHead(status, headers).end(text);
  if (process.env.NODE !== 'node2') return ${refusal};
  if (request.method === 'GET') return answer(values.has(request.url) ? 200 : 404, values.get(request.url));
  request.on('data', (data) => {
    if (String(data) === 'late') return setTimeout(() => answer(421), 500);
    values.set(request.url, String(data));
    answer(200);
  });
}).listen(8000);`;

const REDIRECT = "answer(307, '', { Location: 'http://192.168.0.12:8000' + request.url })";

async function follows(refusal: string) {
  const sandbox = deployStore('leader.js', 1, leaderOnly(refusal)).sandbox();
  const { events } = trialOf(
    '0s write apple to node1',
    '1s write late to node2',
    '2s read from node3',
  );
  const replicas = ['node1', 'node2', 'node3'];
  const { trial } = await sandbox.step({ trial: { port: PORT, replicas, events, settleUs: 1 } });
  await sandbox.close();
  if (trial?.kind !== 'played') return expect.unreachable(JSON.stringify(trial));
  expect(trial.recording.requests.filter(({ phase }) => phase === 'planned')).toMatchObject([
    { node: 'node2', value: 'apple', isAnswered: true, referrals: ['node1'] },
    { node: 'node2', value: 'late', isAnswered: false, referrals: ['node2'] },
    {
      node: 'node2',
      value: 'apple',
      isAnswered: true,
      referrals: expect.arrayContaining(['node3']),
    },
  ]);
}

it('follows a redirect, but never repeats a write that was refused late', () => follows(REDIRECT));

it.each(["answer(503, 'Not the leader')", 'answer(421)'])(
  'asks the other replicas after %s',
  { tags: ['slow'] },
  follows,
);
