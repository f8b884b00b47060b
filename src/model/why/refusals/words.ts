/** The text of facts about swarm mode's rules. */
import { t } from '../../../i18n/index.ts';
import { names, type Values } from '../net/values.ts';

type OnNode = Values<'node'>;
type Services = { services: readonly string[] };

const MEMBERSHIP_WORDS = {
  'manager-not-ready': (f: OnNode) =>
    t`\`${f.node}\` is a manager, but takes no requests until it has reached the other managers and knows their leader.`,
  'was-demoted': (f: OnNode) =>
    t`\`docker node demote\` made \`${f.node}\` a worker. Only another manager can promote it again.`,
  'force-needs-manager': (f: OnNode) =>
    t`\`--force-new-cluster\` recovers a swarm from a manager's copy of its state. \`${f.node}\` is a worker, and has no copy.`,
  'joins-itself': (f: OnNode) =>
    t`You ran that on \`${f.node}\`, the manager that printed it, and not on the host that is to join.`,
  'joins-again': (f: OnNode) =>
    t`\`${f.node}\` is already in that same swarm. To change its role, use \`docker node promote\` or \`docker node demote\` on a manager.`,
  'request-refused': (f: Values<'node' | 'request'>) =>
    t`\`${f.node}\` refused an Engine API request: \`${f.request}\``,
  'no-manager-left': () =>
    t`The swarm has no manager left. Workers have no copy of its state, so only a backup of a manager can restore it.`,
  'manager-port-taken': (f: Values<'node', 'port'>) =>
    t`A manager listens on port ${f.port}, and that port wasn't free on \`${f.node}\`. Free it, or choose another with \`--listen-addr\`.`,
  'forgotten-member': (f: OnNode) =>
    t`No manager lists \`${f.node}\`, but it still counts itself as a member. Removing a node or recreating the swarm doesn't change that, so run \`docker swarm leave\` on it.`,
  'join-continues': (f: OnNode) =>
    t`An earlier \`docker swarm join\` on \`${f.node}\` hasn't finished. It continues in the background until it succeeds or the node leaves.`,
  'certificate-outdated': (f: OnNode) =>
    t`The swarm certificate of \`${f.node}\` isn't valid at the time that its clock shows. Correct a wrong clock, and restart Docker. If the certificate expired while the node was away, the node must join again. A swarm's only manager must instead start once with its clock set back.`,
  'leave-last-manager': (f: OnNode) =>
    t`\`${f.node}\` is the only manager, so it has the only copy of the swarm's services, secrets and configs. To keep them, promote another node and demote this one first.`,
  'leave-breaks-quorum': (f: Values<'node' | 'left' | 'total'>) =>
    t`A manager that leaves still counts toward the quorum. Without \`${f.node}\`, only ${f.left} of ${f.total} managers would answer, which isn't a majority. Demote it first.`,
  'leave-as-manager': (f: OnNode) =>
    t`\`${f.node}\` is a manager, and would still count toward the quorum after leaving. Demote it first.`,
  'leader-changed': () =>
    t`The swarm had no leader at that moment. The managers have elected one since. Check whether the change took effect before you repeat it.`,
  'not-locked': (f: OnNode) =>
    t`\`${f.node}\` isn't locked. Only a manager locks, and only when Docker starts with autolock on.`,
  'key-malformed': () =>
    t`The input isn't an unlock key. A key starts with \`SWMKEY-1-\`, and is read from stdin.`,
  'key-wrong': (f: OnNode) =>
    t`That isn't the key with which \`${f.node}\` has encrypted its copy of the swarm.`,
  'key-change-missed': (f: OnNode) =>
    t`\`${f.node}\` was locked or offline when the unlock key changed, so it needs the earlier key. Without that key, it must leave and join again.`,
  'key-rotated': (f: OnNode) =>
    t`\`docker swarm unlock-key --rotate\` replaced the key. If \`${f.node}\` was running then, it needs the new key, and otherwise the earlier one.`,
  'several-addresses': (f: OnNode) =>
    t`\`${f.node}\` has several IP addresses, and Docker can't tell which one the other nodes can reach. Name it with \`--advertise-addr\`.`,
  'unknown-address': (f: Values<'node' | 'flag' | 'value'>) =>
    t`\`${f.flag}\` takes an IP address or the name of a network interface, but no host name or subnet. \`${f.value}\` is neither an IP address nor an interface of \`${f.node}\`.`,
  'cannot-listen': (f: Values<'node' | 'address'>) =>
    t`\`${f.node}\` can't listen on ${f.address}, because none of its interfaces has that address. A NAT gateway's public address belongs only in \`--advertise-addr\`.`,
  'remote-unresolved': (f: Values<'node' | 'host'>) =>
    t`\`${f.node}\` can't resolve \`${f.host}\` to an IP address. Use the address that \`docker swarm join-token\` prints.`,
  'join-at-worker': (f: OnNode) => t`\`${f.node}\` is a worker. Only managers accept new nodes.`,
  'token-malformed': () =>
    t`The token is incomplete or mistyped. A join token is one word that starts with \`SWMTKN-1-\`, and has two more parts of 50 and 25 characters.`,
  'token-rotated': (f: OnNode) =>
    t`\`docker swarm join-token --rotate\` on \`${f.node}\` replaced a join token. The earlier one no longer works.`,
  'ca-rotated': (f: OnNode) =>
    t`\`docker swarm ca --rotate\` on \`${f.node}\` replaced both join tokens, because a token contains the hash of the root certificate.`,
  'swarm-recreated': (f: OnNode) =>
    t`A second \`docker swarm init\` on \`${f.node}\` created a new swarm, which has new join tokens.`,
};

const NODE_WORDS = {
  'node-is-manager': (f: OnNode) =>
    t`\`${f.node}\` is still a member of the managers' Raft group, whether or not it is running. Demote it first: \`--force\` doesn't do that.`,
  'node-not-down': (f: OnNode) =>
    t`\`${f.node}\` is still connected. Drain it, and run \`docker swarm leave\` on it first. \`--force\` would remove only its entry, and the node wouldn't know.`,
  'node-not-yet-down': (f: OnNode) =>
    t`The managers still listed \`${f.node}\` as Ready. They mark a node as Down only after its heartbeats have been missing for a while.`,
  'last-manager': (f: OnNode) =>
    t`\`${f.node}\` is the only manager, and a swarm needs at least one. Promote another node first.`,
  'demotion-breaks-quorum': (f: OnNode & { nodes: readonly string[] }) =>
    t`Without \`${f.node}\`, the remaining managers would have no quorum, because the leader can't reach ${names(f.nodes)}. Bring back or demote the unreachable managers first.`,
  'demotion-too-early': (f: OnNode) =>
    t`Without \`${f.node}\`, the managers that were reachable at that moment would have had no quorum.`,
  'not-raft-member': (f: OnNode) =>
    t`\`${f.node}\` has the role of a manager, but hasn't joined the managers' Raft group. It can be demoted once it has, or be removed with \`docker node rm\`.`,
  'listed-twice': (f: Values<'name'> & { old: readonly string[] }) =>
    t`The swarm lists \`${f.name}\` more than once. A node gets a new ID each time it joins, and its earlier entry stays until you remove it by ID: ${names(f.old)}.`,
  'same-hostname': (f: Values<'name'>) =>
    t`Several nodes have the hostname \`${f.name}\`. Refer to one by its ID.`,
};

const NETWORK_WORDS = {
  'network-exists': (f: Values<'network'>) => t`A network named \`${f.network}\` already existed.`,
  'network-name-local': (f: Values<'network' | 'node'>) =>
    t`\`${f.node}\` already has a local network named \`${f.network}\`, such as \`docker compose up\` creates. The stack needs that name for its overlay network.`,
  'network-not-of-stack': (f: Values<'network'>) =>
    t`The network \`${f.network}\` already existed, and doesn't belong to this stack. To share it, declare it as \`external\`.`,
  'network-has-services': (f: Values<'network'> & Services) =>
    t`\`${f.network}\` is in the spec of ${names(f.services)}. A network can be removed only when no service refers to it.`,
  'network-has-containers': (f: Values<'network' | 'node'> & { users: readonly string[] }) =>
    t`On \`${f.node}\`, \`${f.network}\` is still in use by ${names(f.users)}. Swarm records each container on an attachable network as a task.`,
  'network-has-task': (f: Values<'network' | 'task'>) =>
    t`The task \`${f.task}\` still had an address on \`${f.network}\`. It is a task that is shutting down, or a container that was attached on some node.`,
  'ingress-exists': () =>
    t`A swarm has only one ingress network. To change it, remove the present one first.`,
  'ingress-needed': (f: Services) =>
    t`The ingress network carries the published ports of ${names(f.services)}. Remove those ports first, and publish them again once there is a new ingress network.`,
  'ingress-missing': () =>
    t`The \`ingress\` network was removed, and published ports need it. Create an overlay network with \`--ingress\`.`,
  'ingress-attached': (f: Values<'network'>) =>
    t`\`${f.network}\` is the ingress network, which a service joins by publishing a port. For traffic between services, create another overlay network.`,
};

const SERVICE_WORDS = {
  'service-exists': (f: Values<'service'>) =>
    t`A service named \`${f.service}\` already exists, whether or not its tasks run. Change it with \`docker service update\`, or choose another name.`,
  'service-not-of-stack': (f: Values<'service'>) =>
    t`The service \`${f.service}\` already existed, and doesn't belong to this stack. A stack updates only the services that have its label.`,
  'port-twice': () =>
    t`The service would publish the same port twice. To change a port's target, remove the old mapping with \`--publish-rm\` in the same update.`,
  'port-needs-vip': () =>
    t`The routing mesh forwards to a service's virtual IP, and the endpoint mode \`dnsrr\` has none. Use the mode \`vip\`, or publish with \`mode=host\`.`,
  'mount-twice': (f: Values<'path'>) =>
    t`Two of the service's mounts have the same target, \`${f.path}\`.`,
  'target-twice': (f: Values<'first' | 'second' | 'path'>) =>
    t`\`${f.first}\` and \`${f.second}\` have the same target, \`${f.path}\`. To replace one with the other, remove the old one in the same update.`,
  'removed-by-id': (f: Values<'flag' | 'name' | 'path'>) =>
    t`\`${f.flag}\` matches only names, not IDs, so it removed nothing. \`${f.name}\` still has the target \`${f.path}\`.`,
  'memory-too-small': (f: Values<'bytes'>) =>
    t`The memory setting is ${f.bytes} bytes, and the minimum is 4 MiB. A number means bytes unless it has a unit, such as \`M\`.`,
  'constraint-malformed': () =>
    t`A constraint must have the form \`KEY==VALUE\` or \`KEY!=VALUE\`, such as \`node.role==manager\`.`,
  'template-malformed': (f: Values<'problem'>) =>
    t`Swarm reads double braces in a service's environment, mounts and hostname as a Go template, and couldn't expand one: \`${f.problem}\``,
  'mode-change': () =>
    t`A service keeps the mode that it was created with. To switch between replicated and global, remove the service and create it again.`,
  'service-rename': () =>
    t`A service can't be renamed. Create one with the new name, and then remove the old one. An update through the API replaces the whole spec, so it must include the current \`Name\`.`,
  'not-replicated': () =>
    t`Only a replicated service has a number of replicas to set. A global service runs one task on each node that satisfies its constraints.`,
  'no-previous-spec': (f: Values<'service'>) =>
    t`\`${f.service}\` had never been updated, so it had no previous spec to roll back to.`,
  'rollback-with-flags': () =>
    t`A rollback restores the service's whole previous spec, so it can't make other changes. Roll back first, and then update the service.`,
  'simulator-limit': (f: Values<'limit'>) =>
    t`Docker would accept this, but it exceeds one of Drydock's limits: \`${f.limit}\``,
};

const OBJECT_WORDS = {
  'content-changed': (f: Values<'name'>) =>
    t`\`${f.name}\` already exists in the swarm, with other content.`,
  immutable: () =>
    t`The content of a secret or config can't change. Create it under a new name, and switch the services to that.`,
  'content-exists': (f: Values<'name'>) =>
    t`\`${f.name}\` already existed, and a secret or config can't be overwritten. Create it under a new name, and switch the services to that.`,
  'used-by-services': (f: Values<'name'> & Services) =>
    t`\`${f.name}\` is in the spec of ${names(f.services)}. A secret or config can be removed only when no service refers to it.`,
  'data-size': (f: Values<'limit'>) =>
    t`The content was empty or too large. It must have at least one byte, and fewer than ${f.limit}.`,
  'secret-name': () =>
    t`The name of a secret or config has up to 64 letters, digits, dots, hyphens and underscores. It starts and ends with a letter or digit.`,
  'secret-not-created': (f: Values<'name'>) =>
    t`The swarm had no secret \`${f.name}\`. Create it with \`docker secret create\` first. A stack doesn't create one that is \`external\`.`,
  'config-not-created': (f: Values<'name'>) =>
    t`The swarm had no config \`${f.name}\`. Create it with \`docker config create\` first. A stack doesn't create one that is \`external\`.`,
  'name-has-prefix': (f: Values<'name' | 'meant'>) =>
    t`There is \`${f.meant}\`, but no \`${f.name}\`. A stack puts its own name in front of everything that it creates.`,
  'not-dns-name': () =>
    t`Services and swarm networks are named in DNS, so their names, including a stack's prefix, have only letters and digits, with hyphens or underscores between them.`,
  'name-too-long': () =>
    t`A service's name is a DNS label, so it has at most 63 characters, including a stack's prefix.`,
  'ambiguous-prefix': (f: Values<'name'>) =>
    t`\`${f.name}\` matches more than one object. Use the full ID.`,
  'out-of-sequence': () =>
    t`The object changed between the moment that the client read it and the moment that it sent its update. Another command, or Swarm's own progress with an earlier update, came first. Nothing was changed, so try again.`,
};

export const REFUSAL_WORDS = {
  ...MEMBERSHIP_WORDS,
  ...NODE_WORDS,
  ...NETWORK_WORDS,
  ...SERVICE_WORDS,
  ...OBJECT_WORDS,
};
