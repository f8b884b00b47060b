import { beforeAll, describe, expect, test } from 'vitest';
import { inlineMachines } from '../../bin/labs/inline-machines.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { ALL_CONDITIONS, type LabView } from '../../sim/conditions/index.ts';
import { labCluster } from '../../testing/lab-cluster.ts';
import { ownLab, ownVariation } from '../../testing/own-labs.ts';
import { FORMAT_2_SENTENCES, parseCheck } from '../format/check.ts';
import { reasonText } from '../translation/check-words.ts';
import type { Lab } from '../lab/lab.ts';
import { scriptCommand, scriptKey } from './script.ts';
import { SENTENCE_EXAMPLES } from '../authoring/sentence-forms.ts';
import { Learner } from '../authoring/verify.ts';
import { observationsIn, scriptResult } from './observation.ts';

const cluster = new InlineCluster({ seed: 1, nodes: 3, hub: 'real' });
const views: LabView[] = [{ screens: {}, printed: {} }];

beforeAll(() => {
  const look = () => {
    cluster.runFor(5 * SECOND_US);
    const screens = Object.fromEntries(cluster.nodes.map((node) => [node, cluster.screen(node)]));
    views.push({
      screens,
      printed: {},
      commands: cluster.commands(),
      requests: cluster.requests(),
    });
  };
  look();
  const token = cluster.exec(
    'node1',
    `{ docker swarm init --advertise-addr eth0; docker volume create data; docker network create front
    docker run -d --name web -p 8080:80 -p 9090:81 nginx:alpine; docker tag nginx:alpine app:1
    docker service create -d --name web -p 80:80 nginx:alpine
    echo x | docker secret create password -
    chaos traffic 5; } >&2; docker swarm join-token -q manager`,
  ).stdout;
  cluster.exec('node2', `docker swarm join --token ${token.trim()} node1`);
  look();
  cluster.exec('node1', 'docker service update -d --force web; chaos crash node3');
  look();
});

const reasonFor = (sentence: string, view: LabView) =>
  reasonText(parseCheck(sentence)!.evaluate(view));

describe('a sentence', () => {
  const OPPOSITES = [
    ['exists on', 'is gone from'],
    ['exists', 'is gone'],
    [' is in ', ' is not in '],
    ['has no tasks', 'has tasks'],
    ['switched off', 'switched on'],
    ['node2', 'node1'],
    ['node1', 'node3'],
    ['3/3', '1/2'],
    ['c1', 'web'],
  ] as const;
  const examples = [...ALL_CONDITIONS, ...FORMAT_2_SENTENCES].map(([example]) => example);
  const forms = [...SENTENCE_EXAMPLES, ...examples, 'leader while node1 is switched off'].flatMap(
    (example) => [example, ...OPPOSITES.map(([a, b]) => example.replace(a, b))],
  );

  test('always says why it is unmet', () => {
    const silent = [...new Set(forms)].filter((sentence) => {
      const check = parseCheck(sentence);
      // These have no result until their caller has run them.
      if (!check || check.script || check.survival || check.store) return false;
      return views
        .map((view) => check.evaluate(view))
        .some((result) => !result.done && !reasonText(result));
    });
    expect(silent).toEqual([]);
  });

  test.each([
    ['service web is gone', 'true', "it's still there"],
    ['service web is scaled to 4', 'true', "it's scaled to 1"],
    ['leader while node3 is switched on', 'true', 'also needed: node3 is switched on'],
    ['node1 ran "docker top"', 'docker ps', 'no command on node1 has done this yet'],
    ['node1 ran "docker top"', 'docker top nothing', 'the command failed'],
    ['node1 ran "docker top" and printed "x1"', 'docker top web', "the output didn't show it"],
    ['node1 got an answer from port 9090', 'curl node1:1', "node1 hasn't sent that request yet"],
    [
      'node1 got an answer from port 9090',
      'curl localhost:9090',
      'the request to port 9090 was reset',
    ],
  ])('"%s", after `%s`: %s', (sentence, line, reason) => {
    const copy = cluster.clone();
    copy.exec('node1', line);
    expect(reasonFor(sentence, { ...views.at(-1)!, commands: copy.commands() })).toBe(reason);
  });
});

describe('a script', () => {
  test.each([
    ['ok echo the answer is 42; false', 'the check ran and failed'],
    [
      'ok echo "unmet: <b>it</b> is red"; echo unmet: later; curl -s localhost:1',
      '<b>it</b> is red',
    ],
    ['ok echo unmet: nothing', ''],
    ['ok curl -s localhost:1 | grep x', 'the request to port 1 was refused'],
    ['ok curl -sf localhost:8080/missing', 'the request to port 8080 got HTTP status 404'],
    ['ok curl -s localhost:8080 | grep Open', 'port 8080 answers, but not as this step needs'],
    ['ok docker port shop 2>/dev/null | grep 80', 'No such container: shop'],
    ['ok docker service inspect shop', 'no such service: shop'],
    ['ok ! docker port shop && docker ps | grep shop', 'the check ran and failed'],
    ['ok docker run --rm alpine sh -c "echo Error: 42 >&2; false"', 'the check ran and failed'],
    ['volume data is gone from node1', "it's still there"],
  ])('%s: %s', async (sentence, reason) => {
    const script = parseCheck(sentence)!.script!;
    const command = scriptCommand(script.text);
    const answer = await inlineMachines(cluster).attempt('node1', command, 20 * SECOND_US);
    const scripts = { [scriptKey(script)]: scriptResult(answer) };
    expect(reasonFor(sentence, { screens: {}, printed: {}, scripts })).toBe(reason);
  });

  test('on a real node has only its output', () => {
    const stdout = 'Error response from daemon: No such container: web\r\n';
    expect([
      scriptResult({ exitCode: 1, stdout }),
      scriptResult({ exitCode: 1, stdout: `${stdout}42\r\n` }),
      scriptResult({ exitCode: 1, stdout: 'unmet: it is red\r\nmore\r\n' }),
      scriptResult({ exitCode: undefined, stdout: '' }),
    ]).toEqual([
      { kind: 'docker-error', text: 'No such container: web' },
      { kind: 'script-failed' },
      { kind: 'script-said', text: 'it is red' },
      { kind: 'script-timed-out' },
    ]);
  });

  test('has texts to translate', () => {
    const script = `unmet() { echo "unmet: $*"; }; unmet "it isn't up"; echo 'unmet: its size: '$n`;
    expect(observationsIn(script)).toEqual(["it isn't up", 'its size']);
  });
});

describe('a task', () => {
  class Tester extends Learner {
    async observe(): Promise<string> {
      await this.look(true);
      // Most looks run no scripts.
      await this.look(false);
      return reasonText(this.progress.results[0]!);
    }

    run(node: string, text: string) {
      return this.playLine(this.lab.steps[0]!, { kind: 'command', command: { node, text } });
    }
  }

  /** The observation on arrival, and after each line. */
  async function observed(lab: Lab, node: string, ...lines: string[]) {
    const learner = new Tester(lab, labCluster(lab));
    await learner.begin();
    const seen = [await learner.observe()];
    for (const line of lines) {
      await learner.run(node, line);
      seen.push(await learner.observe());
    }
    return seen;
  }
  const WRONG_PORT = 'docker run -d --name shop -p 8080:8080 nginx';

  test(
    'says nothing before an attempt, and then follows each one',
    { tags: ['slow'] },
    async () => {
      const lines = ['docker ps', WRONG_PORT, 'docker rm -f shop'];
      expect(await observed(ownLab('publish-a-port'), 'node1', ...lines)).toEqual([
        '',
        '',
        'the request to port 8080 was reset',
        'the request to port 8080 was refused',
      ]);
    },
  );

  test('says nothing in an exam', { tags: ['slow'] }, async () => {
    const exam = { ...ownLab('publish-a-port'), isExam: true };
    expect(await observed(exam, 'node1', WRONG_PORT)).toEqual(['', '']);
  });

  test('tells a new service from the one that had to be kept', { tags: ['slow'] }, async () => {
    const line =
      'docker swarm leave --force; docker swarm init; docker service create -d --name blog --replicas 2 nginx';
    expect(await observed(ownVariation('recover-quorum', 2), 'node2', line)).toEqual([
      '',
      'this is a new service, not the original blog',
    ]);
  });
});
