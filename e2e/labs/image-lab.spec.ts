/** Browser test that writes, builds, runs and pushes an image, using the editor and xterm. */
import { expect, test } from '@playwright/test';
import { edit, enter, openPage, prompt, rows, shows, speed, type } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

const app = (greeting: string) => `from flask import Flask

app = Flask(__name__)

@app.route("/")
def hello():
    return "${greeting}"

if __name__ == "__main__":
    app.run(host="0.0.0.0")
`;

/** A lab with checks on the files that the editor saves, and on the build. */
const LAB = `---
nodes: 1
controls: clock
views: Overview, Layers
---
## Write
~~~check node1 The app is saved
grep -q 'hello World!' /root/app.py
~~~
~~~check
node1 printed "COPY app.py"
~~~
## Build
~~~check
image python-hello-world exists on node1
node1 printed "REPOSITORY"
~~~
## Run
Go on.
`;

test('an image can be written, built, run and pushed', async ({ page }) => {
  test.setTimeout(300_000);
  await page.route(
    ({ pathname }) => pathname === '/lab.md',
    (route) => route.fulfill({ body: LAB }),
  );
  await openPage(page, '/?nodes=1&lab=./lab.md');
  await expect(page.getByRole('heading', { name: 'Write' })).toBeVisible();
  await prompt(page);
  await edit(page, 'node1', 'app.py', app('hello World!'));
  await edit(
    page,
    'node1',
    'Dockerfile',
    'FROM python:3.10.5-alpine\nRUN pip install flask\nCMD ["python","app.py"]\nCOPY app.py /app.py\n',
  );
  await type(page, 'node1', 'cat Dockerfile app.py', /COPY app.py[^]*hello World!/);
  await expect(page.locator('.check[data-state="done"]')).toHaveCount(2);
  await page.getByRole('button', { name: 'Next step' }).click();
  await speed(page, '10×');
  await type(
    page,
    'node1',
    'docker image build -t python-hello-world .',
    'naming to docker.io/library/python-hello-world',
  );
  await type(page, 'node1', 'docker image ls', /python-hello-world +latest +[0-9a-f]{12}/);
  await expect(page.locator('.check[data-state="done"]')).toHaveCount(2);
  await page.getByRole('button', { name: 'Next step' }).click();
  await type(page, 'node1', 'docker run -p 5001:5000 -d python-hello-world', /\n[0-9a-f]{64}\n/);
  // Wait for Flask to start. A real user would take longer than that to type the next line.
  await type(page, 'node1', 'sleep 2');
  await type(page, 'node1', 'curl localhost:5001', /\nhello World!/);
  const list = await type(page, 'node1', 'docker container ls', '0.0.0.0:5001->5000/tcp');
  const id = /\n([0-9a-f]{3})[0-9a-f]{9} +python-hello-world/.exec(list)![1]!;
  await type(page, 'node1', `docker container logs ${id}`, '"GET / HTTP/1.1" 200');
  await edit(page, 'node1', 'wrong.txt', 'from flask import Flask\napp = Flask(__name__)\n');
  await type(
    page,
    'node1',
    'docker build -f wrong.txt .',
    'dockerfile parse error on line 1: FROM requires either one or three arguments',
  );
  await type(page, 'node1', 'docker login', /Username: ?$/);
  await enter(page, 'alice');
  await shows(page, /Password: ?$/);
  await enter(page, 'harbour');
  await shows(page, 'Login Succeeded');
  await type(page, 'node1', 'docker tag python-hello-world alice/python-hello-world');
  await type(page, 'node1', 'docker push alice/python-hello-world', /latest: digest: sha256:/);
  expect(await rows(page)).toContain('Pushed');
  await edit(page, 'node1', 'app.py', app('hello again!'));
  await type(
    page,
    'node1',
    'docker image build -t alice/python-hello-world .',
    'naming to docker.io/alice/python-hello-world',
  );
  expect((await rows(page)).match(/CACHED/g)).toHaveLength(1);
  await type(page, 'node1', 'docker push alice/python-hello-world', /latest: digest: sha256:/);
  expect(await rows(page)).toContain('Layer already exists');
  expect((await rows(page)).match(/: Pushed/g)).toHaveLength(1);
  await type(
    page,
    'node1',
    'docker image history alice/python-hello-world | head -4',
    'CREATED BY',
  );
  const change = 'echo more >> /etc/issue; touch /tmp/new; rm /etc/motd';
  await type(page, 'node1', `docker exec ${id} sh -c "${change}"`);
  await type(page, 'node1', `docker diff ${id}`, /D \/etc\/motd/);
  await openView(page, 'Layers');
  await page.getByLabel('Compare with').selectOption('Related images');
  await expect(page.locator('.layers-caption')).toContainText('Sharing saves');
  await type(page, 'node1', `docker container stop ${id} && docker container rm ${id}`);
  await type(page, 'node1', 'docker system prune -f', 'Total reclaimed space');
});
