/** An offline server as a student meets it: a lab on more nodes than it needs, and downloads that fail. */
import { expect, test } from '@playwright/test';
import { openPage } from '../helpers/terminal.ts';
import { FLAGS, joinLink } from './address.ts';
import { Student } from './student.ts';

test.use({ viewport: { width: 1366, height: 657 }, actionTimeout: 20_000 });

test('the first lab has its browser on a cluster of several nodes', async ({ page }) => {
  const student = new Student(page);
  await openPage(page, `${joinLink()}&nodes=2&lab=01-first-container`);
  await student.run('docker run -d --name web nginx');
  await student.next();
  await student.run('docker run -d --name site -p 8080:80 nginx');
  await expect(page.getByRole('figure', { name: /^Web page at/ })).toContainText('Welcome');
  await student.look('the browser');
});

const build = (image: string, step: string, kit = 0) =>
  `printf 'FROM ${image}\\n${step}\\n' >Dockerfile; export DOCKER_BUILDKIT=${kit}; docker build .`;

const FAILURES = [
  ['docker run hello-world', /--online images/],
  ['docker pull redis:alpine', /--online images/],
  ['docker pull ghcr.io/x/y', /reach ghcr\.io.*--online web/],
  ['git clone https://github.com/x/y', /reach github\.com.*--online web/],
  [build('node:22', 'RUN true'), /--online images/],
  [build('python', 'RUN pip install requests'), /No matching distribution[^]*--online web/],
  [build('alpine', 'RUN apk add curl'), /apk: not found[^]*--online web/],
  [build('node:22', 'RUN true', 1), /--online images/],
  [build('python', 'RUN pip install requests', 1), /No matching distribution[^]*--online web/],
  [build('alpine', 'RUN wget example.com', 1), /reach example\.com.*--online web/],
  ['docker run -u 100000 alpine id', /up to 65535/],
  ['docker run -d --ulimit memlock=-1 nginx', /can't raise a ulimit/],
  [`docker run python python -c 'b"a" * 1300000000'`, /--memory/],
  ['docker create --name web nginx; docker run --name web nginx', /named web already existed/],
  // Each failed container has its own Why? button in the picture.
  ['docker container prune -f; docker swarm init --advertise-addr eth0', undefined],
  ['docker service create -d --name a node:22; sleep 5', /--online images/],
  [
    'docker service rm a; docker service create -d ghcr.io/x/y; sleep 5',
    /reach ghcr\.io.*--online web/,
  ],
] as const;

test('Why? names the option or the limit behind a failure', async ({ page }) => {
  test.skip(/--online|--driver/.test(FLAGS), 'These are the failures of offline, local nodes.');
  const student = new Student(page);
  await openPage(page, `${joinLink()}&nodes=1&lab=`);
  for (const [line, cause] of FAILURES) {
    await student.run(line);
    if (cause) await student.why(cause);
  }
});
