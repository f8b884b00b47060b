/** One-sentence definitions of Docker and Raft terms. The guide shows each where a step first uses the term. */
interface GlossaryEntry {
  /** Spellings, starting with the term's name. Case-insensitive. */
  readonly words: readonly string[];
  readonly says: string;
}

const entry = (words: string, says: string): GlossaryEntry => ({ words: words.split(', '), says });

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
  entry('whiteout, whiteouts', 'A marker in a layer that hides a file in the layers below it.'),
  entry(
    'volume, volumes',
    'A directory that Docker manages outside any container. Its data survives when a container is removed.',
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
