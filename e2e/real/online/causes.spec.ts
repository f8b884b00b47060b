/** Tests of a student's messages with `--online images`, on real engines. They run only inside sandbox.sh. */
import { rmSync, writeFileSync } from 'node:fs';
import { expect as patient, test } from '@playwright/test';
import { openPage } from '../../helpers/terminal.ts';
import { openView } from '../../helpers/views.ts';
import { play, playSequel } from '../play.ts';
import { Student } from '../student.ts';
import { publishSmall } from './content.ts';
import { linkOf, requests, start, withInternet } from './harness.ts';
import { FAULT } from './places.ts';

const expect = patient.configure({ timeout: 15_000 });

withInternet();
test.use({ viewport: { width: 1366, height: 657 }, actionTimeout: 20_000 });

test("the images lab passes, although upstream's Python has no Flask", async ({ page }) => {
  publishSmall('library/python:3.13-alpine');
  publishSmall('library/python:3.12-alpine');
  await start(['--online', 'images']);
  const student = new Student(page);
  await openPage(page, `${linkOf('student')}&nodes=1&lab=02-images`);
  await play(page, '02-images');
  await playSequel(page, '02-images-in-layers');
  expect(requests().join()).not.toContain('3.13-alpine');
  expect(await student.run('docker run --rm python:3.12-alpine')).toContain('Hello from library');

  await student.run('docker build -q -t again .');
  await openView(page, 'Layers');
  await expect.soft(page.getByText('FROM python:3.13-alpine').first()).toBeVisible();
  await student.look('Layers');
  await expect.soft(page.locator('.layers-caption')).not.toContainText('MB of files');

  // The sequel is finished, so the plain link goes on to the next lab.
  await openPage(page, linkOf('student'));
  await expect(student.guide).toContainText('the best use of the build cache');
});

test('Why? names the cause of a failed pull', async ({ page }) => {
  for (const name of ['alpine', 'ubuntu', 'debian', 'httpd']) publishSmall(`library/${name}`);
  publishSmall('other/chip', 's390x');
  await start(['--online', 'images', '--pulls', '3']);
  const student = new Student(page);
  const fails = async (line: string, cause: RegExp) => {
    await student.run(line);
    await student.why(cause);
  };
  await openPage(page, `${linkOf('student')}&nodes=1&lab=`);
  await student.run('docker swarm init --advertise-addr eth0');

  writeFileSync(FAULT, '429');
  await fails('docker pull ubuntu', /reached Docker Hub's pull limit/);
  await student.run('docker pull alpine');
  await expect.soft(student.adviser).toContainText(/alpine:latest.*built-in image.*pull limit/);
  await student.look('the notice');
  await fails('docker run alpine apk add curl', /built-in images[^]*docker pull alpine again/);
  await fails('docker run -it --rm alpine bash', /no program named bash/);
  await fails('docker service create -d --name u ubuntu sleep 99; sleep 5', /pull limit/);
  await student.run('docker service rm u');
  writeFileSync(FAULT, '503');
  await fails('echo FROM node:22 >Dockerfile; docker build .', /couldn't download node:22/);
  rmSync(FAULT);

  // Docker 20.10 gets the manifests, but can't read their format.
  expect
    .soft(await student.run('docker manifest inspect debian | tail -n 5'))
    .toMatch(/}|vnd\.oci/);
  await student.run('docker pull debian');
  await fails('docker pull debian:bookwrom', /tag debian:bookwrom doesn't exist/);
  await fails('docker run other/chip', /no variant for Linux on this server's CPU/);
  for (const name of ['a/one', 'a/two', 'a/three']) publishSmall(name);
  await fails('docker pull a/one; docker pull a/two; docker pull a/three', /--pulls/);
});

test('the page says what happened on the nodes', async ({ page }) => {
  await start(['--online', 'images']);
  const student = new Student(page);
  await openPage(page, `${linkOf('student')}&nodes=1&lab=01-first-container&managers=1`);
  await expect.soft(page.getByText('managers has no effect on real engines')).toBeVisible();
  await student.run('docker run -d --name web nginx');
  await student.look('the notice in a lab');
  await student.next();
  await student.run('docker run -d --name site -p 8080:80 nginx');
  await expect(page.getByRole('figure', { name: /^Web page at/ })).toContainText('Welcome');
  const logged = await student.run(
    'curl -so /dev/null localhost:8080; docker logs site | grep -c GET',
  );
  expect.soft(logged).toMatch(/^1$/m);

  await openPage(page, `${linkOf('student')}&lab=03-qorum`);
  await expect.soft(page.getByText('no lab named 03-qorum')).toBeVisible();
  await openPage(page, linkOf('student'));
  await expect.soft(student.guide).toContainText('Last time you reached step 2');
  await openView(page, 'Overview');
  await student.run('docker swarm init --advertise-addr eth0');
  await student.run(
    'docker service create -d --name app --health-cmd false --health-interval 1s nginx',
  );
  await expect(student.story).toContainText('fails its health check', { timeout: 20_000 });
  await expect.soft(student.story).not.toContainText('code 0');
  await student.look('the story');
  await student.run('docker service rm app; df -m /var/lib/docker; fallocate -l 3700M /var/most');
  await student.run('docker run --rm busybox dd if=/dev/zero of=/big bs=1M');
  await student.why(/ran out of disk space/);
});
