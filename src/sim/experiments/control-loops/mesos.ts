/**
 * Model of Mesos with Marathon as its framework. The master only pings agents and offers resources;
 * Marathon decides when to replace a task (mesos: src/master/master.cpp, SlaveObserver; marathon:
 * docs/unreachable.md, with both `unreachableStrategy` delays at 0). Known difference: no rate limit on
 * agent removal, which DC/OS sets.
 */
import { english } from '../../../lib/base/index.ts';
import type { Orchestrator, Outage } from './outage.ts';

const PING_TIMEOUT_MS = 15_000;
const ALLOCATION_INTERVAL_MS = 1000;

export const MESOS: Orchestrator = {
  name: 'Mesos',
  parts: ['agent', 'master', 'allocator', 'Marathon'],
  setting: { name: '--max_agent_ping_timeouts', unit: '', defaultValue: 5, min: 1, max: 25 },
  timers: [
    { name: '--agent_ping_timeout', defaultValue: '15 s', origin: 'mesos-master' },
    {
      name: '--max_agent_ping_timeouts',
      defaultValue: '5',
      origin: english`mesos-master; DC/OS sets 20`,
    },
    { name: '--allocation_interval', defaultValue: '1 s', origin: 'mesos-master' },
    {
      name: 'inactiveAfterSeconds',
      defaultValue: '0 s',
      origin: english`Marathon: an app's unreachableStrategy`,
    },
  ],
  begin(outage, timeoutsMax) {
    let isAnswered = true;
    let timeouts = 0;
    const ping = () => {
      // The previous ping's deadline has now passed, so count a timeout if it wasn't answered.
      timeouts = isAnswered ? 0 : timeouts + 1;
      if (timeouts >= timeoutsMax && !outage.has('lost')) giveUp(outage);
      isAnswered = outage.beat();
      if (isAnswered && outage.has('silent') && !outage.has('back')) welcome(outage);
    };
    return () => {
      if (outage.nowMs === 0)
        outage.note(
          'silent',
          'agent',
          english`node2 stops answering the master's pings. Marathon isn't notified yet.`,
        );
      if (outage.isDue(PING_TIMEOUT_MS)) ping();
    };
  },
};

function giveUp(outage: Outage): void {
  outage.note(
    'lost',
    'master',
    english`Too many pings timed out. The master reports TASK_UNREACHABLE to Marathon.`,
  );
  outage.after(ALLOCATION_INTERVAL_MS, () => {
    outage.note('acts', 'allocator', english`The allocator offers the free resources on node3.`);
    outage.note(
      'acts',
      'Marathon',
      english`Marathon accepts an offer of node3's resources for a new task.`,
    );
    outage.startReplica('agent', english`The new task runs on node3.`);
  });
}

function welcome(outage: Outage): void {
  if (!outage.has('lost'))
    return outage.note('back', 'master', english`A ping is answered in time. Nothing changes.`);
  outage.note(
    'back',
    'master',
    english`node2 registers again. Marathon learns that the old task is still running.`,
  );
  outage.after(2000, () =>
    outage.note(
      'stopped',
      'Marathon',
      english`There is one task too many, so Marathon kills the old one.`,
    ),
  );
}
