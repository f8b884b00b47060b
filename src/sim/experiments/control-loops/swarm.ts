/**
 * A minimal model of Swarm, like those of Kubernetes and Mesos in this folder. A test compares it with the
 * full swarm simulation. Known differences: the heartbeat period has no jitter, and an agent that lost its
 * manager reconnects on its next heartbeat.
 */
import type { Orchestrator } from './outage';

const MISSED_BEATS = 3;
const RESTART_DELAY_MS = 5000;

export const SWARM: Orchestrator = {
  name: 'Swarm',
  parts: ['agent', 'dispatcher', 'orchestrator'],
  patience: { name: '--dispatcher-heartbeat', unit: 's', usual: 5, least: 1, most: 60 },
  timers: [
    { name: '--dispatcher-heartbeat', usual: '5 s', origin: 'docker swarm update' },
    {
      name: 'periods until Down',
      usual: '3',
      origin: "swarmkit's dispatcher; measured on real swarms",
    },
    { name: '--restart-delay', usual: '5 s', origin: 'docker service create' },
  ],
  begin(outage, heartbeatSeconds) {
    const periodMs = heartbeatSeconds * 1000;
    let heardAtMs = -periodMs / 2;
    const hear = () => {
      heardAtMs = outage.nowMs;
      if (!outage.has('silent') || outage.has('back')) return;
      if (!outage.has('lost'))
        return outage.note('back', 'dispatcher', 'A heartbeat, in time. Nothing was done.');
      outage.note('back', 'dispatcher', 'node2 is Ready again, and learns what it should run.');
      outage.after(1000, () =>
        outage.note('stopped', 'agent', 'node2 stops the old task. Nothing moves back.'),
      );
    };
    return () => {
      if (outage.nowMs === 0)
        outage.note('silent', 'agent', 'No heartbeat comes from node2. It still counts as Ready.');
      if (outage.isDue(periodMs) && outage.beat()) hear();
      if (outage.has('lost') || outage.nowMs - heardAtMs < MISSED_BEATS * periodMs) return;
      outage.note(
        'lost',
        'dispatcher',
        'Three periods without a heartbeat: node2 is Down. A new task waits out the restart delay.',
      );
      outage.after(RESTART_DELAY_MS, () => {
        outage.note('acts', 'orchestrator', 'The delay is over: the new task is to run.');
        outage.startCopy('agent', 'The new task runs on node3.');
      });
    };
  },
};
