/** Random Compose projects: a few realistic services, and the same file after an edit. */
import type { RandomStream } from '../../../src/lib/base/index.ts';

/** The possible definitions of each service, by name. Only `job` exits or restarts on its own. */
const SERVICES: Readonly<Record<string, readonly string[]>> = {
  web: [
    'image: nginx:alpine\nports: ["8080:80"]',
    'image: nginx:alpine\nports: ["8080:80"]\nvolumes: ["./site:/usr/share/nginx/html:ro"]\ndepends_on: [api]',
    'image: nginx:alpine\nports: [{target: 80, published: "8081"}]\nrestart: unless-stopped\nlabels: {tier: front}',
    'image: nginx:alpine\nports: ["80"]\nconfigs: [{source: site, target: /etc/site.conf}]\nnetworks: [front]',
    'image: nginx:alpine\ncontainer_name: front\nports: ["127.0.0.1:8080:80", "8443:443"]\nnetworks: {front: {aliases: [www]}}',
  ],
  api: [
    'image: busybox\ncommand: httpd -f -p 3000\nexpose: [3000]\nenvironment: {LEVEL: info}',
    'image: busybox\ncommand: httpd -f -p 3000\nenvironment:\n  - LEVEL=debug\n  - TOKEN\nenv_file: app.env\ndepends_on: {db: {condition: service_healthy}}',
    'build: ./api\ncommand: sleep 100000\ndepends_on: [db]',
    'build: {context: api, args: {WHO: you}}\nimage: me/api:1\ncommand: sleep 100000\nsecrets: [key]',
    'image: busybox\ncommand: ["sh", "-c", "echo ready; sleep 100000"]\nworking_dir: /srv\nuser: "1000"\ninit: true\nmem_limit: 64m',
    'image: busybox\ncommand: sleep 100000\ndepends_on: {job: {condition: service_completed_successfully}}',
  ],
  db: [
    'image: busybox\ncommand: sleep 100000\nvolumes: ["data:/var/lib/data"]\nhealthcheck: {test: ["CMD", "true"], interval: 1s}',
    'image: busybox\ncommand: sh -c "echo accepting connections; sleep 100000"\nvolumes: ["data:/data", "/cache"]\nhealthcheck: {test: test -d /data, interval: 1s, retries: 3}',
    'image: redis:alpine\nhealthcheck: {test: redis-cli ping, interval: 2s}\ntmpfs: /run\nstop_grace_period: 2s',
    'image: busybox\ncommand: sleep 100000\nhealthcheck: {test: ["CMD", "true"], interval: 1s}\nnetworks: {default: , back: }\nulimits: {nofile: 1024}',
  ],
  worker: [
    'image: busybox\ncommand: sh -c "echo working; sleep 100000"\ndeploy: {replicas: 2}',
    'image: busybox\ncommand: sh -c "echo working; echo odd >&2; sleep 100000"\nscale: 2\nstop_signal: SIGKILL',
    'image: busybox\ncommand: sleep 100000\ndeploy: {resources: {limits: {cpus: "0.5", memory: 50M}}}\nextra_hosts: ["me:10.0.0.1"]',
    'image: busybox\ncommand: sleep 100000\nnetwork_mode: none\ncap_add: [NET_ADMIN]\nread_only: true',
  ],
  job: [
    'image: busybox\ncommand: echo done',
    'image: busybox\ncommand: sh -c "echo failing; exit 3"',
    'image: busybox\ncommand: sh -c "env | sort | grep LEVEL"\nenvironment: {LEVEL: "${LEVEL:-none}"}',
  ],
  // This service has no image. It is managed by a Compose provider: a program next to the Compose file.
  cloud: [
    'provider: {type: ./provider}',
    'provider: {type: ./provider, options: {size: small}}',
    'provider: {type: nosuch}',
    'provider: {type: ./provider, options: {fails: "yes"}}',
  ],
  store: [
    'image: busybox\ncommand: sleep 100000\ndepends_on: [cloud]',
    'image: busybox\ncommand: sleep 100000\nmodels: [llm]',
    'build: {context: api, platforms: [linux/amd64, linux/arm64]}\ncommand: sleep 100000',
    'build: {context: api, platforms: [linux/amd64]}\ncommand: sleep 100000\nplatform: linux/amd64',
  ],
  tools: [
    'image: alpine\ncommand: sleep 100000\nprofiles: [debug]',
    'image: alpine\nprofiles: [debug, ops]\ndepends_on: [db]\nentrypoint: ["sh", "-c"]\ncommand: ["sleep 100000"]',
  ],
};
export const SERVICE_NAMES: readonly string[] = Object.keys(SERVICES);

const TOP = {
  volumes: { data: ['{}', '', '{labels: {keep: "yes"}}', '{name: shopdata}', '{driver: local}'] },
  networks: {
    front: ['', '{driver: bridge}', '{internal: true}', '{labels: [a=b]}'],
    back: ['', '{attachable: true}', '{name: backnet}'],
  },
  configs: { site: ['{file: ./site/index.html}', '{content: "level ${LEVEL:-none}"}'] },
  models: { llm: ['{model: ai/smollm2}'] },
  secrets: { key: ['{file: ./key.txt}', '{environment: HOME}'] },
} as const;

/** Other files next to the Compose files. */
export const AROUND: Readonly<Record<string, string>> = {
  'site/index.html': '<h1>Shop</h1>\n',
  'key.txt': 'secret\n',
  'app.env': 'FROM_FILE=1\nLEVEL=file\n',
  '.env': 'LEVEL=dotenv\n',
  'api/Dockerfile': 'FROM busybox\nARG WHO=world\nCOPY a.txt /srv/\nRUN echo "hi $WHO" > /hi.txt\n',
  'api/a.txt': 'one\n',
  provider: `#!/bin/sh
[ "$2" = metadata ] && exit 1
case "$*" in *fails*) echo '{"type":"error","message":"no room"}'; exit 1;; esac
echo '{"type":"info","message":"working"}'
echo '{"type":"setenv","message":"URL=http://cloud"}'
`,
  'notes.txt': 'a note\n',
};

type Services = Readonly<Record<string, string>>;

const indented = (text: string, by: string) => text.replace(/^/gm, by);

function textOf(random: RandomStream, services: Services): string {
  const bodies = Object.entries(services).map(
    ([name, body]) => `  ${name}:\n${indented(body, '    ')}\n`,
  );
  let text = `services:\n${bodies.join('')}`;
  for (const [section, entries] of Object.entries(TOP)) {
    text += `${section}:\n`;
    for (const [name, ways] of Object.entries(entries))
      text += `  ${name}: ${random.pick(ways as readonly string[])}\n`;
  }
  return text;
}

/** Adds any service that is named in a `depends_on` but missing from the project. */
function withNeeded(random: RandomStream, services: Services): Services {
  const needed = Object.values(services).flatMap((body) =>
    SERVICE_NAMES.filter((name) => new RegExp(`depends_on: .*\\b${name}\\b`).test(body)),
  );
  const missing = needed.find((name) => !(name in services));
  if (missing === undefined) return services;
  return withNeeded(random, { ...services, [missing]: random.pick(SERVICES[missing]!) });
}

/** Changes, adds or removes one service. */
function changed(random: RandomStream, services: Services): Services {
  const name = random.pick(Object.keys(services));
  if (random.chance(1, 5)) {
    const { [name]: _gone, ...rest } = services;
    if (Object.keys(rest).length > 0) return withNeeded(random, rest);
  }
  const one = random.chance(1, 4) ? random.pick(SERVICE_NAMES) : name;
  return withNeeded(random, { ...services, [one]: random.pick(SERVICES[one]!) });
}

/** Generates the files of a random Compose project. `changed.yaml` is an edited version of `compose.yaml`. */
export function projectOf(random: RandomStream): Readonly<Record<string, string>> {
  const names = random.shuffle(SERVICE_NAMES).slice(0, random.between(1, 3));
  const picked = Object.fromEntries(names.map((name) => [name, random.pick(SERVICES[name]!)]));
  const services = withNeeded(random, picked);
  const top = random.chance(1, 6) ? 'name: named\n' : '';
  return {
    ...AROUND,
    'compose.yaml': top + textOf(random, services),
    'changed.yaml': top + textOf(random, changed(random, services)),
    'more.yaml': `services:\n  ${names[0]}:\n    labels: {more: "1"}\n    environment: {MORE: "1"}\n`,
    'bad.yaml': random.pick([
      'services:\n  web:\n    imag: nginx\n',
      'services:\n  web:\n    image: nginx\n    depends_on: [nosuch]\n',
      'services:\n  web:\n  image: nginx\n',
      'services:\n  web:\n    image: nosuch/nosuch\n',
      'services:\n  web: {image: busybox, networks: [nosuch]}\n',
      'services:\n  web: {image: busybox, ports: ["x:80"]}\n',
      'services: {}\n',
      '',
    ]),
  };
}
