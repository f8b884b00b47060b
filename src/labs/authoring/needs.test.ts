import { expect, test } from 'vitest';
import { readSnapshots } from '../../backend/snapshots/read.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { parseLab } from '../format/read-lab.ts';
import { NEEDS_US, needsScript } from './needs.ts';
import { scriptCommand } from '../checks/script.ts';

const COMMANDS = [
  'kubectl get nodes; own-tool',
  'docker run -it --rm -v $(pwd):/here alpine sh',
  'only-in-there',
  'docker commit $(docker ps -lq) mine',
  'docker run mine true',
  'docker exec -it db mysql -p',
  'show databases;',
  'IP=$(docker inspect db)',
  'quit',
  'docker run -d nobody/nothing',
  'docker pull node1:5000/own',
  'docker run -d prom/pushgateway',
  'git clone https://github.com/nobody/nothing',
  'git clone https://github.com/dockersamples/dotnetconf19',
  'curl http://example.com localhost https://news.example.org/',
  'apt-get install -y ltrace tree; ltrace ls; tree',
  'docker run --rm openjdk jshell; docker run debian ls; docker run -d redis --replicaof db 6379',
  'cat > Dockerfile <<END\nFROM mcr.microsoft.com/dotnet/sdk:8.0\nRUN dotnet publish\nEND',
];

test('lists exactly what a lab needs and the nodes lack', () => {
  const setup = '```setup\nln -s /bin/true /usr/local/bin/own-tool # not /bin/kubectl\n```\n';
  const blocks = COMMANDS.map((text) => `\`\`\`run\n${text}\n\`\`\`\n`).join('');
  const lab = parseLab('x', `---\nmachines: 1\n---\n${setup}## One\n${blocks}`);
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  const told = cluster.exec('node1', scriptCommand(needsScript(lab)), { timeoutUs: NEEDS_US });
  expect(told.stdout.trim().split('\n')).toEqual([
    'the program kubectl',
    'the image nobody/nothing',
    'the repository https://github.com/nobody/nothing (unless the page can download it from GitHub)',
    'in https://github.com/dockersamples/dotnetconf19: a program that prints, since no .NET runs here',
    'the site https://news.example.org',
    'the program ltrace',
    'the contents of the image prom/pushgateway',
    'a .NET compiler and runtime',
    'Redis replication',
    'the program jshell in the image openjdk',
  ]);
});

test.each([
  ['for i in 1 2; do kubectl get pods; done', 'kubectl'],
  ['if helm version; then kind version; fi', 'helm kind'],
  ['echo "$(kubectl version)" & helm list', 'kubectl helm'],
  ['A="b c" sudo kubectl get \\\n  pods # first; then more', 'kubectl'],
  [
    'cat <<END | kubectl apply -f -\ndocker run -it alpine sh\nkind Pod\nEND\nhelm',
    'cat kubectl helm',
  ],
  ['docker run -it alpine sh\napk info\nexit\nhelm', 'helm'],
])('finds the programs in %j', (text, programs) => {
  const lab = parseLab('x', `## One\n\`\`\`run node1\n${text}\n\`\`\`\n`);
  expect(needsScript(lab)).toContain(`for x in ${programs}; do type`);
});

const REPO = 'https://github.com/a/b';
const written = (text: string) => `cat > file <<END\n${text}\nEND`;

test.each([
  [`git clone --depth 1 ${REPO}`, `${REPO}; do to=`],
  [`git -C /tmp clone -b main "${REPO}" app`, `${REPO}; do to=`],
  [`echo "git clone ${REPO}" # git clone ${REPO}`, '; do to='],
  [`git clone '${REPO}; reboot'`, '; do to='],
  ['docker pull --platform linux/amd64 "a/b"', 'a/b; do docker manifest'],
  ['sudo docker run --oom-kill-disable --name <your name> a/b', 'a/b; do docker manifest'],
  ['docker service create --replicas $N a/b', 'a/b; do docker manifest'],
  ['docker service create --replicas $N $IMAGE', '; do docker manifest'],
  ['docker build -qt mine . && docker tag mine too && docker run too', '; do docker manifest'],
  ['curl -s \\\n  https://a.example.org', 'https://a.example.org; do curl'],
  ['curl localhost # see https://a.example.org', '; do curl'],
  ['apk --no-cache add htop; htop', 'htop; do apt-get'],
  [written('FROM a/b AS one\nFROM one\nENV A=$B'), 'a/b; do docker manifest'],
  [written('from flask import Flask'), '; do docker manifest'],
  [written('services: {a: {image: a/b}, b: {image: own, build: .}}'), 'a/b; do docker manifest'],
  [written('RUN pip install -r list \\\n  flask'), 'flask; do docker run --rm -w /tmp python'],
])('finds what %j needs', (text, loop) => {
  const lab = parseLab('x', `## One\n\`\`\`run node1\n${text}\n\`\`\`\n`);
  expect(needsScript(lab)).toContain(`for x in ${loop}`);
});

test("the course's own image isn't missing", { tags: ['slow'] }, () => {
  const stack = 'services:\n  web:\n    image: school/app:1\n  other:\n    image: school/app:2';
  const lab = parseLab('x', `## One\n~~~file node1 stack.yml\n${stack}\n~~~\n`);
  const snapshots = readSnapshots({ image: ['school/app:1=docs/store'] }, '.');
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real', snapshots });
  const told = cluster.exec('node1', scriptCommand(needsScript(lab)), { timeoutUs: NEEDS_US });
  expect(told.stdout).toBe('the image school/app:2\n');
});
