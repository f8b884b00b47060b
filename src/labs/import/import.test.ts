import { expect, test } from 'vitest';
import { parseLab, readLab } from '../format/read-lab.ts';
import { importLab } from './index.ts';

const F = '```';
/**
 * Parses a lab and keeps only what the tests compare, such as the kind and text of each step's content
 * blocks, in order.
 */
function partsOf(text: string) {
  const { problems } = readLab('x', text);
  expect(problems.filter(({ isError }) => isError)).toEqual([]);
  return parseLab('x', text).steps.map(({ title, parts, setup, checks, hints }) => ({
    title,
    parts: parts.flatMap((part) =>
      part.kind === 'command'
        ? [`${part.command.node}$ ${part.command.text}`]
        : part.kind === 'file'
          ? [`${part.file.path}: ${part.file.text}`]
          : 'question' in part
            ? [`? ${part.question.ask}`]
            : part.kind === 'prose'
              ? [part.markdown]
              : [],
    ),
    more: [setup.length, checks.length, hints.length],
  }));
}

const INDEX = {
  title: 'Containers',
  time: '15 minutes',
  details: {
    intro: { text: 'intro.md', code: 'init.sh' },
    steps: [
      { title: 'Run: one', text: 'step1.md', verify: 'verify.sh', background: 'bg.sh' },
      { title: 'Two', text: 'step2.md' },
    ],
    finish: { text: 'finish.md' },
    assets: { host01: [{ file: '*.txt', target: '/opt', chmod: '+x' }, { file: 'lost' }] },
  },
  backend: { imageid: 'docker' },
};

const STEP1 = `# Run: one
Start it with \`docker run -d nginx\`{{execute}}, <b>then</b> look: \`docker ps\`{{ exeute "T1" }}

${F}bash
docker images
docker volume ls${F}{{exec}}

Shown only:

${F}
docker version --format '{{.Server.Version}}'
${F}

\`cat > a <<EOF\`{{execute}}
\`one\`{{execute}}
\`EOF\`{{execute}}

Open https://[[HOST_SUBDOMAIN]]-80-[[KATACODA_HOST]].environments.katacoda.com/ or {{TRAFFIC_HOST1_8080}}.
`;
const STEP2 = `<pre class="file" data-filename="app.js" data-target="replace">if (a &lt; b) go();
</pre>

\`docker swarm init\`{{EXECUTE HOST2}}

>>Which is it?<<
(*) this
( ) that
`;

test('a Katacoda scenario with misspellings', () => {
  const files = new Map(
    Object.entries({
      'index.json': `\ufeff${JSON.stringify(INDEX)}`,
      'intro.md': 'Welcome.',
      'init.sh': 'echo ready',
      'step1.md': STEP1.replaceAll('\n', '\r\n'),
      'step2.md': STEP2,
      'verify.sh': 'docker ps -q | grep .',
      'bg.sh': 'sleep 1',
      'finish.md': '# Done\nWell.',
      'assets/note.txt': 'hello',
    }),
  );
  const { text, left } = importLab(files)!;
  expect(left).toEqual(['the file lost, which is missing']);
  expect(parseLab('x', text)).toMatchObject({ title: 'Containers', minutes: 15, nodes: 2 });
  expect(parseLab('x', text).ending).toBe('Done Well.');
  expect(parseLab('x', text).intro).toBe(
    '**Not imported:** the file lost, which is missing.\n\nWelcome.',
  );
  expect(partsOf(text)).toEqual([
    {
      title: 'Run: one',
      parts: [
        'Start it with `docker run -d nginx`, then look: `docker ps`',
        'node1$ docker run -d nginx',
        'node1$ docker ps',
        'node1$ docker images\ndocker volume ls',
        `Shown only:\n\n${F}\ndocker version --format '{{.Server.Version}}'\n${F}`,
        'node1$ cat > a <<EOF\none\nEOF',
        'Open http://node1:80/ or http://node1:8080.',
      ],
      more: [1, 1, 0],
    },
    {
      title: 'Two',
      parts: ['/root/app.js: if (a < b) go();\n', 'node2$ docker swarm init', '? Which is it?'],
      more: [0, 0, 0],
    },
  ]);
});

test('a Play with Docker post', () => {
  const post = `---
layout: post
title: "Swarm mode"
terms: 2
---

Two terminals.

## Begin

${F}.term1
docker swarm init
${F}

${F}.term2
docker node ls {% raw %}--format '{{.ID}}'{% endraw %}
${F}

Click on [this](/){:data-term=".term2"}{:data-port="80"}.

{:.quiz}
Who leads?
- ( ) nobody
- (x) node1

${F}
only shown
${F}
`;
  const { text } = importLab(new Map([['post.md', post]]))!;
  expect(parseLab('x', text)).toMatchObject({
    title: 'Swarm mode',
    nodes: 2,
    intro: 'Two terminals.',
  });
  expect(partsOf(text)[0]!.parts).toEqual([
    'node1$ docker swarm init',
    "node2$ docker node ls --format '{{.ID}}'",
    'Click on this (http://node2:80).',
    '? Who leads?',
    `${F}\nonly shown\n${F}`,
  ]);
});

test('a container.training chapter', () => {
  const slides = `# Our first containers

- Words.

---

class: pic

## Hello

.lab[

- Run it:
  ${F}bash
  docker run \`busybox\` echo hello
  ${F}

<!-- ${F}wait hello${F} -->
${F}key
^C
${F}

]

???

Notes of the speaker.
`;
  const { text } = importLab(new Map([['chapter.md', slides]]))!;
  const [step] = partsOf(text);
  expect(parseLab('x', text).title).toBe('Our first containers');
  expect(step!.title).toBe('Hello');
  expect(step!.parts.join('\n')).toContain('node1$ docker run busybox echo hello');
  expect(text).not.toContain('speaker');
  expect(importLab(new Map([['a.md', '# Only words']]))).toBeUndefined();
});

test('text that a lesson asks to create becomes a file, and text that it only shows does not', () => {
  const post = `---
title: Files
terms: 1
---

Look first.

${F}.term1
docker version | python -m json.tool
${F}

Copy the join command and paste it in the other terminal.

${F}.term2
docker info
${F}

## <a name="one"></a>Task 1

Create a new Dockerfile named Dockerfile-v2 with the following content.

${F}
FROM alpine
CMD ["date"]
${F}

${F}.term1
docker build -f Dockerfile-v2 -t date .
docker inspect -f "{{ "{{ json .Config "}}}}" date
${F}

This creates an image. The output of \`cat notes.txt\` looks like this:

${F}
REPOSITORY   TAG
${F}
`;
  const [before, step] = partsOf(importLab(new Map([['post.md', post]]))!.text);
  expect(before!.parts.filter((part) => part.startsWith('node'))).toEqual([
    'node1$ docker version | python -m json.tool',
    'node2$ docker swarm join --token {worker-token} 192.168.0.11:2377',
    'node2$ docker info',
  ]);
  expect(step!.title).toBe('Task 1');
  expect(step!.parts.filter((part) => /^(node1\$|\/root)/.test(part))).toEqual([
    '/root/Dockerfile-v2: FROM alpine\nCMD ["date"]\n',
    'node1$ docker build -f Dockerfile-v2 -t date .\ndocker inspect -f "{{ json .Config }}" date',
  ]);
});

const solutionsOf = (text: string) =>
  [...text.matchAll(/```solution\n([^]*?)\n```/g)].map(([, lines]) => lines!.split('\n'));

test('manual steps in a post become part of the solution', () => {
  const term = (text: string) => `\`\`\`.term1\n${text}\n\`\`\``;
  const post = [
    '## Inside',
    'Type `export ME=<your docker id>`.',
    term('docker run -it alpine sh'),
    term('touch a'),
    '## Outside',
    term('docker ps -a'),
    '```\ndocker commit CONTAINER_ID\n```',
    term('docker run -ti \\\n alpine sh'),
    'Leave it by Control-P / Control-Q.',
    term('docker ps'),
    '```\ne71c164c36b3  mysql  db.1.puoe9lvfkciavkrzrkbrhrl6e\n```',
    term('docker exec e71 ls'),
    term('openssl req -new'),
    '```\nCountry [AU]:US\nCity []:\n```',
  ].join('\n\n');
  expect(solutionsOf(importLab(new Map([['a.md', post]]))!.text)).toEqual([
    ['node1$ export ME=sailor', 'node1$ docker run -it alpine sh', 'node1$ touch a'],
    [
      'node1> test ! -e /.dockerenv || exit',
      'node1$ docker ps -a',
      'node1$ docker commit $(docker ps -lq)',
      'node1$ docker run -ti \\',
      '>  alpine sh',
      'node1^ ^P ^Q',
      'node1$ docker ps',
      'node1$ docker exec $(docker ps -qf name=db.1) ls',
      'node1$ openssl req -new',
      'node1> US',
      'node1>',
    ],
  ]);
});

test("a scenario's keys are pressed, only one alternative is run, and its node is set up like Killercoda's", () => {
  const index = { details: { intro: { background: 'b.sh' }, steps: [{ text: 's.md' }] } };
  const step = [
    'Modify `/root/app/Dockerfile`:\n\n<br>\n\n```plain\n# syntax=x\nFROM bash\n```{{copy}}',
    '`top`{{exec}}\n\n`^C`{{execute ctrl-seq}}\n\n`ls`{{exec}}\n\nOR\n\n`dir`{{exec}}',
  ].join('\n\n');
  const files = {
    'index.json': JSON.stringify(index),
    's.md': step,
    'b.sh': 'cat /etc/docker/daemon.json',
  };
  const { text } = importLab(new Map(Object.entries(files)))!;
  expect(text).toContain('```setup node1 /etc/docker/daemon.json');
  expect(text).toContain('```run node1\ndir');
  expect(solutionsOf(text)).toEqual([
    ['write /root/app/Dockerfile', 'node1$ top', 'node1^ ^C', 'node1$ ls'],
  ]);
});

const dated = (date: string, ...commands: string[]) => {
  const blocks = commands.map((text) => `${F}.term1\n${text}\n${F}\n`).join('\n');
  return importLab(new Map([['a.md', `---\ndate: ${date}\nterms: 1\n---\n## One\n${blocks}\n`]]))!
    .text;
};

test('a post gets the images and Docker version of its date, with a note', () => {
  const commands = [
    'docker run --name golang -v $(pwd):/go/bin \\\n  golang go get example.org/a/b',
    'docker run golang:1.5 go version',
    'docker service create --name a alpine cat /a',
    'docker service create --name b nginx',
  ];
  const old = dated('2017-02-23 10:51', ...commands);
  expect(partsOf(old)[0]!.parts).toEqual(
    [
      'docker run --name golang -v $(pwd):/go/bin \\\n  golang:1.15 go get example.org/a/b',
      commands[1],
      'docker service create --detach --name a alpine cat /a',
      commands[3],
    ].map((text) => `node1$ ${text}`),
  );
  expect(parseLab('x', old).intro).toContain('`golang` is pinned to `golang:1.15`');
  const today = dated('2024-01-01', ...commands);
  expect(partsOf(today)[0]!.parts).toEqual(commands.map((text) => `node1$ ${text}`));
  expect(parseLab('x', today).intro).toBe('');
});

test('the solution logs in as the user that the post created', () => {
  const text = dated(
    '2024-01-01',
    'htpasswd -Bbn moby gordon > users',
    'docker login 127.0.0.1:5000',
  );
  expect(solutionsOf(text)[0]!.slice(-2)).toEqual(['node1> moby', 'node1> gordon']);
});

function scenario(details: object, files: Record<string, string>): string {
  const all = { 'index.json': JSON.stringify({ details }), ...files };
  return importLab(new Map(Object.entries(all)))!.text;
}

test("a scenario's files are built in their own directory and stay the same files across edits", () => {
  const text = scenario(
    { steps: [{ text: 'a.md' }, { text: 'b.md' }] },
    {
      'a.md': `Modify \`/root/app/Dockerfile\` (remove comments first):\n${F}\nFROM bash # cached\n${F}\n\`docker build .\`{{exec}}`,
      'b.md':
        `Add to \`/root/Dockerfile\`:\n${F}\nARG V\n# uses it\nFROM bash:$V\n${F}\n` +
        '<pre class="file" data-filename="a.js">one</pre><pre class="file" data-filename="a.js" data-target="append">two</pre>',
    },
  );
  expect(solutionsOf(text)).toEqual([
    ['write /root/app/Dockerfile', 'node1$ cd /root/app', 'node1$ docker build .'],
  ]);
  expect(
    partsOf(text).flatMap(({ parts }) => parts.filter((part) => part.startsWith('/'))),
  ).toEqual([
    '/root/app/Dockerfile: FROM bash\n',
    '/root/app/Dockerfile: ARG V\n# uses it\nFROM bash:$V\n',
    '/root/a.js: one\n',
    '/root/a.js: one\ntwo\n',
  ]);
});

test('a scenario may have no steps, or start at an interpreter prompt', () => {
  expect(partsOf(scenario({ intro: { text: 'a.md' } }, { 'a.md': 'Words.' }))).toHaveLength(1);
  const files = { 'a.md': '`print(1)`{{exec}}', 'a.sh': 'python --version\npython\n' };
  const text = scenario({ steps: [{ text: 'a.md', foreground: 'a.sh' }] }, files);
  expect(partsOf(text)[0]!.parts.slice(1)).toEqual(['node1$ python', 'node1$ print(1)']);
});

test('a second terminal declared only in the settings joins, and a node name replaces an ID placeholder', () => {
  const text = [
    '---\nterms: 2\n---\n## One',
    `${F}.term1\ndocker swarm init\ndocker swarm join-token manager\n${F}`,
    'Copy the join command and paste it in the other terminal.',
    `${F}.term1\ndocker node ls\n${F}`,
    `Take the id of node2.\n\n${F}\ndocker node update --availability drain yournodeid\n${F}`,
  ].join('\n\n');
  expect(solutionsOf(importLab(new Map([['a.md', text]]))!.text)[0]!.slice(2)).toEqual([
    'node2$ docker swarm join --token {manager-token} 192.168.0.11:2377',
    'node1$ docker node ls',
    'node1$ docker node update --availability drain node2',
  ]);
});
