/** The text of facts about the earlier events and the settings that a service's state follows from. */
import { t } from '../../../i18n/index.ts';
import { names, type Values } from '../net/values.ts';

export const SERVICE_WORDS = {
  'service-surplus': (f: Values<'service', 'running' | 'desired'>) =>
    t`\`${f.service}\` has ${f.running}/${f.desired} replicas. With \`start-first\`, the update stops an old task only after its successor has started. Swarm restarted a failed successor, but the old task runs until the next update.`,
  'attempts-used': (f: Values<'service' | 'task', 'attempts'>) =>
    t`\`${f.task}\` has used up its restart attempts, which \`${f.service}\` limits to ${f.attempts}. Every replacement counts, even for a lost node, and only a restart window or an update resets the count.`,
  'task-given-up': (f: Values<'task' | 'node'>) =>
    t`Swarm shut down \`${f.task}\` on \`${f.node}\`, as it does when a node is Down or drained.`,
  'node-taken-out': (f: Values<'command' | 'node'>) =>
    t`\`${f.command}\` had made \`${f.node}\` unavailable.`,
  'rollback-too-short': (f: Values<'undone' | 'restored'>) =>
    t`A rollback undoes only the last update, even one that changed nothing. It undid \`${f.undone}\`, and restored the spec from \`${f.restored}\`, which fails too.`,
  'rolled-back-twice': () =>
    t`The service was rolled back twice. Swarm keeps only one previous spec, so the second rollback undid the first.`,
  'node-rejoined': (f: Values<'node' | 'id'>) =>
    t`\`${f.node}\` joined again, with a new ID. Its old entry, \`${f.id}\`, stays listed until you run \`docker node rm\`.`,
  'old-entry-counts': (f: Values<'node' | 'id'>) =>
    t`\`${f.node}\` joined again, with a new ID. Its old entry, \`${f.id}\`, never returns, but counts toward the quorum until you demote and remove it.`,
  'label-on-old-entry': (f: Values<'node' | 'constraint'>) =>
    t`Only an old entry of \`${f.node}\` matches \`${f.constraint}\`. A node that joins again gets a new ID, and has none of its earlier labels.`,
  'label-not-engine': (f: Values<'node' | 'label'>) =>
    t`\`${f.label}\` is a node label of \`${f.node}\`, which a constraint calls \`node.labels.${f.label}\`. \`engine.labels\` come from the daemon's configuration.`,
  'label-of-engine': (f: Values<'node' | 'label'>) =>
    t`\`${f.label}\` is an engine label of \`${f.node}\`, which a constraint calls \`engine.labels.${f.label}\`.`,
  'constraints-conflict': (f: Values<'key'>) =>
    t`A node must satisfy all constraints at once, and these ask for two values of \`${f.key}\`. Give the nodes a shared label, and use it in the constraint.`,
  'start-first-needs-room': (f: Values<'service'>) =>
    t`\`${f.service}\` updates in the order \`start-first\`, so the old task keeps its place until the new one runs. Each waits for the other.`,
  'no-available-node': (f: Values<'service'>) =>
    t`The global service \`${f.service}\` has no tasks, because no node is Ready and Active.`,
  'tasks-uneven': (f: Values<'service' | 'node' | 'busiest', 'count' | 'most'>) =>
    t`The replicas of \`${f.service}\` are uneven: ${f.most} on \`${f.busiest}\`, and ${f.count} on \`${f.node}\`, which could take more.`,
  'no-rebalancing': () =>
    t`Swarm places a task only once, and doesn't move it when a node joins or returns. \`docker service update --force\` places all tasks again.`,
  'task-image-old': (f: Values<'task' | 'image' | 'node'>) =>
    t`\`${f.task}\` runs an older image than the one that \`${f.image}\` now names on \`${f.node}\`.`,
  'digest-pinned': (f: Values<'service'>) =>
    t`\`${f.service}\` is pinned to the digest that the tag had when it was deployed, and \`--force\` keeps that digest. Push the image, and update with \`--image\`.`,
  'tag-unchanged': (f: Values<'service'>) =>
    t`\`${f.service}\` names its image only by a tag, so a new build doesn't change its spec, and Swarm replaces no task. Use a new tag, or \`--force\`.`,
  'image-per-node': (f: Values<'service' | 'node'>) =>
    t`\`${f.service}\` names its image only by a tag, so \`${f.node}\` uses its own copy. Swarm doesn't copy images between nodes.`,
  'bind-is-local': (f: Values<'path'>) =>
    t`\`${f.path}\` is a bind mount. Each node has its own directory at that path, and data doesn't follow a task.`,
  'task-volume-anonymous': (f: Values<'task' | 'path'>) =>
    t`\`${f.task}\` keeps \`${f.path}\` in an anonymous volume. Each new task gets an empty one, so it lacks the data of the task before it. Mount a named volume there.`,
  'secret-owner': (f: Values<'name' | 'uid' | 'gid'>) =>
    t`The service mounts \`${f.name}\` with \`uid\` ${f.uid} and \`gid\` ${f.gid}. Both default to root, whichever user the task runs as.`,
  'mode-decimal': (f: Values<'name' | 'mode', 'written'>) =>
    t`The mode of \`${f.name}\` was read as the decimal number ${f.written}, which is ${f.mode} in octal. Write \`0${f.written}\`.`,
  'secret-not-granted': (f: Values<'service' | 'path'>) =>
    t`\`${f.service}\` has no secret at \`${f.path}\`. A task sees only the secrets that its service lists, each under its target name.`,
  'socket-of-worker': (f: Values<'task' | 'node'>) =>
    t`\`${f.task}\` mounts the Docker socket of \`${f.node}\`, a worker. Only a manager answers requests about the swarm, so add the constraint \`node.role==manager\`.`,
  'deploy-undid-update': (f: Values<'command'>) =>
    t`\`docker stack deploy\` replaced the whole spec with that of the file, which undid \`${f.command}\`.`,
  'stack-ignores': (f: Values<'key' | 'path', 'line'>) =>
    t`\`docker stack deploy\` ignores \`${f.key}\`, on line ${f.line} of \`${f.path}\`. Only \`docker compose\` applies it.`,
  'stack-ignores-for': (f: Values<'key' | 'path' | 'instead', 'line'>) =>
    t`\`docker stack deploy\` ignores \`${f.key}\`, on line ${f.line} of \`${f.path}\`. Use \`${f.instead}\` instead.`,
  'stack-format': () =>
    t`\`docker stack deploy\` reads the older Compose file format 3, so it rejects some keys and forms that \`docker compose\` accepts.`,
  'stack-variable-unset': (f: Values<'name' | 'path', 'line'>) =>
    t`\`${f.name}\` wasn't set in the environment of \`docker stack deploy\`, which fills in line ${f.line} of \`${f.path}\`.`,
  'stack-skips-dotenv': (f: Values<'name'>) =>
    t`\`${f.name}\` is in \`.env\`, but only \`docker compose\` reads that file. Export its variables before you deploy.`,
  'stack-needs-escape': (f: Values<'name'>) =>
    t`\`${f.name}\` is set only inside the container. Write \`$$\` to leave a variable to the container.`,
  'stack-still-removing': (f: Values<'command'>) =>
    t`\`${f.command}\` returns before the stack's networks are gone. The deployment still found the network, which then disappeared. Wait, and deploy again.`,
  'lost-task-counted': (f: Values<'service' | 'task' | 'node'>) =>
    t`\`docker service ls\` counts too many replicas of \`${f.service}\`. Swarm has replaced \`${f.task}\`, but lists it as running until \`${f.node}\` reports its end or is removed.`,
  'role-unknown': (f: Values<'role'>) =>
    t`No node has the role \`${f.role}\`. The roles are \`manager\` and \`worker\`.`,
  'name-of-task': (f: Values<'name' | 'service'>) =>
    t`\`${f.name}\` is the short name of a task, which DNS doesn't know. Use \`${f.service}\`, or \`tasks.${f.service}\` for the addresses of all tasks.`,
  'name-of-node': (f: Values<'name' | 'address'>) =>
    t`\`${f.name}\` is a node, and Docker's DNS knows only containers and services. Use its address, ${f.address}, or add the name with \`extra_hosts\`.`,
  'overlay-from-host': (f: Values<'address' | 'network'>) =>
    t`${f.address} belongs to the overlay network \`${f.network}\`, which only containers are attached to. From a host, use a published port.`,
  'subnet-hides-node': (f: Values<'address' | 'node' | 'network'>) =>
    t`${f.address} is the address of \`${f.node}\`, but is also in the subnet of \`${f.network}\`, so containers look for it there. Give the network another subnet.`,
  'unlisted-until-healthy': (f: Values<'service'>) =>
    t`Swarm adds a task of \`${f.service}\` to DNS and the load balancer only once it is healthy. So neither its startup nor its health check may wait for that name.`,
  'healthy-later': (f: Values<'task'>) =>
    t`\`${f.task}\` wasn't healthy yet. Swarm adds a task to DNS and the load balancer only once its health check has passed.`,
  'alias-shared': (f: Values<'name' | 'network'> & { services: readonly string[] }) =>
    t`On \`${f.network}\`, the name \`${f.name}\` belongs to ${names(f.services)}, so a lookup can return any of them. Use a service's full name.`,
  'vip-outdated': (f: Values<'client' | 'service' | 'old'>) =>
    t`\`${f.client}\` still uses the address ${f.old}, which \`${f.service}\` no longer has. A recreated service gets a new virtual IP, and a new task a new address.`,
  'volume-options-old': (f: Values<'volume' | 'node'>) =>
    t`\`${f.volume}\` already existed on \`${f.node}\`, and its options differ from the service's. Docker never changes an existing volume, so remove it on each node.`,
  'volume-device-missing': (f: Values<'volume' | 'path' | 'node'>) =>
    t`The volume \`${f.volume}\` binds \`${f.path}\`, which doesn't exist on \`${f.node}\`. Docker doesn't create a volume's \`device\`.`,
  'data-shared': (f: Values<'service' | 'source' | 'node'>) =>
    t`Two tasks of \`${f.service}\` on \`${f.node}\` used \`${f.source}\` at once, and database servers can't share a data directory. Run one replica, and update it with \`stop-first\`.`,
  'failed-after-monitor': (f: Values<'service'>) =>
    t`The task failed only after the update's monitor period, so the update of \`${f.service}\` counts as completed, and wasn't rolled back. Raise \`--update-monitor\`, or add a health check.`,
  'global-skips-node': (f: Values<'service' | 'node'>) =>
    t`The global service \`${f.service}\` has no task on \`${f.node}\`.`,
  'stack-not-pruned': (f: Values<'service'>) =>
    t`\`${f.service}\` is no longer in the stack file. \`docker stack deploy\` removes such a service only with \`--prune\`.`,
  'stack-ignores-address': (f: Values<'address' | 'path', 'line'>) =>
    t`Swarm ignores the address ${f.address} on line ${f.line} of \`${f.path}\`, and publishes the port on all addresses.`,
  'compose-not-swarm': (f: Values<'command'>) =>
    t`\`${f.command}\` created plain containers and networks on one node. Only \`docker stack deploy\` creates services in the swarm.`,
  'manager-unreachable': (f: Values<'node'>) =>
    t`The manager \`${f.node}\` is Unreachable: the leader can't connect to its manager port.`,
  'node-not-ready': (f: Values<'node' | 'state'>) =>
    t`The managers list \`${f.node}\` as \`${f.state}\`: it has no session with the leader.`,
  'role-pending': (f: Values<'node' | 'role'>) =>
    t`\`${f.node}\` was given the role \`${f.role}\`, but hasn't taken it yet.`,
  'wrong-listen-address': (f: Values<'node' | 'address' | 'own'>) =>
    t`\`${f.node}\` has \`--listen-addr ${f.address}\`, but other nodes reach it at ${f.own}. To change that, it must join again.`,
  'restart-delayed': (f: Values<'service', 'seconds'>) =>
    t`The restart policy of \`${f.service}\` delays each replacement by ${f.seconds} s.`,
  'container-outside-service': (f: Values<'task' | 'id'>) =>
    t`The old container of \`${f.task}\`, \`${f.id}\`, was started again. Swarm never resumes a task, so the container runs outside the service.`,
  'command-waits': (f: Values<'command' | 'service'> & { isOver?: boolean }) =>
    f.isOver
      ? t`\`docker ${f.command}\` was waiting for \`${f.service}\` to converge.`
      : t`\`docker ${f.command}\` waits for \`${f.service}\` to converge.`,
  'waits-for-node': (f: Values<'service' | 'node'>) =>
    t`The client still counts the task of \`${f.service}\` on \`${f.node}\`, which can't run. Bring the node back, remove it, or use \`--detach\`.`,
  'waits-for-health': (f: Values<'task'>) =>
    t`\`${f.task}\` counts as running only once its health check has passed.`,
  'waits-for-job': (f: Values<'task'>) =>
    t`A job converges only when its tasks have exited, and \`${f.task}\` is still running.`,
  'waits-for-monitor': (f: Values<never, 'seconds'>) =>
    t`Once all tasks run, the client watches them for the monitor period of ${f.seconds} s.`,
  'update-under-way': (f: Values<'service', 'count' | 'seconds'>) =>
    t`Swarm is still replacing the tasks of \`${f.service}\`, ${f.count} at a time, with a delay of ${f.seconds} s.`,
  'converged-since': (f: Values<'service'>) =>
    t`Swarm continued in the background, and \`${f.service}\` has converged.`,
  'mount-needs-bind': (f: Values<'path'>) =>
    t`\`${f.path}\` is a host path, but the mount has the type \`volume\`, which is the default. Use \`type=bind\`.`,
  'mount-path-relative': (f: Values<'path'>) =>
    t`\`${f.path}\` is a relative path. A mount's target and a bind mount's source must be absolute.`,
  'tmpfs-has-source': (f: Values<'path'>) =>
    t`A \`tmpfs\` mount can't have a source, but this one has \`${f.path}\`.`,
  'node-no-longer-fits': (f: Values<'node'>) =>
    t`\`${f.node}\` changed, and no longer satisfies the task's constraints or reservations.`,
  'node-lacks-address': (f: Values<'node'>) =>
    t`\`${f.node}\` needs its own address on each of the task's overlay networks, and a subnet has none left.`,
  'host-network-mixed': () => t`A task on the \`host\` network can't join any other network.`,
  'task-volume-unmountable': (f: Values<'node' | 'error'>) =>
    t`\`${f.node}\` couldn't mount a volume with the driver options that it was given: \`${f.error}\``,
  'task-refused': (f: Values<'node' | 'error'>) =>
    t`Swarm accepted the spec, but the engine on \`${f.node}\` can't apply it: \`${f.error}\``,
  'join-own-address': (f: Values<'node'>) =>
    t`That is the address of \`${f.node}\` itself. A join needs the address of a manager.`,
};
