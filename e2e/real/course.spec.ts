/**
 * One student's four labs in a row on real engines, with slips and commands of their own. What the page said is in
 * the test's output folder, as seen.txt and screenshots.
 */
import { expect as strict, test } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs.ts';
import { openPage, prompt } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';
import { joinLink } from './address.ts';
import { clearNodes } from './play.ts';
import { Student } from './student.ts';

const expect = strict.configure({ soft: true, timeout: 10_000 });
const ELECTION_MS = 90_000;
const MAX_LAB_BYTES = 5_000_000;

test.use({ viewport: { width: 1366, height: 657 }, actionTimeout: 20_000 });

test('one student finishes four labs in a row', async ({ page }) => {
  let bytes = 0;
  const count = ({ payload }: { payload: string | Buffer }) =>
    (bytes += Buffer.byteLength(payload));
  page.on('websocket', (socket) => socket.on('framereceived', count).on('framesent', count));
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  const student = new Student(page);
  await openPage(page, `${joinLink()}&lab=01-first-container`);
  await firstContainer(student);
  await moveOn(student, '03-copy-on-write');
  bytes = 0;
  await copyOnWrite(student);
  console.log(`The copy-on-write lab transferred ${(bytes / 1e6).toFixed(2)} MB.`);
  expect(bytes).toBeLessThan(MAX_LAB_BYTES);
  await moveOn(student, '01-swarm');
  await swarm(student);
  await moveOn(student, '03-quorum');
  await quorum(student);
  await expect(student.guide).toContainText('Lab finished');
  expect(errors).toEqual([]);
});

/** Opens the next lab from the catalog, and starts it on clean nodes. */
async function moveOn(student: Student, id: string): Promise<void> {
  const { page, guide } = student;
  const { title, nodes } = ownLab(id);
  await expect(guide).toContainText('Lab finished');
  await student.look('the end of the lab');
  await guide.getByRole('button', { name: 'All labs' }).click();
  await page.getByRole('dialog').getByRole('searchbox').fill(title);
  await page.keyboard.press('Enter');
  await expect(guide).toContainText('Clearing deletes everything');
  await student.look('the offer of clean nodes');
  await clearNodes(page);
  await prompt(page);
  await expect(page.getByRole('tab', { name: /^node\d/ })).toHaveCount(nodes);
  await expect(guide).not.toContainText('Clearing deletes everything');
}

async function firstContainer(student: Student): Promise<void> {
  const { page, guide, adviser } = student;
  await student.run('docker container run --detach --name=web nginx');
  await expect(guide).not.toContainText('simulated');
  await student.next();
  const browser = page.getByRole('figure', { name: /^Web page at/ });
  await expect(browser).toContainText('Connection refused');
  await student.run('docker run -d --name site -p 8080:80 nginx');
  await expect(browser).toContainText('Welcome to nginx!');
  await student.next();
  await student.run("docker exec site sh -c 'echo Mine > /usr/share/nginx/html/index.html'");
  await expect(browser).toContainText('Mine');
  await student.next();
  await student.run('docker kill site');
  await expect(browser).toContainText('Connection refused');
  await student.next();
  await student.choose('Your page');
  await student.run('docker start site');
  await expect(browser).toContainText('Mine');
  await student.next();
  await student.run('docker container ls');
  expect(await student.run('nginx')).toContain('command not found');
  await student.next();
  await student.choose('The connection fails');
  await student.run('curl localhost:80');
  await student.next();
  await student.choose('It fails with an error');
  await student.run('docker container rm web');
  await student.next();
  await student.run('docker stop web');
  await student.run('docker rm web');
  await student.next();
  await student.run('docker run -d --name store -p 8080:80 nginx');
  await student.why(/site was already using port 8080/);
  await student.run('docker run -d --name shop -p 9090:9090 nginx');
  await expect(adviser).not.toContainText('8080');
  await student.run('docker rm -f shop store; docker run -d --name shop -p 9090:80 nginx');
  await student.next();
  await student.choose('shop');
  await student.run('curl localhost:9090');
  await student.run('docker logs shop');
  await student.answer('200');
  await student.next();
  await student.run('docker run -d --name brief alpine');
  await student.why(/reads commands from stdin/);
  await student.run('docker rm -f brief shop');
  await student.next();
}

async function copyOnWrite(student: Student): Promise<void> {
  const { page, guide, story } = student;
  await guide.getByRole('button', { name: /^Write/ }).click();
  await student.run('docker image build --tag large .');
  await expect(page.getByText('RUN head -c 50000000').last()).toBeVisible();
  await student.next();
  await student.choose('Almost none');
  await student.run('docker run -d --name one large');
  await student.run('docker run -d --name two large');
  await student.run('docker container ls --size');
  await student.next();
  await student.run('docker exec onee ls');
  await student.why(/closest name is one/);
  await student.run(
    "docker exec one sh -c 'echo hello > /etc/motd; echo new > /note; rm /etc/issue'",
  );
  await student.run('docker exec two ls /etc/issue /note');
  await student.choose('Only /etc/issue');
  await student.next();
  await student.run('docker diff one');
  await student.choose('It wrote a marker');
  await page.getByRole('button', { name: 'Open file' }).click();
  await expect(page.locator('.file-pane pre')).toContainText('Welcome to Alpine');
  await student.look('an open file');
  await page.getByRole('button', { name: 'Close file' }).click();
  await student.next();
  await student.choose('By 50 MB');
  await student.run("docker exec one sh -c 'echo >> /large'");
  await student.run('docker ps -s');
  await student.next();
  await student.run("find /var/lib -name large | grep -E '/(fs|diff)/'");
  await student.choose('still reads the image');
  await student.next();
  await student.skipExperiment();
  await student.run('docker rm -f one');
  await student.run('docker run -d --name one large');
  await student.run('docker diff one');
  await student.next();
  await student.run("docker exec two sh -c 'echo mine > /note'");
  await student.run('docker commit two noted');
  await expect(guide.locator('.check[data-state="done"]')).toHaveCount(1);
  await student.search('Show all views and controls');
  await expect(story).toContainText('noted');
  await expect(story).not.toContainText('Container');
  await openView(page, 'Overview');
  await expect(page.getByText('noted:latest').first()).toBeVisible();
  await expect(page.getByText('ran, removed')).toBeHidden();
  await student.next();
}

const tokenOf = async (student: Student, role: 'worker' | 'manager') =>
  /SWMTKN-\S+/.exec(await student.run(`docker swarm join-token -q ${role}`))![0];

async function join(student: Student, role: 'worker' | 'manager'): Promise<void> {
  const token = await tokenOf(student, role);
  await student.run(`docker swarm join --token ${token} 192.168.0.11:2377`, 'node2');
  await student.run(`docker swarm join node1:2377 --token=${token}`, 'node3');
}

async function swarm(student: Student): Promise<void> {
  await student.run('docker node ls');
  await student.why(/node1 isn't part of a swarm/);
  await student.run('docker swarm init --advertise-addr eth0');
  await student.next();
  await join(student, 'worker');
  await student.next();
  await student.run('docker node list');
  await student.choose('Nothing');
  await student.next();
  await student.choose('An error message');
  await student.run('docker node ls', 'node2');
  await student.why(/node2 is a worker/);
  await student.next();
  await student.run('docker service create -q --name nginx1 --publish 80:80 nginx:1.28');
  await student.next();
  await student.run('docker service ls');
  const [node] = /\bnode\d(?= +Running)/.exec(await student.run('docker service ps nginx1'))!;
  await student.answer(node);
  await student.next();
  await student.choose('All of them');
  for (const each of ['node1', 'node2', 'node3'])
    await student.run('curl -sI localhost | head -1', each);
  await student.next();
  const mount = 'type=bind,src=/etc/hostname,dst=/usr/share/nginx/html/index.html,ro';
  await student.run(`docker service update nginx1 --mount-add ${mount}`);
  await student.run('curl localhost', 'node3');
  await student.next();
  const create = 'docker service create -d --name hello';
  await student.run(`${create} nginx:1.99; sleep 8; docker service ps hello`);
  await student.why(/nginx:1\.99/);
  await student.run(
    `docker service rm hello; ${create.replace('-d', '-q')} -p 8080:8080 nginx:1.29`,
  );
  await student.run('curl localhost:8080', 'node2');
  await student.why(/listens on port 8080/);
  await student.run('docker service rm hello');
  await student.run(`${create} -p 80:80 nginx:1.29`);
  await student.why(/nginx1.* port 80|[Pp]ort 80.* nginx1/);
  await student.run(`${create} -p 8080:80 --constraint node.labels.disk==ssd nginx:1.29`);
  await student.why(/node.labels.disk==ssd/);
  await student.run('docker service update -q --constraint-rm node.labels.disk==ssd hello');
  await student.run('curl localhost:8080', 'node2');
  await student.next();
  await student.run('docker service remove hello');
  await student.next();
}

async function quorum(student: Student): Promise<void> {
  const { guide, story } = student;
  const goals = guide.locator('.check[data-state="done"]');
  await student.run('docker swarm init --advertise-addr eth0');
  await student.next();
  await student.run('docker swarm join --token SWMTKN-1-cut-off node1:2377', 'node2');
  await student.why(/token/);
  await student.run(
    `docker swarm join --token ${await tokenOf(student, 'manager')} 192.168.0.12:2377`,
    'node2',
  );
  await student.why(/itself/);
  await join(student, 'manager');
  await student.run('docker node ls');
  await student.next();
  await student.run('docker service create -d --replicas=3 --name=web --publish 80:80 nginx');
  await student.next(ELECTION_MS);
  await student.run('chaos traffic 80 10', 'node2');
  await student.next();
  await student.choose('Yes');
  await student.run('chaos crash node1', 'node2');
  await expect(goals).not.toHaveCount(0, { timeout: ELECTION_MS });
  await expect(story).toContainText('as Down', { timeout: ELECTION_MS });
  await student.run('docker node ls', 'node2');
  await student.next();
  await student.choose('Only the web page');
  await student.run('chaos crash node3', 'node2');
  await student.run('docker service scale -d web=5', 'node2');
  await expect(story).not.toContainText('requests fail');
  await student.why(/node2 has no quorum[^]*powered off/);
  await student.run('curl -sI --retry 5 --retry-all-errors -m 2 localhost:80 | head -1', 'node2');
  await student.next(ELECTION_MS);
  await student.run('chaos start node3', 'node2');
  await student.next(ELECTION_MS);
  await student.run('chaos start node1', 'node2');
  await expect(story).toContainText('Ready again', { timeout: ELECTION_MS });
  await student.look('node1 is back');
  await expect(story).not.toContainText('keeps running');
  await student.run('docker service update -d --replicas 6 web', 'node2');
  await student.next(ELECTION_MS);
  await student.skipExperiment();
  await guide.getByRole('button', { name: 'Allow setup' }).click();
  await expect(guide.getByText('Setting up the lab')).toBeHidden({ timeout: ELECTION_MS });
  await student.run('chaos crash node1 node3; docker service scale -d web=4', 'node2');
  await student.choose('Yes');
  await student.run('chaos start node3', 'node2');
  await student.next(ELECTION_MS);
  await guide
    .getByRole('textbox')
    .fill('A change needs a majority, but a running task needs no manager.');
  await guide.getByRole('button', { name: 'Compare with a sample answer' }).click();
  await student.next();
}
