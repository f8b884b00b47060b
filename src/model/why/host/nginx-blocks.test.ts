import { sampledWhyCases } from '../../../testing/why-cases.ts';

const SERVER = 'server {\n  listen 80;\n}\n';
const MAIN = `events {}\nhttp {\n${SERVER}}\n`;
const LIMIT = 'client_max_body_size 10m;';
const mounted = (path: string, text: string) => ({
  files: { 'my.conf': text },
  run: [`docker run -d --name web -v /root/my.conf:/etc/nginx/${path} nginx; sleep 2`],
});

sampledWhyCases(2, [
  {
    name: 'a directive after the http block',
    ...mounted('nginx.conf', `${MAIN}${LIMIT}\n`),
    rule: 'nginx line outside its block',
    kinds: ['config-line', 'outside-block'],
    says: 'outside the `http` block',
    cures: LIMIT,
  },
  {
    name: 'a location after the server block',
    ...mounted('conf.d/default.conf', `${SERVER}location /ok {\n  return 200;\n}\n`),
    rule: 'nginx line outside its block',
    kinds: ['config-line', 'outside-block'],
    says: 'outside the `server` block',
    cures: 'return 200;',
  },
  {
    name: 'a directive that a RUN appends',
    files: { Dockerfile: `FROM nginx\nRUN echo '${LIMIT}' >> /etc/nginx/nginx.conf\n` },
    run: ['docker build -qt app . && docker run -d --name web app; sleep 2'],
    rule: 'line appended to nginx.conf',
    kinds: ['config-line', 'outside-block'],
    cures: 'conf.d/client_max_body_size.conf',
  },
  {
    name: 'a directive that docker exec appends',
    run: [
      'docker run -d --name web nginx',
      `docker exec web sh -c 'echo "${LIMIT}" >> /etc/nginx/nginx.conf'`,
      'docker restart web; sleep 2',
    ],
    ask: 'container:web@node1',
    rule: 'line appended to nginx.conf',
    kinds: ['config-line', 'outside-block'],
  },
  {
    name: 'a directive of the main context inside http',
    ...mounted('nginx.conf', 'events {}\nhttp {\n  worker_processes 2;\n}\n'),
    rule: 'configuration refused by a server',
    kinds: ['config-line'],
    verdict: 'unknown',
  },
]);
