import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { importLab } from '../index.ts';
import { parseLab } from '../../format/read-lab.ts';
import { textOf, type Lab } from '../../lab/lab.ts';

const golden = (name: string) => readFileSync(`e2e/golden/${name}`, 'utf8');
const WEEK = golden('lesson-1/week3.md');
const fence = (info: string, text: string) => `\`\`\`${info}\n${text}\n\`\`\`\n`;
const imported = (files: Record<string, string>) => importLab(new Map(Object.entries(files)));
const labOf = (text: string) => parseLab('x', imported({ 'week3.md': text })?.text ?? '## None');
const partsOf = ({ steps }: Lab) => steps.flatMap(({ parts }) => parts);
const commandsOf = (text: string) =>
  partsOf(labOf(text)).flatMap((part) => (part.kind === 'command' ? part.command : []));
const textsOf = (text: string) => commandsOf(text).map((command) => command.text);

test.each([
  ['a lesson', labOf(WEEK)],
  ['a lesson from Windows', labOf(`\ufeff${WEEK.replaceAll('\n', '\r\n')}`)],
  ['a pasted lesson', labOf(WEEK.replaceAll(' ', '\u00a0').replaceAll('\n', ' \n\u001b[0m'))],
  ['a lesson as links and runs store it', parseLab('x', golden('lesson-1/imported.md'))],
])('%s has steps, commands, templates and files', (_, lab) => {
  const at = (line: number) => ({ file: 'week3.md', line });
  expect(lab).toMatchObject({ title: 'Worksheet 3', source: 'week3.md', engine: '29', setup: [] });
  expect(lab.steps.map(({ title }) => title)).toEqual(['Start the site', 'Build an image']);
  expect(lab.steps[0]!.solution).toMatchObject([
    { command: { text: 'docker run -d --name site \\\n    nginx', source: at(11) } },
    { command: { text: 'docker ps', source: at(14) } },
  ]);
  expect(
    partsOf(lab)
      .filter(({ kind }) => kind !== 'prose')
      .slice(2, 5),
  ).toMatchObject([
    { command: { text: 'docker stop <id>', isTemplate: true, source: at(20) } },
    { command: { text: 'mkdir app && cd app' } },
    { file: { path: '/root/app/Dockerfile', text: 'FROM alpine\nCMD ["echo", "built here"]\n' } },
  ]);
});

test.each([
  ['Start _MariaDB_.', 'Start MariaDB.'],
  ['*Run* __it__ ***now***', 'Run it now'],
  ['[_Hub_](https://hub.docker.com) and **`a_b`**', 'Hub and a_b'],
  ['MY_DB_NAME, `__init__.py` and 2 * 3 * 4', 'MY_DB_NAME, __init__.py and 2 * 3 * 4'],
])('the heading %s loses only its markup', (heading, title) => {
  expect(labOf(`# Page\n\n## ${heading}\n\n    docker ps`).steps[0]!.title).toBe(title);
});

test('output keeps its highlighted lines', () => {
  const session = '$ docker ps\none\ntwo\n$ docker images\n\nthree\nfour\nfive\n$ ls\nsix';
  const { text } = imported({
    'a.md': `## A\n\n${fence('console hl_lines="1 3-4 7-8"', session)}`,
  })!;
  expect(text).toContain(fence('text hl_lines="2-2"', 'one\ntwo'));
  expect(text).toContain(fence('text hl_lines="2-3"', 'three\nfour\nfive'));
  expect(text).toContain(fence('', 'six'));
});

test('a list keeps counting after a command', () => {
  const item = (number: number) => `${number}. Look\n\n   Closely:\n\n       docker ps\n\n`;
  const texts = partsOf(labOf(`## A\n\n${item(9)}${item(1)}## B\n\n${item(1)}${item(1)}`)).flatMap(
    (part) => (part.kind === 'prose' ? part.markdown : []),
  );
  expect(texts.map((text) => parseInt(text))).toEqual([9, 10, 1, 2]);
  expect(texts[1]).toBe('10. Look\n\n    Closely:');
});

test.each([
  ['bash', '# List them\ndocker ps\nCONTAINER ID   IMAGE\nls', ['docker ps', 'ls']],
  ['', 'me@box:~/a$ ls\nfile\n/ # id\n[root@1a2 /]# pwd\nmysql> exit', ['ls', 'id', 'pwd', 'exit']],
  ['', '# docker ps\n# Now stop it', ['docker ps']],
  ['bash', '# docker ps\nls', ['ls']],
  ['bah', '$ docker ps', ['docker ps']],
  ['console', '$ docker run \\\n> nginx', ['docker run \\\nnginx']],
  ['console', '$ docker ps \\\n  > list', ['docker ps \\\n  > list']],
  ['console', '$ docker run hi\nTry:\n $ docker run more', ['docker run hi']],
  ['sh', "cat >a <<E\nit's\n\n\nls\nE\npwd", ["cat >a <<E\nit's\n\n\nls\nE", 'pwd']],
  ['sh', 'for i in 1 2; do\n  ls\ndone\nid', ['for i in 1 2; do\n  ls\ndone', 'id']],
  ['sh', 'echo "a\nb" | # it\'s two\nwc', ['echo "a\nb" | # it\'s two\nwc']],
  ['sh', 'docker\u00a0run –rm –it a “b c”\u001b', ['docker run --rm -it a "b c"']],
  ['sh', 'docker run a echo hello world\nhello world', ['docker run a echo hello world']],
  ['console', 'docker: Error response from daemon', []],
  ['powershell', 'docker ps', []],
  ['python', 'time = 3', []],
])('finds the commands in a %j block: %j', (info, text, commands) => {
  expect(textsOf(fence(info, text))).toEqual(commands);
});

test('finds commands that are paragraphs, but not sentences or comments', () => {
  const sheet = 'docker ps\n\nls\n\n`pwd`\n\ndocker info\n\ndocker run starts the container';
  const comment = `<!--\n${fence('sh', 'rm a')}-->`;
  expect(textsOf(`${sheet}\n\n${comment}`)).toEqual(['docker ps', 'ls', 'pwd', 'docker info']);
});

test('announced output is no command, even in a script block', () => {
  const after = (text: string) => `Check the output:\n\n${fence('bash', text)}`;
  expect(textsOf(`${after('ls -l')}\n${after('total 8')}`)).toEqual(['ls -l']);
});

test('tells templates from shell syntax', () => {
  const templates = [
    'docker run [OPTIONS] nginx',
    'docker logs CONTAINER_ID',
    'docker push yourusername/app',
    'docker logs CONTAINERNAME',
    'docker run sha256:0123456789abcdef',
    'docker rm -f 63f',
    'docker stop happy_turing',
    'docker run ...',
    "docker commit -m 'Add ping' 786 tools",
  ];
  const commands = [
    'cat <a >b',
    'echo "<h1>Hi</h1>" > a',
    'docker run --name my_db -e NAME -e ID=$ID redis',
    'docker logs --tail 10 my_db',
    'docker ps --format {{.ID}}',
    'docker pull redis@sha256:0123456789abcdef',
    'go build ./...',
  ];
  const found = commandsOf(fence('sh', [...templates, ...commands].join('\n')));
  expect(found.filter(({ isTemplate }) => isTemplate).map(({ text }) => text)).toEqual(templates);
  const others = found.filter(({ isTemplate }) => !isTemplate);
  expect(others.map(({ text }) => text)).toEqual(['docker login', ...commands]);
});

test.each([
  ['Create `app.py`:', 'python', 'from flask import Flask', '/root/app.py'],
  ['', 'yaml title="a/compose.yaml"', 'services:\n  a: {}', '/root/a/compose.yaml'],
  ['**run.sh**', 'sh', 'echo hi', '/root/run.sh'],
  ['Create `run.sh`:', 'sh', 'touch run.sh', undefined],
  ['Create a Node.js app:', 'js', 'start();', undefined],
  ['Put this in the Dockerfile:', 'dockerfile', 'RUN ls', undefined],
  ['Put this at the end of `a.js`:', 'js', 'start();', undefined],
  ['Add this to `a.js`, and save it:', 'js', 'start();', undefined],
  ['Save `compose.yaml`:', 'yaml', 'services:\n  # ...', undefined],
])('offers only whole files: %s %s', (before, info, text, path) => {
  const parts = partsOf(labOf(`${before}\n\n${fence(info, text)}`));
  expect(parts.find((part) => part.kind === 'file')?.file.path).toBe(path);
});

test.each([
  ['{{< tab name="@" >}}', '{{< /tab >}}'],
  ['<TabItem label="@">', '</TabItem>'],
  ['=== "@"', ''],
])('reads tabs such as %s, and only shows the commands for Windows', (open, close) => {
  const tab = (name: string, command: string) =>
    `${open.replace('@', name)}\n${fence('sh', command).replace(/^/gm, '    ')}\n${close}\n`;
  const text = tab('Linux', 'ls') + tab('PowerShell', 'cd C:') + fence('sh', 'pwd');
  expect(textsOf(text)).toEqual(['ls', 'pwd']);
  expect(partsOf(labOf(text))[0]).toEqual({ kind: 'prose', markdown: '::: tab Linux' });
});

test("a Swarm lesson uses the lab's nodes", () => {
  const join = '$ docker swarm join --token SWMTKN-1-abc 10.0.0.5:2377';
  const text = `$ docker swarm init --advertise-addr 10.0.0.5\n${join}\n[worker2]$ ls\n$ docker node rm worker1`;
  expect(commandsOf(fence('', text))).toMatchObject([
    { node: 'node1', text: 'docker swarm init --advertise-addr 192.168.0.11' },
    { node: 'node2', text: 'docker swarm join --token {worker-token} 192.168.0.11:2377' },
    { node: 'node3', text: 'ls' },
    { node: 'node1', text: 'docker node rm node2' },
  ]);
});

test('offers to create a swarm that the lesson only assumes', () => {
  const init = 'docker swarm init --advertise-addr eth0';
  const list = 'docker node ls';
  expect(textsOf(fence('sh', `${list}\n${list}`))).toEqual([init, list, list]);
  expect(textsOf(fence('sh', `${list}\n${init}`))).toEqual([list, init]);
  const recover = `${init} --force-new-cluster`;
  expect(textsOf(fence('sh', `${list}\n${recover}`))).toEqual([init, list, recover]);
});

test.each([
  [
    '1. Now run `docker rm web`.\n2. Then stop it with `docker compose down`.',
    ['docker rm web', 'docker compose down'],
  ],
  ['You can run `docker rm web`.', []],
  ['Run `docker rm web` if it exists.', []],
  ['Use the `docker volume rm` command.', []],
  ['> Run `docker rm web`.', []],
  [`Run \`docker compose up\`:\n${fence('sh', 'docker compose up -d')}`, ['docker compose up -d']],
])('finds the commands that a sentence orders: %j', (text, commands) => {
  expect(textsOf(text)).toEqual(commands);
});

const CLONE = 'git clone https://github.com/a/shop';
const BUILD = 'docker build .';

test('adds the `cd` and the login that a lesson leaves to the reader', () => {
  const enter = (name: string) => `Go to the \`${name}\` folder.\n${fence('sh', BUILD)}`;
  const push = 'docker push <username>/shop';
  const text = fence('sh', `${CLONE}\n${BUILD}`) + enter('api') + enter('web') + fence('sh', push);
  const builds = ['', '/api', '/web'].flatMap((folder) => [`cd /root/shop${folder}`, BUILD]);
  expect(textsOf(text)).toEqual([CLONE, ...builds, 'docker login', push]);
  const own = [CLONE, 'cd shop', BUILD];
  expect(textsOf(fence('sh', own.join('\n')))).toEqual(own);
});

test("clones a lesson's repository only if the lesson has no files of its own", () => {
  const textAt = (folder: string, commands: string) =>
    importLab(new Map([['a.md', fence('sh', commands)]]), {
      repository: 'github.com/a/shop',
      folder,
    })!.text;
  expect(textAt('week 1', BUILD)).toContain(`${CLONE} && cd '/root/shop/week 1'\n`);
  expect(textAt('notes', 'cd api')).toContain('CDPATH=:/root/shop\n');
  expect(textAt('', 'mkdir api\ncd api')).not.toContain(CLONE);
  expect(textAt('a\n```', BUILD)).not.toContain(CLONE);
});

test('an unnamed Dockerfile is a file only if the next command builds it', () => {
  const kindsBefore = (command: string) =>
    partsOf(labOf(fence('', 'FROM alpine\nRUN ls') + fence('sh', command))).map(({ kind }) => kind);
  expect(kindsBefore(BUILD)).toEqual(['file', 'command']);
  expect(kindsBefore('docker ps')).toEqual(['prose', 'command']);
});

test("a folder's pages become one lab, in reading order", () => {
  const page = (word: string) => fence('sh', `echo ${word}`);
  const { text } = imported({
    '10.md': page('d'),
    '9.mdx': page('c'),
    'z.md': `---\nweight: 1\n---\n${page('b')}`,
    'README.md': page('a'),
  })!;
  const lines = parseLab('x', text).steps.flatMap(({ solution }) => solution.map(textOf));
  expect(lines).toEqual(['echo a', 'echo b', 'echo c', 'echo d']);
});

test('leaves alone what was written for Drydock', () => {
  const page = `## One\n${fence('sh', 'ls')}`;
  for (const text of [
    `---\nnodes: 1\n---\n${page}`,
    page + fence('hint', 'Look'),
    golden('lesson-1/imported.md'),
    '## Only text',
  ])
    expect(imported({ 'a.md': text })).toBeUndefined();
  expect(imported({ 'lab.md': page, 'solution.txt': '' })).toBeUndefined();
});
