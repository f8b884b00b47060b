import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline';
import { openLab } from '../../labs/texts';
import { lessonOf } from './lesson';
import type { Known } from './line';
import { remarkOn } from './remarks';

const SECOND = 1_000_000;
const node = 'node1';

/** A learner at a lab step. Typing a command returns "tip | suggested command". */
async function learner(id: string, step: number) {
  const lab = (await openLab(id))!;
  const cluster = new InlineCluster({ seed: 1, nodes: 1 });
  cluster.runFor(SECOND);
  const look = () => ({ [node]: cluster.screen(node) });
  const typed: string[] = [];
  return (text: string, more: Partial<Known> = {}): string => {
    const before = look();
    const { stdout, stderr } = cluster.exec(node, text, { timeoutUs: 20 * SECOND });
    cluster.runFor(SECOND);
    typed.push(text);
    const printed = `${stdout}${stderr}[node1] ~ # `;
    const lesson = { ...lessonOf(lab, step, node), typed, isDone: false };
    const remark = remarkOn({ node, text }, { screens: look(), before, printed, lesson, ...more });
    return remark ? `${remark.text} | ${remark.command?.text ?? '^C'}` : '';
  };
}

const offer = (said: string) => said.split(' | ')[1];
const WEB = 'docker run -d --name web nginx';
const SITE = 'docker run -d --name site -p 8080:80 nginx';

test('a command that is not understood is compared with the step’s', async () => {
  const type = await learner('01-first-container', 0);
  expect(type('nginx')).toBe('');
  expect(type('docker run -d --name web')).toBe(
    `The step's command continues with \`nginx\` on the same line: | ${WEB}`,
  );
  expect(type('docker run -D --name web nginx')).toBe(
    `The step's command has \`-d\` where yours has \`-D\`: | ${WEB}`,
  );
  const slips = [
    'docker run',
    'dockerrun -d --name web nginx',
    'docker run -d -- name web nginx',
    'docker run -d --nameweb nginx',
    'docker run -d --name web NGINX',
    'docker run –d —name web nginx',
    `[node1] ~ # ${WEB}`,
    `# ${WEB}`,
  ];
  for (const slip of slips) expect(offer(type(slip)), slip).toBe(WEB);
  expect(type('docker run', { isPast: true })).toBe('');
  expect(type('docker run', { lesson: undefined })).toBe('');
  expect(type('cat nothing')).toBe('');
});

test('offers to recreate a container that differs from the step’s', async () => {
  const type = await learner('01-first-container', 2);
  expect(type('curl localhost:80')).toBe('');
  expect(type('curl localhost:8080')).toBe(
    `Nothing is listening on port 8080 yet. Run this command from the lab first: | ${SITE}`,
  );
  expect(offer(type('docker logs web'))).toBe(WEB);
  expect(type('docker run -d --name Site -p 8080:80 nginx')).toContain(
    `| docker rm -f Site && ${SITE}`,
  );
  type('docker rm -f Site');
  expect(type('docker run -d --name site nginx')).toBe(
    `The step's command also has \`-p 8080:80\`. To recreate the container: | docker rm -f site && ${SITE}`,
  );
  expect(offer(type(SITE))).toBe(`docker rm -f site && ${SITE}`);
  type('docker rm -f site');
  expect(type('docker run --name site -p 8080:80 -d nginx')).toBe('');
  expect(type('docker run -d --name mine nginx')).toBe('');
  expect(offer(type('curl localhost8080'))).toBe('curl localhost:8080');
});

test('suggests what exists instead of something missing', async () => {
  const type = await learner('01-process', 4);
  type('docker run -d --name web nginx:alpine');
  expect(offer(type('docker sp'))).toBe('docker ps');
  expect(offer(type('docker PS'))).toBe('docker ps');
  expect(offer(type('docker logs nginx'))).toBe('docker logs web');
  expect(offer(type('docker rm NAME'))).toBe('docker ps -a');
  expect(offer(type('docker exec web bash'))).toBe('docker exec web sh');
  type('docker stop web');
  expect(offer(type('docker exec web ps'))).toBe('docker start web');
  // The tip must not give away the step's solution.
  expect(type('docker run -d --name calm alpine')).toBe('');
});

test('terminals that accept no commands', async () => {
  const type = await learner('01-process', 4);
  expect(type('echo "web', { printed: '\r\n> ' })).toMatch(/^A quote .* \| \^C$/);
  expect(type('echo "web', { printed: '\r\n> ^C\r\n[node1] ~ # ' })).toBe('');
  const shell = 'docker run --rm -it alpine';
  for (const printed of ['sh: docker: not found\r\n/ # ', '\r\n/ # ^C\r\n/ # '])
    expect(offer(type(shell, { printed }))).toBe('exit');
  expect(type(shell, { printed: 'sh: vim: not found\r\n/ # ' })).toBe('');
  expect(offer(type('docker run --name calm alpine sleep 999', { printed: '\r\n^C' }))).toBe(
    'docker kill calm',
  );
});
