/**
 * The steps from a request for a container down to runc: through Docker, and through a kubelet with
 * containerd or CRI-O. Follows the interface definitions (Kubernetes' cri-api, containerd's runtime v2,
 * conmon, the OCI runtime specification). Differs: calls that only read or wait are omitted, and a pod's
 * `pause` container is one step, although it takes the same path as any other.
 */

export type Station =
  | 'docker'
  | 'dockerd'
  | 'containerd'
  | 'shim'
  | 'apiserver'
  | 'kubelet'
  | 'crio'
  | 'conmon'
  | 'runc'
  | 'program';
export type RuntimeName = 'docker' | 'containerd' | 'crio';

/** The container that the experiment asks each runtime to run. */
export interface Wanted {
  readonly name: string;
  readonly id: string;
  readonly image: string;
  readonly command: readonly string[];
}

export interface RuntimeProcess {
  /** Identifies the process; unchanged by an exec. */
  readonly key: string;
  readonly command: string;
  /** The `key` of the parent process; undefined if the parent is PID 1. */
  readonly parent?: string | undefined;
  /** True if the process runs in its own namespaces. */
  readonly isWalled?: boolean;
}

export interface RuntimeStep {
  readonly from: Station;
  readonly to: Station;
  /** The protocol that the `from` component uses to talk to the `to` component. */
  readonly by: string;
  readonly message: string;
  readonly text: string;
  /** The processes running on the host after this step. */
  readonly processes: readonly RuntimeProcess[];
}

interface Move extends Omit<RuntimeStep, 'processes'> {
  /** Processes that start in this step, or that exec a different program. */
  readonly starts?: readonly RuntimeProcess[];
  readonly ends?: string;
}

const DAEMONS: Readonly<Record<RuntimeName, readonly string[]>> = {
  docker: ['dockerd', 'containerd'],
  containerd: ['kubelet', 'containerd'],
  crio: ['kubelet', 'crio'],
};
const SHIM: RuntimeProcess = { key: 'shim', command: 'containerd-shim-runc-v2' };

export function stepsOf(way: RuntimeName, wanted: Wanted): RuntimeStep[] {
  const moves = { docker: byDocker, containerd: byContainerd, crio: byCrio }[way](wanted);
  const running = new Map<string, RuntimeProcess>(
    DAEMONS[way].map((key) => [key, { key, command: key }]),
  );
  return moves.map(({ starts = [], ends = '', ...step }) => {
    running.delete(ends);
    for (const process of starts) running.set(process.key, process);
    return { ...step, processes: [...running.values()] };
  });
}

function byDocker(wanted: Wanted): Move[] {
  const { name, id, image } = wanted;
  return [
    {
      from: 'docker',
      to: 'dockerd',
      by: 'Engine API',
      message: `POST /containers/create?name=${name}\n{"Image": "${image}"}\nPOST /containers/${id}/start`,
      text: 'docker is only a client: it sends two requests over a socket. The engine finds the image and stacks its layers under a new, writable one.',
    },
    {
      from: 'dockerd',
      to: 'containerd',
      by: 'gRPC',
      message: `Containers.Create  id: ${id}\nTasks.Create       namespace: moby`,
      text: 'The engine turns all your flags into one OCI configuration. Below here nobody knows of ports, volumes by name or restart policies.',
    },
    {
      from: 'containerd',
      to: 'shim',
      by: 'ttrpc',
      message: `containerd-shim-runc-v2 -namespace moby -id ${id} start\nTask.Create`,
      text: 'containerd writes the bundle, config.json beside the root folder, and starts a shim. The shim leaves its parent at once, so containerd can be restarted while containers run on.',
      starts: [SHIM],
    },
    ...create('shim', wanted),
    ...start('shim', 'shim', wanted),
  ];
}

function byContainerd(wanted: Wanted): Move[] {
  return [
    bound(wanted),
    sandbox('containerd', wanted, 'containerd has a CNI plugin give it an address.'),
    {
      from: 'containerd',
      to: 'shim',
      by: 'ttrpc',
      message: 'containerd-shim-runc-v2 -namespace k8s.io start\nTask.Create, Task.Start  /pause',
      text: "One shim serves the whole pod. Its first container is pause, which does nothing: it holds the pod's namespaces while the others come and go.",
      starts: [SHIM, { key: 'pause', command: '/pause', parent: 'shim', isWalled: true }],
    },
    container('containerd', wanted, '\nStartContainer'),
    {
      from: 'containerd',
      to: 'shim',
      by: 'ttrpc',
      message: `Task.Create  id: ${wanted.id}`,
      text: 'containerd writes the bundle, config.json beside the root folder. From here on the way is that of Docker, step for step.',
    },
    ...create('shim', wanted),
    ...start('shim', 'shim', wanted),
  ];
}

function byCrio(wanted: Wanted): Move[] {
  return [
    bound(wanted),
    sandbox(
      'crio',
      wanted,
      'CRI-O pins its namespaces to files, so it usually needs no pause container.',
    ),
    container('crio', wanted, ''),
    {
      from: 'crio',
      to: 'conmon',
      by: 'command line',
      message: `conmon -c ${wanted.id} -r /usr/bin/runc -b BUNDLE`,
      text: "CRI-O writes the bundle and starts a conmon, which has a shim's job: it keeps the log and waits for the end. Newer CRI-O names crun here, which takes runc's commands.",
      starts: [{ key: 'conmon', command: 'conmon' }],
    },
    ...create('conmon', wanted),
    {
      from: 'kubelet',
      to: 'crio',
      by: 'CRI',
      message: `StartContainer  container_id: ${wanted.id}`,
      text: 'The container stands ready. Only now does the kubelet ask for its start.',
    },
    ...start('crio', 'conmon', wanted),
  ];
}

const bound = ({ name }: Wanted): Move => ({
  from: 'apiserver',
  to: 'kubelet',
  by: 'watch',
  message: `kind: Pod\nmetadata: {name: ${name}}\nspec: {nodeName: node1}`,
  text: "The scheduler has written this machine's name into a pod. The kubelet watches for such pods; it starts no process itself.",
});

const sandbox = (to: Station, { name }: Wanted, how: string): Move => ({
  from: 'kubelet',
  to,
  by: 'CRI',
  message: `RunPodSandbox  name: ${name}`,
  text: `CRI is the list of calls that a kubelet makes; whoever answers them can stand here. First comes the sandbox, what a pod's containers share. ${how}`,
});

const container = (to: Station, { name, image }: Wanted, more: string): Move => ({
  from: 'kubelet',
  to,
  by: 'CRI',
  message: `PullImage        image: ${image}\nCreateContainer  name: ${name}${more}`,
  text: 'Now the container, in that sandbox. The image is the one that Docker pulls: its format is a standard of the OCI, too.',
});

function create(keeper: Station, { id, command }: Wanted): Move[] {
  return [
    {
      from: keeper,
      to: 'runc',
      by: 'OCI',
      message: `runc create --bundle BUNDLE ${id}\n"process": {"args": ${JSON.stringify(command)}}\n"root": {"path": "rootfs"}`,
      text: 'All ways meet here. runc gets a folder and a config.json, as the OCI standard describes them. It knows nothing of images, pods or registries.',
      starts: [{ key: 'runc', command: 'runc create', parent: keeper }],
    },
    {
      from: 'runc',
      to: 'program',
      by: 'system calls',
      message:
        'unshare(CLONE_NEWNS | CLONE_NEWPID | ...)\nwrite("cgroup.procs")\npivot_root(rootfs)',
      text: 'runc starts a copy of itself, which gets namespaces, limits and a new root, and then waits. That is a created container. The first runc ends.',
      ends: 'runc',
      starts: [{ key: 'program', command: 'runc init', parent: keeper, isWalled: true }],
    },
  ];
}

function start(by: Station, keeper: Station, { id, command }: Wanted): Move[] {
  return [
    {
      from: by,
      to: 'runc',
      by: 'OCI',
      message: `runc start ${id}`,
      text: 'A second runc, for a moment. All it does is open the pipe at which the first one left its copy waiting.',
      starts: [{ key: 'runc', command: 'runc start', parent: by }],
    },
    {
      from: 'runc',
      to: 'program',
      by: 'system calls',
      message: `execve(${JSON.stringify(command[0] ?? '')}, ...)`,
      text: `The copy becomes your program: the same process, other code. No runc is left, and the ${keeper} stays to hold its output and to hear of its end.`,
      ends: 'runc',
      starts: [{ key: 'program', command: command.join(' '), parent: keeper, isWalled: true }],
    },
  ];
}
