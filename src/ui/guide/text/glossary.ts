/**
 * One-sentence definitions of Docker and Raft terms. The guide shows each where a step first uses the term.
 * Untranslated: each language has an overlay, `glossary.po`.
 */
interface GlossaryEntry {
  /** Spellings, starting with the term's name. Case-insensitive. */
  readonly words: readonly string[];
  readonly definition: string;
}

const entry = (words: string, definition: string): GlossaryEntry => ({
  words: words.split(', '),
  definition,
});

export const GLOSSARY: readonly GlossaryEntry[] = [
  entry(
    'image, images',
    'A read-only package of a program and everything it needs: files, libraries and settings.',
  ),
  entry(
    'container, containers',
    'A running instance of an image, with its own files, processes and network.',
  ),
  entry('registry, registries', 'A server that stores and distributes images.'),
  entry('Docker Hub, Hub', 'The public registry that Docker pulls images from by default.'),
  entry(
    'layer, layers',
    'The file changes made by one Dockerfile instruction. An image is a stack of layers.',
  ),
  entry(
    'digest, digests',
    'A hash that identifies content. If one byte changes, the digest changes.',
  ),
  entry(
    'tag, tags',
    'A name for a version of an image, such as 1.25 in nginx:1.25. A tag can be moved to another image.',
  ),
  entry('Dockerfile, Dockerfiles', 'A text file with the instructions for building an image.'),
  entry('attestation, attestations', 'A record of how an image was built, stored with the image.'),
  entry(
    'containerd image store',
    'Where a new Docker 29 host keeps its images. Each layer is stored both compressed and unpacked.',
  ),
  entry('whiteout, whiteouts', 'A marker in a layer that hides a file in the layers below it.'),
  entry(
    'volume, volumes',
    'A directory that Docker manages outside any container. Its data survives when a container is removed.',
  ),
  entry(
    'bind mount, bind mounts',
    'A file or directory of the host that is mounted into a container.',
  ),
  entry(
    'writable layer, writable layers',
    'The top layer of a container, which holds all the changes that it makes to files.',
  ),
  entry(
    'union file system, union file systems, union filesystem',
    'A file system, such as OverlayFS, that merges the layers of a container into one directory tree.',
  ),
  entry(
    'copy-on-write',
    'Copying a file into the writable layer of a container the first time that it is changed.',
  ),
  entry(
    'base image, base images',
    'The image that a Dockerfile starts from, named in its FROM instruction.',
  ),
  entry(
    'build context',
    'The directory that docker build sends to the builder. COPY reads its files from there.',
  ),
  entry(
    'build cache',
    'The results of earlier build steps. A step is reused if nothing that it depends on has changed.',
  ),
  entry(
    'multi-stage build, multi-stage builds',
    'A build with several FROM stages, in which only the last stage ends up in the image.',
  ),
  entry(
    'entrypoint',
    'The program that a container starts with. The command is passed to it as arguments.',
  ),
  entry(
    'environment variable, environment variables',
    'A named value that a process receives when it starts, often used for settings.',
  ),
  entry(
    'exit code, exit codes',
    'The number that a process returns when it ends. Zero means success.',
  ),
  entry('PID, PIDs', 'A process ID: the number by which the kernel identifies a process.'),
  entry(
    'daemon',
    'A program that runs in the background. The Docker daemon, dockerd, manages containers.',
  ),
  entry(
    'restart policy, restart policies',
    'The rule that says whether Docker restarts a container after it exits.',
  ),
  entry('DNS', 'The Domain Name System, which turns a name into an IP address.'),
  entry(
    'published port, published ports',
    'A port of the host that Docker forwards to a port of a container.',
  ),
  entry(
    'port, ports',
    'A number that identifies a network endpoint on a host. A server listens on a port.',
  ),
  entry('engine, engines', 'The Docker daemon, which runs the containers on one host.'),
  entry('Compose', 'The Docker tool that defines and runs a multi-container app from one file.'),
  entry(
    'reverse proxy, proxy',
    'A server that accepts requests and forwards each one to the right backend.',
  ),
  entry('swarm, swarms', 'A cluster of Docker hosts that are managed as one.'),
  entry('node, nodes', 'A Docker host that is part of a swarm.'),
  entry(
    'manager, managers',
    'A node that stores the state of the swarm and votes in leader elections.',
  ),
  entry(
    'worker, workers',
    'A node that runs tasks, but does not store the state of the swarm or vote.',
  ),
  entry(
    'leader',
    'The manager that currently makes all decisions. If it stops responding, the others elect a new one.',
  ),
  entry(
    'service, services',
    'A desired state that the swarm maintains: an image, a number of replicas and any published ports.',
  ),
  entry('task, tasks', 'The unit that a swarm schedules: one container of a service, on one node.'),
  entry('replica, replicas', 'One of the identical instances of a service.'),
  entry(
    'desired state',
    'What you declared should run. The managers keep changing the cluster until it matches.',
  ),
  entry(
    'reconciliation',
    'Comparing the current state with the desired state, and correcting any difference.',
  ),
  entry('global service, global services', 'A service that runs one task on every node.'),
  entry(
    'drain, drained, draining',
    'To move all tasks off a node, and schedule no new ones there.',
  ),
  entry('rollback', 'An update that returns a service to its previous configuration.'),
  entry(
    'virtual IP, VIP',
    'The single IP address of a service. Connections to it are spread over the tasks.',
  ),
  entry(
    'stack, stacks',
    'A group of services, networks and secrets that is deployed from one Compose file.',
  ),
  entry('scheduler', 'The part of the leader that chooses a node for each task.'),
  entry('constraint, constraints', 'A condition that a node must meet to run a task.'),
  entry('join token, token, tokens', 'A secret that lets a host join the swarm.'),
  entry(
    'health check, health checks',
    'A command that Docker runs periodically in a container to test whether it works.',
  ),
  entry('rolling update', 'An update that replaces the tasks of a service a few at a time.'),
  entry(
    'overlay network, overlay networks, overlay',
    'A virtual network that connects containers on different nodes.',
  ),
  entry('bridge', 'A virtual network that connects the containers on one host.'),
  entry(
    'routing mesh',
    'The feature that lets every node accept requests on a published port and forward them to a task.',
  ),
  entry(
    'Raft',
    'The consensus algorithm of the managers. A log entry is committed once a majority has stored it.',
  ),
  entry('quorum', 'The majority of managers that must agree to any change to the swarm.'),
  entry('majority', 'More than half: two out of three, three out of four, three out of five.'),
  entry(
    'term, terms',
    'A numbered period in Raft with at most one leader. Each election starts a new term.',
  ),
  entry(
    'commit, commits, committed',
    'To make a change permanent. Raft commits a log entry once a majority of managers has stored it.',
  ),
  entry(
    'Raft log, Raft logs',
    'The ordered list of changes to the swarm. Every manager keeps a copy.',
  ),
  entry(
    'follower, followers',
    'A manager that copies the log of the leader and votes in elections.',
  ),
  entry(
    'candidate, candidates',
    'A manager that has started an election and is asking the others for their votes.',
  ),
  entry(
    'election, elections',
    'The vote in which the managers choose a new leader. The winner needs a majority.',
  ),
  entry(
    'network partition, partition',
    'A network failure that splits the nodes into groups that cannot reach each other.',
  ),
  entry('heartbeat, heartbeats', 'A short, regular message that shows that its sender is alive.'),
  entry(
    'gossip',
    'A protocol in which nodes spread information by passing it to a few random peers.',
  ),
  entry(
    'namespace, namespaces',
    'A kernel feature that gives processes their own isolated view of PIDs, mounts or the network.',
  ),
  entry(
    'cgroup, cgroups, control group, control groups',
    'A kernel feature that limits the memory and CPU time of a group of processes.',
  ),
];
