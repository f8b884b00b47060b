/** Chains of causes that cross containers, services and networks. */
import { sampledWhyCases } from '../../testing/why-cases.ts';

const INIT = 'docker swarm init --advertise-addr eth0';
const JOIN =
  'node2: docker swarm join --token $(ssh node1 docker swarm join-token -q worker) node1:2377';

const web = (rest: string) => `docker service create -d --name web ${rest}; sleep 25`;

const ROLLED_BACK = [
  INIT,
  JOIN,
  web('--constraint node.role==worker nginx:alpine'),
  `docker service update -d --update-failure-action rollback --args "sh -c 'exit 1'" web; sleep 25`,
];
const client = (seconds: number) => ({
  '/app.py': `import socket, time
db = socket.create_connection(("db", 6379))
while True:
    db.sendall(b"PING\\r\\n")
    db.recv(100)
    time.sleep(${seconds})
`,
});
const APP = '--mount type=bind,src=/app.py,dst=/app.py python:3.13-alpine python /app.py';

sampledWhyCases(2, [
  {
    name: 'a service whose shell exits',
    run: [INIT, web('debian')],
    rule: 'shell without input',
    via: ['task ran to its end'],
    kinds: ['no-stdin'],
    cures: '--tty',
  },
  {
    name: 'the mount that hides the pages stands out',
    run: [
      'mkdir site; docker run -d --name web -p 80:80 -v /root/site:/usr/share/nginx/html nginx:alpine; sleep 2',
      'curl localhost',
    ],
    rule: 'file missing from a mount',
    kinds: ['mount-lacks'],
    focus: ['container:web', 'bind:/root/site', 'volume:/root/site'],
  },
  {
    name: 'the failed task stands out, and not its successor',
    nodes: 2,
    run: ROLLED_BACK,
    rule: 'script chose its status',
    kinds: ['rolled-back', 'script-exit'],
    focus: ['service:web', 'past-task:web.1'],
  },
  ...['node2: systemctl stop docker.socket docker', 'chaos crash node2'].map((outage) => ({
    name: `a cause outlasts ${outage}`,
    nodes: 2,
    run: [...ROLLED_BACK, outage],
    ask: 'service:web',
    rule: 'script chose its status',
    kinds: ['rolled-back', 'script-exit'] as const,
  })),
  {
    name: 'no logs of a client after --rm',
    run: ['docker run --rm alpine wget none'],
    rule: 'nothing has the name',
    kinds: ['request-failed', 'name-unknown'],
    says: '`none`.  $ docker run --rm alpine wget none',
  },
  {
    name: 'a client whose server was killed',
    files: client(5),
    run: [
      'docker network create net; docker run -d --name db --network net redis:7; sleep 2',
      `docker run -d --name app --network net ${APP}; sleep 3; docker kill db; sleep 15`,
    ],
    ask: 'container:app',
    rule: 'stopped through the API',
    via: ['server ended during a connection'],
    kinds: ['uncaught', 'server-ended', 'stopped-by-command'],
  },
]);
