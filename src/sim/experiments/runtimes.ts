/**
 * The steps from a request for a container down to runc: through Docker, and through a kubelet with
 * containerd or CRI-O. Follows the interface definitions (Kubernetes' cri-api, containerd's runtime v2,
 * conmon, the OCI runtime specification). Known differences: calls that only read or wait are omitted, and
 * a pod's `pause` container is one step, although it takes the same path as any other.
 */
import { english } from '../../lib/base/index.ts';

export type RuntimeComponent =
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
export interface ExampleContainer {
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
  readonly isIsolated?: boolean;
}

export interface RuntimeStep {
  readonly from: RuntimeComponent;
  readonly to: RuntimeComponent;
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

export function stepsOf(path: RuntimeName, example: ExampleContainer): RuntimeStep[] {
  const moves = { docker: byDocker, containerd: byContainerd, crio: byCrio }[path](example);
  const running = new Map<string, RuntimeProcess>(
    DAEMONS[path].map((key) => [key, { key, command: key }]),
  );
  return moves.map(({ starts = [], ends = '', ...step }) => {
    running.delete(ends);
    for (const process of starts) running.set(process.key, process);
    return { ...step, processes: [...running.values()] };
  });
}

function byDocker(example: ExampleContainer): Move[] {
  const { name, id, image } = example;
  return [
    {
      from: 'docker',
      to: 'dockerd',
      by: 'Engine API',
      message: `POST /containers/create?name=${name}\n{"Image": "${image}"}\nPOST /containers/${id}/start`,
      text: english`The docker CLI is only a client: it sends two requests over a socket. The engine finds the image and adds a writable layer on top of its layers.`,
    },
    {
      from: 'dockerd',
      to: 'containerd',
      by: 'gRPC',
      message: `Containers.Create  id: ${id}\nTasks.Create       namespace: moby`,
      text: english`The engine turns your flags into one OCI configuration. The components below it know nothing about published ports, named volumes or restart policies.`,
    },
    {
      from: 'containerd',
      to: 'shim',
      by: 'ttrpc',
      message: `containerd-shim-runc-v2 -namespace moby -id ${id} start\nTask.Create`,
      text: english`containerd writes the bundle (config.json and the root filesystem) and starts a shim. The shim detaches, so containers keep running when containerd restarts.`,
      starts: [SHIM],
    },
    ...create('shim', example),
    ...start('shim', 'shim', example),
  ];
}

function byContainerd(example: ExampleContainer): Move[] {
  return [
    bound(example),
    sandbox(
      'containerd',
      example,
      english`containerd calls a CNI plugin to give it an IP address.`,
    ),
    {
      from: 'containerd',
      to: 'shim',
      by: 'ttrpc',
      message: 'containerd-shim-runc-v2 -namespace k8s.io start\nTask.Create, Task.Start  /pause',
      text: english`One shim serves the whole pod. The pod's first container, pause, only holds the namespaces open while other containers start and stop.`,
      starts: [SHIM, { key: 'pause', command: '/pause', parent: 'shim', isIsolated: true }],
    },
    container('containerd', example, '\nStartContainer'),
    {
      from: 'containerd',
      to: 'shim',
      by: 'ttrpc',
      message: `Task.Create  id: ${example.id}`,
      text: english`containerd writes the bundle (config.json and the root filesystem). The remaining steps are the same as with Docker.`,
    },
    ...create('shim', example),
    ...start('shim', 'shim', example),
  ];
}

function byCrio(example: ExampleContainer): Move[] {
  return [
    bound(example),
    sandbox(
      'crio',
      example,
      english`CRI-O pins the namespaces to files, so it usually needs no pause container.`,
    ),
    container('crio', example, ''),
    {
      from: 'crio',
      to: 'conmon',
      by: english`command line`,
      message: `conmon -c ${example.id} -r /usr/bin/runc -b BUNDLE`,
      text: english`CRI-O writes the bundle and starts conmon. Like a shim, conmon collects the logs and the exit code. Newer CRI-O versions use crun, which accepts the same commands as runc.`,
      starts: [{ key: 'conmon', command: 'conmon' }],
    },
    ...create('conmon', example),
    {
      from: 'kubelet',
      to: 'crio',
      by: 'CRI',
      message: `StartContainer  container_id: ${example.id}`,
      text: english`The container has been created. The kubelet now asks CRI-O to start it.`,
    },
    ...start('crio', 'conmon', example),
  ];
}

const bound = ({ name }: ExampleContainer): Move => ({
  from: 'apiserver',
  to: 'kubelet',
  by: 'watch',
  message: `kind: Pod\nmetadata: {name: ${name}}\nspec: {nodeName: node1}`,
  text: english`The scheduler has assigned a pod to this node. The kubelet watches for such pods, but doesn't start any processes itself.`,
});

const sandbox = (to: RuntimeComponent, { name }: ExampleContainer, how: string): Move => ({
  from: 'kubelet',
  to,
  by: 'CRI',
  message: `RunPodSandbox  name: ${name}`,
  text: english`The kubelet works with any runtime that implements the Container Runtime Interface (CRI). It first asks for a sandbox, which the pod's containers share. ${how}`,
});

const container = (
  to: RuntimeComponent,
  { name, image }: ExampleContainer,
  more: string,
): Move => ({
  from: 'kubelet',
  to,
  by: 'CRI',
  message: `PullImage        image: ${image}\nCreateContainer  name: ${name}${more}`,
  text: english`Next, the kubelet creates the container in the sandbox. It uses the same image as Docker, because the image format is also an OCI standard.`,
});

function create(supervisor: RuntimeComponent, { id, command }: ExampleContainer): Move[] {
  return [
    {
      from: supervisor,
      to: 'runc',
      by: 'OCI',
      message: `runc create --bundle BUNDLE ${id}\n"process": {"args": ${JSON.stringify(command)}}\n"root": {"path": "rootfs"}`,
      text: english`All three paths meet here. runc gets a directory and a config.json, as the OCI runtime specification defines them. It knows nothing about images, pods or registries.`,
      starts: [{ key: 'runc', command: 'runc create', parent: supervisor }],
    },
    {
      from: 'runc',
      to: 'program',
      by: english`system calls`,
      message:
        'unshare(CLONE_NEWNS | CLONE_NEWPID | ...)\nwrite("cgroup.procs")\npivot_root(rootfs)',
      text: english`runc starts a child, runc init, which gets namespaces, cgroup limits and a new root, and then waits. The container is now created, and the first runc exits.`,
      ends: 'runc',
      starts: [{ key: 'program', command: 'runc init', parent: supervisor, isIsolated: true }],
    },
  ];
}

function start(
  by: RuntimeComponent,
  supervisor: RuntimeComponent,
  { id, command }: ExampleContainer,
): Move[] {
  return [
    {
      from: by,
      to: 'runc',
      by: 'OCI',
      message: `runc start ${id}`,
      text: english`runc runs a second time. It only opens the pipe that runc init is waiting on.`,
      starts: [{ key: 'runc', command: 'runc start', parent: by }],
    },
    {
      from: 'runc',
      to: 'program',
      by: english`system calls`,
      message: `execve(${JSON.stringify(command[0] ?? '')}, ...)`,
      text:
        supervisor === 'shim'
          ? english`runc init replaces itself with your program, keeping its PID. No runc process remains. The shim stays to collect the output and the exit code.`
          : english`runc init replaces itself with your program, keeping its PID. No runc process remains. conmon stays to collect the output and the exit code.`,
      ends: 'runc',
      starts: [
        { key: 'program', command: command.join(' '), parent: supervisor, isIsolated: true },
      ],
    },
  ];
}
