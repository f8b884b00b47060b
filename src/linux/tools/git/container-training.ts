/**
 * The parts of the container.training repository that its Swarm chapters use. Those chapters modify two services
 * of the DockerCoins demo app, hasher and webui, so their source code is included. The rng and worker services
 * use their published images.
 */
import { note } from './go-lessons.ts';

/**
 * The hasher service's source. Unlike the original, it avoids Sinatra, which would keep a whole CPU busy when
 * the worker service has ten replicas.
 */
const HASHER = `require "digest"
require "socket"

$stdout.sync = true
port = 80
server = TCPServer.new("0.0.0.0", port)
puts "HASHER running on port #{port}"

loop do
  client = server.accept
  head = client.gets("\\r\\n\\r\\n") || ""
  text = "HASHER running on #{Socket.gethostname}\\n"
  if head.start_with?("POST")
    # A hash is to cost something.
    sleep 0.1
    text = Digest::SHA256.hexdigest(client.read(head[/length: (\\d+)/i, 1].to_i))
  end
  client.write("HTTP/1.0 200 OK\\r\\nContent-Length: #{text.size}\\r\\n\\r\\n#{text}")
  client.close
rescue SystemCallError
  client.close
end
`;

const WEBUI = String.raw`const fs = require('fs');
const express = require('express');
const redis = require('redis');

const store = redis.createClient({ url: 'redis://redis' });
store.on('error', (error) => console.error('Redis error', error.message));
store.connect();

const count = async () => ({
  coins: await store.hLen('wallet'),
  hashes: await store.get('hashes'),
  now: Date.now() / 1000,
});

let before;
const app = express();
app.get('/', (req, res) => res.redirect('/index.html'));
app.get('/json', async (req, res) => res.json(await count()));
app.get('/index.html', async (req, res) => {
  const now = await count();
  const speed = before && (now.hashes - before.hashes) / Math.max(1, now.now - before.now);
  before = now;
  const words = speed === undefined ? '-' : '~' + speed.toFixed(1) + ' hashes/second';
  res.send(fs.readFileSync('files/index.html', 'utf8').replace('SPEED', words));
});
app.listen(80, () => console.log('WEBUI running on port 80'));
`;

const PAGE = `<!doctype html>
<html>
<head>
<meta charset="utf-8">
<meta http-equiv="refresh" content="5">
<title>DockerCoin Miner WebUI</title>
</head>
<body>
<h1>DockerCoin Miner WebUI</h1>
<p style="font-size: 15px">Current mining speed: SPEED</p>
</body>
</html>
`;

const SOURCES = {
  'rng/Dockerfile': 'FROM dockercoins/rng:v0.1\n',
  'worker/Dockerfile': 'FROM dockercoins/worker:v0.1\n',
  'hasher/Dockerfile':
    'FROM ruby:alpine\nRUN apk add curl\nCOPY hasher.rb /\n' +
    'CMD ["ruby", "hasher.rb"]\nEXPOSE 80\n',
  'hasher/hasher.rb': HASHER,
  'webui/Dockerfile':
    'FROM node:20-alpine\nWORKDIR /app\nRUN npm install express redis\nCOPY files/ files/\n' +
    'COPY webui.js .\nCMD ["node", "webui.js"]\nEXPOSE 80\n',
  'webui/webui.js': WEBUI,
  'webui/files/index.html': PAGE,
};

const file = (services: Readonly<Record<string, string>>, head = 'version: "3"\n\n') =>
  `${head}services:\n${Object.entries(services)
    .map(([name, text]) => `  ${name}:\n${text.replace(/^/gm, '    ')}\n`)
    .join('\n')}`;

const port = (outside: number, inside = 80) => `ports:\n  - "${outside}:${inside}"`;
const pushed = (name: string) =>
  `build: dockercoins/${name}\nimage: \${REGISTRY-127.0.0.1:5000}/${name}:\${TAG-latest}`;

const STACK = {
  rng: `${pushed('rng')}\ndeploy:\n  mode: global`,
  hasher: pushed('hasher'),
  webui: `${pushed('webui')}\n${port(8000)}`,
  redis: 'image: redis',
  worker: `${pushed('worker')}\ndeploy:\n  replicas: 10`,
};

const CHECKED = `healthcheck:
  test: curl -f http://localhost/ || exit 1
deploy:
  replicas: 7
  update_config:
    parallelism: 1
    delay: 5s
    monitor: 5s
    max_failure_ratio: 0.5
    failure_action: rollback`;

const below = (folder: string) =>
  Object.fromEntries(Object.entries(SOURCES).map(([path, text]) => [`${folder}/${path}`, text]));

export const containerTraining = {
  branch: 'main',
  files: {
    'README.md': note('container.training'),
    ...below('dockercoins'),
    // In the real repository, stacks/dockercoins is a symlink to dockercoins. Here it is a copy.
    ...below('stacks/dockercoins'),
    'dockercoins/docker-compose.yml': file(
      {
        rng: `build: rng\n${port(8001)}`,
        hasher: `build: hasher\n${port(8002)}`,
        webui: `build: webui\n${port(8000)}`,
        redis: 'image: redis',
        worker: 'build: worker',
      },
      '',
    ),
    'stacks/dockercoins.yml': file(STACK),
    'stacks/dockercoins+healthcheck.yml': file({ ...STACK, hasher: `${STACK.hasher}\n${CHECKED}` }),
    'stacks/registry.yml': file({ registry: `image: registry:2\n${port(5000, 5000)}` }),
    'stacks/portainer.yml': file({ web: `image: portainer/portainer\n${port(9000, 9000)}` }),
    'stacks/visualizer.yml': file({
      viz:
        `image: dockersamples/visualizer\n${port(8080, 8080)}\n` +
        'volumes:\n  - /var/run/docker.sock:/var/run/docker.sock',
    }),
  },
};
