/**
 * Prerequisites of container.training chapters. Each chapter builds on earlier ones, and its commands reveal
 * the state that they left behind.
 * Untranslated: its messages are for lab authors.
 */
import type { LabText } from './lab-text.ts';

const COURSE = '~/container.training';
const IN_SWARM = /\bdocker (service|stack|node|secret|config|swarm)\b|--driver overlay/;
const REGISTRY = 'docker service create -q --name registry --publish 5000:5000 registry';
/**
 * Commands that deploy the DockerCoins app. They push the tags `v0.1` and `latest`, because later chapters roll
 * back or update to them.
 */
const COINS = `cd ${COURSE}/stacks
for tag in v0.1 latest; do
  TAG=$tag docker compose -f dockercoins.yml build -q
  TAG=$tag docker compose -f dockercoins.yml push -q
done
docker stack deploy -c dockercoins.yml dockercoins`;

/** Returns the lines that put the terminal in the state where the previous chapter left it. */
export function takeEarlierChapters(lab: LabText, commands: string): string[] {
  const uses = (pattern: RegExp) => pattern.test(commands);
  const first = (script: string) => lab.block('setup node1', script);
  const deploys = commands.search(/\bstack deploy .*dockercoins/);
  const named = commands.search(/\bdockercoins_\w/);
  const hasCoins = named >= 0 && (deploys < 0 || named < deploys);
  const hasRegistry =
    (hasCoins || uses(/127\.0\.0\.1:5000|\bdocker[ -]compose .*push\b/)) &&
    !uses(/--name registry\b|registry\.yml/);
  const isInStacks = uses(/ (-f|-c|--compose-file) [\w+]+\.yml| dockercoins\//);
  const isInCoins = !isInStacks && uses(/\bdocker[ -]compose (up|down|ps|logs)\b/);
  if ((hasCoins || isInStacks || isInCoins || commands.includes(COURSE)) && !uses(/\bgit clone\b/))
    first('git clone -q https://github.com/jpetazzo/container.training');
  if ((hasRegistry || uses(IN_SWARM)) && !uses(/\bswarm init\b/)) {
    first('docker swarm init --advertise-addr eth0');
    // In the course's earlier chapters, node2 joined as a worker and node3 as a manager; then node2 was
    // promoted.
    const isThirdToCome = uses(/\bnode3 docker swarm join\b/);
    const token = isThirdToCome ? '{worker-token}' : '{manager-token}';
    for (const node of isThirdToCome ? ['node2'] : ['node2', 'node3'])
      lab.block(`setup ${node}`, `docker swarm join --token ${token} 192.168.0.11:2377`);
  }
  if (uses(/^\s*httping /m)) first('apt-get install -y httping');
  if (hasRegistry) first(REGISTRY);
  if (hasCoins) first(COINS);
  if (uses(/^\s*cd ~/m) || !(isInStacks || isInCoins)) return [];
  return [`cd ${COURSE}/${isInStacks ? 'stacks' : 'dockercoins'}`];
}
