/**
 * Model of Kubernetes 1.32 and later, for one pod of a Deployment: the kubelet's lease, the node lifecycle
 * controller, taint-based eviction, the ReplicaSet controller (kubernetes: pkg/controller/nodelifecycle,
 * tainteviction, replicaset). Differs: no eviction rate limits, which matter when many nodes are lost.
 */
import type { Orchestrator, Outage } from './outage';

const LEASE_RENEWAL_MS = 10_000;
const MONITOR_PERIOD_MS = 5000;
const GRACE_MS = 50_000;

export const KUBERNETES: Orchestrator = {
  name: 'Kubernetes',
  parts: ['kubelet', 'node controller', 'eviction', 'ReplicaSet'],
  patience: { name: 'tolerationSeconds', unit: 's', usual: 300, least: 0, most: 340 },
  timers: [
    {
      name: 'renewal of the lease',
      usual: '10 s',
      origin: 'kubelet: a quarter of nodeLeaseDurationSeconds',
    },
    { name: '--node-monitor-period', usual: '5 s', origin: 'kube-controller-manager' },
    {
      name: '--node-monitor-grace-period',
      usual: '50 s',
      origin: 'kube-controller-manager; 40 s before 1.32',
    },
    {
      name: 'tolerationSeconds',
      usual: '300 s',
      origin: 'kube-apiserver: --default-unreachable-toleration-seconds',
    },
  ],
  begin(outage, tolerationSeconds) {
    let isRenewed = false;
    /** When the node controller last saw the node's lease change, by the controller's own clock. */
    let seenAtMs = outage.nowMs;
    let taintedAtMs: number | undefined;
    let isEvicted = false;
    const monitor = () => {
      if (isRenewed) {
        [isRenewed, seenAtMs, taintedAtMs] = [false, outage.nowMs, undefined];
        if (outage.has('silent') && !outage.has('back')) welcome(outage, isEvicted);
      } else if (!outage.has('lost') && outage.nowMs - seenAtMs > GRACE_MS) {
        taintedAtMs = outage.nowMs;
        outage.note(
          'lost',
          'node controller',
          `node2 is NotReady and tainted unreachable. Its pod gets no requests, but tolerates the taint for ${tolerationSeconds} s.`,
        );
      }
    };
    return () => {
      if (outage.nowMs === 0)
        outage.note(
          'silent',
          'kubelet',
          'node2 does not renew its lease. It still counts as Ready.',
        );
      if (outage.isDue(LEASE_RENEWAL_MS) && outage.beat()) isRenewed = true;
      if (outage.isDue(MONITOR_PERIOD_MS)) monitor();
      if (isEvicted || taintedAtMs === undefined) return;
      if (outage.nowMs - taintedAtMs < tolerationSeconds * 1000) return;
      isEvicted = true;
      outage.note(
        'acts',
        'eviction',
        'The toleration is over: the pod is deleted, and stands as Terminating.',
      );
      outage.note(
        'acts',
        'ReplicaSet',
        'The old pod is Terminating, so one is missing: a new one is made and bound to node3.',
      );
      outage.startCopy('kubelet', 'The new pod runs on node3.');
    };
  },
};

function welcome(outage: Outage, isEvicted: boolean): void {
  const text = isEvicted
    ? 'node2 is Ready again, and finds its pod deleted.'
    : outage.has('lost')
      ? 'node2 is Ready again and loses the taint. The pod stays where it is.'
      : 'The lease is renewed in time. Nothing was done.';
  outage.note('back', 'node controller', text);
  if (isEvicted)
    outage.after(1000, () =>
      outage.note('stopped', 'kubelet', 'node2 stops the old pod. Nothing moves back.'),
    );
}
