/**
 * Model of Kubernetes 1.32 and later, for one pod of a Deployment: the kubelet's lease, the node lifecycle
 * controller, taint-based eviction, the ReplicaSet controller (kubernetes: pkg/controller/nodelifecycle,
 * tainteviction, replicaset). Known difference: no eviction rate limits, which matter when many nodes are
 * lost.
 */
import { english } from '../../../lib/base/index.ts';
import type { Orchestrator, Outage } from './outage.ts';

const LEASE_RENEWAL_MS = 10_000;
const MONITOR_PERIOD_MS = 5000;
const GRACE_MS = 50_000;

export const KUBERNETES: Orchestrator = {
  name: 'Kubernetes',
  parts: ['kubelet', 'node controller', 'eviction', 'ReplicaSet'],
  setting: { name: 'tolerationSeconds', unit: 's', defaultValue: 300, min: 0, max: 340 },
  timers: [
    {
      name: english`lease renewal interval`,
      defaultValue: '10 s',
      origin: english`kubelet: a quarter of nodeLeaseDurationSeconds`,
    },
    { name: '--node-monitor-period', defaultValue: '5 s', origin: 'kube-controller-manager' },
    {
      name: '--node-monitor-grace-period',
      defaultValue: '50 s',
      origin: english`kube-controller-manager; 40 s before 1.32`,
    },
    {
      name: 'tolerationSeconds',
      defaultValue: '300 s',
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
          english`node2 is NotReady and tainted. Its pod gets no requests, but tolerates the taint for ${tolerationSeconds} s.`,
        );
      }
    };
    return () => {
      if (outage.nowMs === 0)
        outage.note(
          'silent',
          'kubelet',
          english`node2 stops renewing its lease. Its status is still Ready.`,
        );
      if (outage.isDue(LEASE_RENEWAL_MS) && outage.beat()) isRenewed = true;
      if (outage.isDue(MONITOR_PERIOD_MS)) monitor();
      if (isEvicted || taintedAtMs === undefined) return;
      if (outage.nowMs - taintedAtMs < tolerationSeconds * 1000) return;
      isEvicted = true;
      outage.note(
        'acts',
        'eviction',
        english`The toleration has expired. The pod is deleted and shows as Terminating.`,
      );
      outage.note(
        'acts',
        'ReplicaSet',
        english`The old pod is Terminating, so a replacement is created and scheduled on node3.`,
      );
      outage.startReplica('kubelet', english`The new pod runs on node3.`);
    };
  },
};

function welcome(outage: Outage, isEvicted: boolean): void {
  const text = isEvicted
    ? english`node2 is Ready again and learns that its pod was deleted.`
    : outage.has('lost')
      ? english`node2 is Ready again and the taint is removed. The pod stays on node2.`
      : english`The lease is renewed in time. Nothing changes.`;
  outage.note('back', 'node controller', text);
  if (isEvicted)
    outage.after(1000, () =>
      outage.note(
        'stopped',
        'kubelet',
        english`node2 stops the old pod. The new pod stays on node3.`,
      ),
    );
}
