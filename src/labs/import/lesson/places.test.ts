import { expect, test } from 'vitest';
import { importLab, type LessonHome } from '../index.ts';
import { RandomStream } from '../../../lib/base/index.ts';
import { parseLab } from '../../format/read-lab.ts';
import { shellName, type LabCommand } from '../../lab/lab.ts';
import { isNested, missingAt, openersOf, type Missing } from '../../lab/place.ts';

/** A paragraph that starts with `$` is a code block, with `;` between its lines and without that first `$`. */
function labOf(paragraphs: readonly string[], home?: LessonHome) {
  const block = (text: string) => `\`\`\`sh\n${text.slice(1).replaceAll(' ; ', '\n')}\n\`\`\``;
  const page = paragraphs.map((text) => (text.startsWith('$') ? block(text) : text)).join('\n\n');
  return parseLab('x', importLab(new Map([['a.md', page]]), home)?.text ?? '## None');
}

const partsOf = (paragraphs: readonly string[], home?: LessonHome) =>
  labOf(paragraphs, home).steps.flatMap(({ parts }) => parts);
const commandsOf = (paragraphs: readonly string[], home?: LessonHome) =>
  partsOf(paragraphs, home).flatMap((part) => (part.kind === 'command' ? part.command : []));
const textsOf = (paragraphs: readonly string[]) => commandsOf(paragraphs).map(({ text }) => text);
const placeOf = (command: LabCommand) =>
  `${shellName(command)}${isNested(command) ? ` ${command.place}` : ''}${command.isUnsure ? '?' : ''}`;

const OPEN = '$docker run -it alpine';
const NAMED = '$docker run -it --name a alpine';
const PS = ['In a second terminal:', '$docker ps'];
const APK = '$apk add curl';
const HOST = 'node1';
const SECOND = 'node1:2';
const INSIDE = 'node1 inside';
const UNSURE = 'node1 inside?';

// Each row has a rule, a page, and the places of its commands after the first.
test.each<[string, string[], string[]]>([
  ['a command follows the open prompt', [OPEN, '$ls'], [INSIDE]],
  ['`docker` leaves it', [OPEN, '$docker ps ; ls'], [HOST, HOST]],
  [
    'unless it has the socket',
    ['$docker run -it -v /run/docker.sock:/s docker sh ; docker ps'],
    [INSIDE],
  ],
  ['`exit` leaves it', [OPEN, 'Exit the container:', '$exit ; ls'], [INSIDE, HOST]],
  ['an instruction leaves it', [OPEN, 'Now leave the container.', '$ls'], [HOST]],
  ['so do the keys that detach', [OPEN, 'Detach with Ctrl-P Ctrl-Q.', '$ls'], [HOST]],
  ['and `sudo`', [OPEN, '$sudo ls'], [HOST]],
  ['a tip only raises doubt', [OPEN, 'You can go with `exit`.', '$rm -r /a'], [`${INSIDE}?`]],
  ['so does a heading', [OPEN, '## Next', '$rm -r /a'], [`${INSIDE}?`]],
  ['a later `exit` settles that', [OPEN, '## Next', '$rm -r /a ; exit'], [INSIDE, INSIDE]],
  ['a section that starts a project is on the node', [OPEN, '## Next', '$mkdir a'], [HOST]],
  ["a container's prompt decides", ['$docker ps', '$/ # ls'], [INSIDE]],
  ['so does a change of prompt', ['$$ docker run -it alpine ; / # ls ; $ ls'], [INSIDE, HOST]],
  ['but not `$` everywhere', ['$$ docker run -it alpine ; $ ls ; $ ls'], [INSIDE, INSIDE]],
  [
    'prose can name a shell that never opens',
    ['$ls', 'Inside the container:', '$id ; ls'],
    [INSIDE, INSIDE],
  ],
  ['a description names no place', ['$ls', 'The file is now inside the container.', '$ls'], [HOST]],
  [
    'a mentioned shell is added',
    ['$ls', 'The shell is `docker run -it debian`.', 'In the container:', '$ls'],
    [HOST, INSIDE],
  ],
  ['an unknown image may open one', ['$docker run -it shop ; ls'], ['node1?']],
  ['so may a login shell', ['$docker exec -it web bash -l ; ls'], ['node1?']],
  [
    'a client nests',
    [OPEN, '$mysql ; SHOW TABLES; ; exit ; ls'],
    [INSIDE, 'node1 prompt', 'node1 prompt', INSIDE],
  ],
  ['a shell command leaves a client', ['$docker exec -it db psql', '$ls'], [HOST]],
  [
    'SQL needs a client',
    [
      '$docker exec -it db psql',
      '```sql\nSELECT 1\nFROM a;\n```',
      '$docker ps',
      '```sql\nSELECT 2;\n```',
    ],
    ['node1 prompt', HOST],
  ],
  [
    'a second terminal',
    [OPEN, 'In another terminal:', '$ls', 'In the first terminal:', '$ls'],
    ['node1:2', INSIDE],
  ],
  ['in another language', [OPEN, 'En otro terminal:', '$docker ps'], ['node1:2']],
  ['a free terminal needs no second', ['$ls', 'Open a new terminal.', '$ls'], [HOST]],
  [
    'Ctrl-C returns to the first',
    ['$docker run nginx', 'In a new terminal:', '$ls', 'Press Ctrl+C.', '$ls'],
    ['node1:2', HOST],
  ],
  ['a prompt that is used again stays open', [OPEN, '$docker ps', '$/ # ls'], ['node1:2', INSIDE]],
  ['a command returns to the open shell', [OPEN, ...PS, '$id ; ls'], [SECOND, UNSURE, UNSURE]],
  ['`exit` settles that', [OPEN, ...PS, APK, '$exit ; ls'], [SECOND, INSIDE, INSIDE, HOST]],
  ['also after a heading', [OPEN, ...PS, '## Next', '$curl a'], [SECOND, UNSURE]],
  [
    'unless it starts a project',
    [OPEN, ...PS, '## Next', '$mkdir a ; ls ; docker build a'],
    [SECOND, SECOND, SECOND, SECOND],
  ],
  [
    "Docker's commands stay beside it",
    [OPEN, ...PS, APK, '$docker diff a', '$A=$(docker ps -q)', '$id'],
    [SECOND, UNSURE, SECOND, SECOND, UNSURE],
  ],
  [
    'so does the rest of their block',
    [OPEN, 'In a new terminal:', '$docker ps ; ls'],
    [SECOND, SECOND],
  ],
  [
    'and a block for the host',
    [OPEN, ...PS, 'On the host:', '$ls ; apt install a', '$id'],
    [SECOND, SECOND, SECOND, UNSURE],
  ],
  [
    "and the host's prompt",
    [OPEN, 'In a new terminal:', '$me@pc:~$ docker ps', '$me@pc:~$ apt install a'],
    [SECOND, SECOND],
  ],
  [
    'a mention of a terminal keeps no package there',
    [OPEN, ...PS, 'The second terminal lists it.', APK],
    [SECOND, UNSURE],
  ],
  ['a package implies the second terminal', [OPEN, '$docker ps', APK], [SECOND, UNSURE]],
  ['but not after the container is removed', [OPEN, '$docker rm a', APK], [HOST, HOST]],
  [
    'prose closes the shell',
    [OPEN, ...PS, 'Exit the container.', '$ls', APK],
    [SECOND, HOST, HOST],
  ],
  ['unless it is left open', [OPEN, 'Leave the shell open.', '$docker ps', APK], [SECOND, UNSURE]],
  ['`exec` opens one', ['$docker exec -it a sh', ...PS, '$id'], [SECOND, UNSURE]],
  [
    'so does Compose',
    ['$docker compose exec a sh', ...PS, '$id', '$docker compose down', '$id'],
    [SECOND, UNSURE, SECOND, SECOND],
  ],
  [
    'and `attach`',
    ['$docker run -dit --name a alpine ; docker attach a', ...PS, '$id'],
    [HOST, SECOND, 'node1?'],
  ],
  ['a server is left running', ['$docker run -it nginx', ...PS, '$curl a'], [SECOND, SECOND]],
  [
    'a client is returned to',
    ['$docker exec -it db psql', ...PS, '```sql\nSELECT 1;\n```'],
    [SECOND, 'node1 prompt'],
  ],
  [
    'removing the container closes its shell',
    [NAMED, ...PS, '$docker rm -f a', '$id'],
    [SECOND, SECOND, SECOND],
  ],
  [
    "removing another doesn't",
    [NAMED, ...PS, '$docker rm -f b ; docker rm a', '$id'],
    [SECOND, SECOND, SECOND, UNSURE],
  ],
  ['an ID may', [OPEN, ...PS, '$docker stop <id>', '$id', APK], [SECOND, SECOND, SECOND, 'node1?']],
  [
    'of two shells, the latest is meant',
    [OPEN, 'In a new terminal:', NAMED, 'In a third terminal:', '$docker ps', '$id'],
    [SECOND, 'node1:3', `${SECOND} inside?`],
  ],
  [
    'or the one that is named',
    [
      OPEN,
      'In a second terminal:',
      NAMED,
      'In the first terminal:',
      '$id',
      'In the second terminal:',
      '$id ; exit',
      '$id',
    ],
    [SECOND, INSIDE, `${SECOND} inside`, `${SECOND} inside`, UNSURE],
  ],
  [
    'prose names a node',
    ['$ls', 'Switch to Node 2.', '$ls', '$id', 'Back on the manager:', '$ls'],
    ['node2', 'node2', HOST],
  ],
  [
    'each member leaves once',
    ['$docker swarm init', 'Join node2.', '$docker swarm leave -f ; docker swarm leave -f'],
    ['node2', HOST, 'node2'],
  ],
  [
    'a login names a node',
    ['$ls ; ssh me@<first ip> ; ls ; ssh me@<second ip> ; ls ; exit ; ls'],
    [HOST, 'node2', HOST],
  ],
  [
    'logins in a row start on the first',
    ['$ls ; ssh a ; ssh b ; ls ; ssh b ; ls'],
    [HOST, 'node2'],
  ],
  [
    'prose calls a host by the name of its login',
    ['$ls ; ssh me@<web-a IP> ; ssh me@<web-b address>', 'Switch to **web-b**.', '$ls'],
    ['node2'],
  ],
  [
    'a host is one node, however its blank is worded',
    ['$ls ; ssh <vm1 IP> ; ssh <vm2 IP> ; ls ; ssh <vm2 address> ; ls'],
    [HOST, 'node2'],
  ],
  [
    'a sentence quotes the command and names its node',
    ['$ls', 'We can run `ls` on node2 to see what the task on node1 wrote.', '$ls'],
    ['node2'],
  ],
  ['a description names no node', ['$ls', 'The task now runs on node2.', '$ls'], [HOST]],
  [
    'a worker gets no service commands',
    ['$docker swarm init', 'On worker1:', '$ls', '$docker service ls'],
    ['node2', HOST],
  ],
  [
    'a comment decides',
    [
      OPEN,
      '<!-- drydock: on host -->',
      '$ls',
      '<!-- drydock: on node2, terminal 3, in container -->',
      '$ls',
    ],
    [HOST, 'node2:3 inside'],
  ],
])('%s', (_, page, places) => {
  expect(commandsOf(page).slice(1).map(placeOf)).toEqual(places);
});

test('a nested command knows the command that opens its prompt', () => {
  const openers = [...openersOf(labOf([OPEN, '$mysql ; SHOW TABLES; ; exit ; ls']))];
  const outer = OPEN.slice(1);
  expect(openers.map(([, opener]) => opener.text)).toEqual([outer, 'mysql', 'mysql', outer]);
});

const WEB = 'docker run -it --name web alpine';

// Each row has a command's index, the terminal's last line, the line that is running there, and the missing step.
test.each<[number, string, string, Missing?]>([
  [0, '[node1] ~ # ', ''],
  [0, '/ # ', WEB, 'exit'],
  [0, '[node2] ~ # ', 'ssh node2', 'exit'],
  [0, 'Username: ', 'docker login', 'idle'],
  [1, '[node1] ~ # ', '', 'prompt'],
  [1, '/ # ', WEB],
  [1, '/ # ', 'docker run --rm -ti alpine:latest sh'],
  [1, '/ # ', 'docker exec -it web sh'],
  [1, '/ # ', 'docker start -ai web'],
  [1, '/ # ', 'docker exec -it db sh', 'prompt'],
  [1, 'root@1a2b:/# ', 'docker run -it debian', 'prompt'],
  [1, '[node2] ~ # ', 'ssh node2', 'prompt'],
  [1, 'shop=# ', WEB, 'program'],
  [3, 'shop=# ', WEB],
  [3, '> ', WEB],
  [3, '/ # ', WEB, 'prompt'],
])('Run types command %i at %j after %j only at its own prompt', (at, tail, line, missing) => {
  const lab = labOf([`$${WEB} ; ls ; psql ; SELECT 1;`]);
  const commands = lab.steps[0]!.parts.flatMap((part) => ('command' in part ? part.command : []));
  const terminal = { node: 'node1', isOpen: true, tail };
  expect(missingAt(terminal, [line], commands[at]!, openersOf(lab))).toBe(missing);
});

const INIT = '$docker swarm init';
const JOIN = '$docker swarm join --token <token> <manager-ip>:2377';

test.each<[string, string[], string[]]>([
  ['by name', [INIT, 'Join node3 with that command.', '$docker node ls'], ['node3']],
  ['as a group', [INIT, 'Join the other nodes.', '$docker node ls'], ['node2', 'node3']],
  ['in its output', [INIT, '$$ docker node ls ; a1 worker1 Ready'], ['node2']],
  ['with one block for both', [INIT, 'Join node2 and node3:', JOIN, '$ls'], ['node2', 'node3']],
  [
    'later, by itself',
    [INIT, 'Other nodes join soon.', '$ls', 'On node3:', JOIN, JOIN],
    ['node3', 'node2'],
  ],
  ['not at all', [INIT, '$docker node ls'], []],
])('the nodes that a lesson joins %s', (_, page, nodes) => {
  const joins = commandsOf(page).filter(({ text }) => text.includes('swarm join'));
  const text = 'docker swarm join --token {worker-token} 192.168.0.11:2377';
  expect(joins).toMatchObject(nodes.map((node) => ({ node, text })));
});

test('a comment can skip a block, expect a failure, fill in a value, and name commands or a file', () => {
  const page = [
    '<!-- drydock: skip -->\n```sh\napt install docker\n```',
    'This one breaks: <!-- drydock: fails, use <name>=web, use ID=7 -->',
    '$docker rm <name> ID',
    '{/* drydock: run */}',
    '```ruby\nfrobnicate\n```',
    '<!-- drydock: file a/b.conf -->',
    '```\nname <name> UID\n```',
  ];
  expect(partsOf(page).filter(({ kind }) => kind !== 'prose')).toMatchObject([
    { command: { isSkipped: true, byHand: true } },
    { command: { text: 'docker rm web 7', fails: true } },
    { command: { text: 'frobnicate' } },
    { file: { path: '/root/a/b.conf', text: 'name web UID\n' } },
  ]);
  expect(JSON.stringify(partsOf(page))).not.toContain('drydock:');
});

test.each([
  [['Text.', '<!-- drydock: skipp -->', '$ls'], 'a.md:3: unknown comment "drydock: skipp"'],
  [['$ls', '<!-- drydock: skip -->'], 'a.md:5: this comment needs a command'],
  [['<!-- drydock: fails -->', '```json\n{}\n```'], 'a.md:4: the comment above has no command'],
  [
    [`<!-- drydock: use a=${'b'.repeat(400)} -->`, `$echo ${'a '.repeat(600)}`],
    'a.md:1: "use" can',
  ],
  [['Text <!-- drydock: skip, and more', '$ls'], 'a.md:1: unknown comment'],
  [['<!-- drydock: file a, fails -->', '$ls'], 'a.md:1: "file" can only be combined'],
])('a comment is never ignored: case %#', (page, error) => {
  expect(() => labOf(page)).toThrow(error);
});

test.each<[string[], string[]]>([
  [['Windows (Git Bash):', '$ls', '$pwd'], ['pwd']],
  [['If you are on Windows, start it this way, from the same folder:', '$ls', '$pwd'], ['pwd']],
  [['## On Windows', '$ls', '$id', '## On Linux', '$pwd'], ['pwd']],
  [['> Windows needs more.\n>\n> Then:\n> ```sh\n> ls\n> ```', '$pwd'], ['pwd']],
  [['```sh [Windows]\nls\n```', '$pwd'], ['pwd']],
  [['$winpty docker exec -it a sh ; docker run -v %cd%:/a b ; pwd'], ['pwd']],
  [['Linux, Mac or Windows:', '$pwd'], ['pwd']],
  [['This lists them. On Windows, you can use `tasklist`.', '$pwd'], ['pwd']],
  [['Open two terminal windows:', '$pwd'], ['pwd']],
  [['## Override CMD', '$pwd'], ['pwd']],
])('a variant for Windows gets no button: %j', (page, commands) => {
  expect(textsOf(page)).toEqual(commands);
});

test.each<[string, string[]]>([
  ['* `docker pull busybox`', ['docker pull busybox']],
  ['* `docker ps -a`', ['docker ps -a']],
  ['- `docker image prune`\n- `docker rm`', []],
  ['- Launch a server: `docker run -d nginx`', ['docker run -d nginx']],
  ['Spin up a cache with `docker run -d redis`.', ['docker run -d redis']],
  ['For example: `docker run -d nginx`', []],
  ['Now run `docker run example-course/greeter`.', ['docker run example-course/greeter']],
])('finds the commands in %j', (text, commands) => {
  expect(textsOf([text])).toEqual(commands);
});

test('a file goes into the folder that was just made', () => {
  const file = ['Inside that directory, create `a.html`:', '```html\n<p>Hi</p>\n```'];
  for (const made of ['Make a folder named `site`.', '$mkdir site'])
    expect(partsOf([made, ...file]).at(-1)).toMatchObject({ file: { path: '/root/site/a.html' } });
});

test('a second terminal goes on in the same folder', () => {
  const page = ['$cd /srv ; docker compose up', 'In a new terminal:', '$docker compose ps'];
  expect(commandsOf(page).at(-2)).toMatchObject({ slot: 1, text: 'cd /srv' });
});

test.each(['lessons/page/', 'page'])('a repository is cloned to enter its folder %s', (name) => {
  const home = { repository: 'github.com/a/shop', folder: 'lessons' };
  const [clone] = commandsOf([`Navigate to the \`${name}\` directory.`, '$cat hello.txt'], home);
  expect(clone!.text).toBe('git clone https://github.com/a/shop && cd /root/shop/lessons/page');
});

test('any mix of places and comments becomes a lab, and `rm` never follows an open shell to the node', () => {
  const comments = ['skip', 'run', 'fails', 'on node3', 'terminal 2', 'in container', 'use a=`b'];
  const others = [OPEN, INIT, JOIN, '$exit', '$/ # id', '$ssh a', '$psql', '## A', 'On node2:'];
  const pieces = [...others, ...comments.map((text) => `<!-- drydock: ${text} -->`)];
  for (let seed = 1; seed <= 100; seed++) {
    const random = new RandomStream(seed, 'places');
    const some = Array.from(
      { length: random.below(12) },
      () => pieces[random.below(pieces.length)]!,
    );
    const page = [...some, '$docker ps', OPEN, '$rm -r /a'];
    expect(commandsOf(page).at(-1), page.join('\n')).toMatchObject({ place: 'inside' });
  }
});
