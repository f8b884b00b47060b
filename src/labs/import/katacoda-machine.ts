/**
 * Features of Katacoda and Killercoda hosts that scenarios rely on. Each is set up only if the text uses it.
 * Untranslated: its messages are for lab authors.
 */
import { PYTHON, type LabText } from './lab-text.ts';

const HOME = '/home/scrapbook/tutorial';
export const PAIRS = /2nodes/;

/** Files that scenarios expect on a host. Scripts edit daemon.json line by line, so its line layout matters. */
const FILES = [
  [
    '/etc/docker/daemon.json',
    '{\n  "log-driver": "json-file",\n  "registry-mirrors": [],\n  "mtu": 1500\n}',
  ],
  ['/etc/killercoda/host', 'http://node1:PORT'],
] as const;

/**
 * Creates a `podman` shim that runs `docker`. Its containers get their own network, so that they don't take the
 * IP addresses that a lesson expects Docker containers to have.
 */
const PODMAN = String.raw`docker network create --subnet 10.88.0.0/16 podman
cat > /usr/local/bin/podman <<'END'
#!/bin/sh
test "$1" = run || exec docker "$@"
shift
case "$*" in *--net*) exec docker run "$@" ;; esac
exec docker run --network podman "$@"
END
chmod +x /usr/local/bin/podman`;

/**
 * Script that makes the engine listen on TCP port 2345. Katacoda's first host did so, and the second host
 * used that port to ask for the swarm join token.
 */
const OPEN_ENGINE = `mkdir -p /etc/docker
echo '{"hosts": ["unix:///var/run/docker.sock", "tcp://0.0.0.0:2345"]}' > /etc/docker/daemon.json
systemctl restart docker`;

const begins = (programs: string) => new RegExp(`(^|\`|&& )(sudo )?(${programs}) `, 'm');

/**
 * Adds setup blocks for the Katacoda host features that a scenario uses. `pages` is the text of the
 * scenario's steps, and `all` is that text plus the contents of every other file.
 */
export function takeMachine(
  lab: LabText,
  pages: string,
  all: string,
  nodes: number,
  image: string,
) {
  const first = (script: string) => lab.block('setup node1', script);
  const each = (script: string) => {
    for (let i = 1; i <= nodes; i++) lab.block(`setup node${i}`, script);
  };
  // Katacoda's terminals started in /home/scrapbook/tutorial. Ours start in /root, so add a symlink to /root.
  if (all.includes(HOME)) first(`mkdir -p /home/scrapbook && ln -s /root ${HOME}`);
  if (/\bhost0[12]\b/.test(all))
    each("printf '192.168.0.11 host01\\n192.168.0.12 host02\\n' >> /etc/hosts");
  if (/\b(curl|wget)\b[^\n`]{0,200}[ /]docker(?![\w.-])/.test(all))
    first('echo 192.168.0.11 docker >> /etc/hosts');
  if (PAIRS.test(image))
    each("printf '192.168.0.11 controlplane\\n192.168.0.12 node01\\n' >> /etc/hosts");
  if (/(^|`)python\b(?!3)/m.test(all)) first(PYTHON);
  const missing = [
    ...(begins('pip3?').test(pages) ? ['python3-pip'] : []),
    ...(begins('node|npm|npx').test(pages) ? ['nodejs', 'npm'] : []),
  ].filter(
    (name) =>
      !new RegExp(`^(?!RUN ).{0,80}apt(-get)? .{0,20}install .*\\b${name}\\b`, 'm').test(pages),
  );
  if (missing.length > 0) first(`apt-get install -y ${missing.join(' ')}`);
  for (const [path, text] of FILES) if (all.includes(path)) lab.block(`setup node1 ${path}`, text);
  if (/\bdocker +-H +\S+:2345\b/.test(all)) first(OPEN_ENGINE);
  if (/^podman /m.test(all)) first(PODMAN);
}
