/**
 * A minimal model of Swarm, like those of Kubernetes and Mesos in this folder. A test compares it with the
 * full swarm simulation. Known differences: the heartbeat period has no jitter, and an agent that lost its
 * manager reconnects on its next heartbeat.
 */
import { english } from '../../../lib/base/index.ts';
import type { Orchestrator } from './outage.ts';

const MISSED_BEATS = 3;
const RESTART_DELAY_MS = 5000;

export const SWARM: Orchestrator = {
  name: 'Swarm',
  parts: ['agent', 'dispatcher', 'orchestrator'],
  setting: { name: '--dispatcher-heartbeat', unit: 's', defaultValue: 5, min: 1, max: 60 },
  timers: [
    { name: '--dispatcher-heartbeat', defaultValue: '5 s', origin: 'docker swarm update' },
    {
      name: english`heartbeat periods until Down`,
      defaultValue: '3',
      origin: english`SwarmKit's dispatcher; measured on real swarms`,
    },
    { name: '--restart-delay', defaultValue: '5 s', origin: 'docker service create' },
  ],
  begin(outage, heartbeatSeconds) {
    const periodMs = heartbeatSeconds * 1000;
    let heardAtMs = -periodMs / 2;
    const hear = () => {
      heardAtMs = outage.nowMs;
      if (!outage.has('silent') || outage.has('back')) return;
      if (!outage.has('lost'))
        return outage.note(
          'back',
          'dispatcher',
          english`A heartbeat arrives in time. Nothing changes.`,
        );
      outage.note(
        'back',
        'dispatcher',
        english`node2 is Ready again and receives its current assignments.`,
      );
      outage.after(1000, () =>
        outage.note(
          'stopped',
          'agent',
          english`node2 stops the old task. The new task stays on node3.`,
        ),
      );
    };
    return () => {
      if (outage.nowMs === 0)
        outage.note(
          'silent',
          'agent',
          english`node2 stops sending heartbeats. Its status is still Ready.`,
        );
      if (outage.isDue(periodMs) && outage.beat()) hear();
      if (outage.has('lost') || outage.nowMs - heardAtMs < MISSED_BEATS * periodMs) return;
      outage.note(
        'lost',
        'dispatcher',
        english`After three missed heartbeats, node2 is Down. A new task waits for the restart delay.`,
      );
      outage.after(RESTART_DELAY_MS, () => {
        outage.note(
          'acts',
          'orchestrator',
          english`The restart delay has passed, so the new task can start.`,
        );
        outage.startReplica('agent', english`The new task runs on node3.`);
      });
    };
  },
};
