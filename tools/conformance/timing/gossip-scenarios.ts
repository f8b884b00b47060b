/**
 * Timing scenarios for topic 10 in e2e/recordings/timing/README.md: overlay networks, what a service name
 * resolves to on another node, and how soon gossip detects a lost node. As in the recordings, names are queried
 * at 127.0.0.11 in a container on node4. The run time of a resolver program is excluded.
 */
import type { Task } from '../../../src/api/index.ts';
import type { Flight } from '../../../src/sim/loop/index.ts';
import { lose, type FailureMode } from './fault-scenarios.ts';
import { named, type Base, type Scenario } from './scenario.ts';
import type { Figures, World } from './world.ts';

const FOUR: Base = { managers: 1, workers: 3 };
const OVERLAY = 'docker network create -d overlay --attachable';
const OBSERVER = 'node4';
/**
 * Length of a packet capture. It affects the measured rate, which is slightly above the true four packets per
 * second because a capture starts and ends on a packet.
 */
const CAPTURE_SECONDS = 60;

/** The command that creates a service on the `app` network, on any node but the one that does DNS lookups. */
const service = (flags: string, command = 'nginx:1.12') =>
  `docker service create -d --name web --network app --constraint node.hostname!=${OBSERVER} ${flags} ${command}`;

/** Starts a container on the overlay network, from which the scenarios observe DNS lookups. */
function observe(world: World): void {
  world.run('node1', `${OVERLAY} app`);
  world.run(OBSERVER, 'docker run -d --name observer --network app nginx:1.12');
  world.pass(2);
}

const answers = (world: World, name: string) => world.resolve(OBSERVER, 'observer', name);
const startedAt = (task: Task) => Date.parse(task.Status.Timestamp ?? '') * 1000;

/** The running service tasks. Excludes the task that only attaches the observer container to the network. */
const servers = (world: World) => world.running().filter(({ ServiceID }) => ServiceID);

function serve(world: World, flags: string, command?: string): void {
  observe(world);
  world.run('node1', service(flags, command));
  world.watch({ up: () => answers(world, 'tasks.web').length === 2 }, 60);
  world.pass(4);
}

const attaching: Scenario = {
  gives: ['10.network_create', '10.attach_container', '10.fresh_overlay'],
  base: FOUR,
  run(world) {
    const start = (node: string, network: string) =>
      world.run(node, `docker run -d --network ${network} nginx:1.12`).seconds;
    const made = world.run('node1', `${OVERLAY} app`).seconds;
    const first = start('node2', 'app');
    const again = start('node2', 'app');
    world.run('node1', `${OVERLAY} fresh`);
    return named('10', {
      'network_create.cli': made,
      'attach_container_on_worker.cli': first,
      'attach_container_again.cli': again,
      'fresh_overlay_first_container.cli': start('node3', 'fresh'),
    });
  },
};

const appearing: Scenario = {
  gives: [
    '10.dns.vip_',
    '10.dns.both_',
    '10.dns.task_records_after_last',
    '10.overlay_service_create_2',
  ],
  base: FOUR,
  run(world) {
    observe(world);
    world.mark();
    world.run('node1', service('--replicas 2'));
    const seen = world.watch(
      {
        vip: () => answers(world, 'web').length === 1,
        both: () => answers(world, 'tasks.web').length === 2,
        running: () => servers(world).length === 2,
      },
      30,
    );
    const times = servers(world).map((task) => world.since(world.virtualTime(startedAt(task))));
    const { vip = NaN, both = NaN, running = NaN } = seen;
    return {
      '10.dns.vip_resolves_after_create': vip,
      '10.dns.both_task_records_after_create': both,
      '10.overlay_service_create_2.all_running': running,
      // If the name resolves even before the task is reported as running, count the delay as 0.
      '10.dns.vip_after_first_task_running_status': Math.max(0, vip - Math.min(...times)),
      '10.dns.task_records_after_last_running_status': Math.max(0, both - Math.max(...times)),
    };
  },
};

/**
 * A scenario that measures the time from a command until a DNS lookup of `asked` (`tasks.web` or `web`)
 * returns `left` addresses.
 */
function vanishing(name: string, command: string, asked: string, left: number, run = ''): Scenario {
  return {
    gives: [`10.dns.${name}`],
    base: FOUR,
    run(world) {
      serve(world, '--replicas 2', run === '' ? undefined : run);
      world.mark();
      world.run('node1', command);
      const gone = () => answers(world, asked).length === left;
      return named('10.dns', world.watch({ [name]: gone }, 30));
    },
  };
}

const crashing: Scenario = {
  gives: ['10.dns.crashed_task_record_gone', '10.dns.replacement_record_after_crash'],
  base: FOUR,
  run(world) {
    serve(world, '--replicas 2');
    const task = servers(world)[0]!;
    const node = world.nodes.find((name) => world.idOf(name) === task.NodeID)!;
    world.mark();
    world.run(node, `docker kill ${task.Status.ContainerStatus?.ContainerID}`);
    const gone = world.watch(
      { crashed_task_record_gone: () => answers(world, 'tasks.web').length === 1 },
      10,
    );
    const back = world.watch(
      { replacement_record_after_crash: () => answers(world, 'tasks.web').length === 2 },
      20,
    );
    return named('10.dns', { ...gone, ...back });
  },
};

const gated: Scenario = {
  gives: ['10.dns.healthcheck_gated_record'],
  base: FOUR,
  run(world) {
    observe(world);
    world.mark();
    const check = '--health-cmd "test -e /tmp/ok" --health-interval 500ms --health-retries 60';
    world.run(
      'node1',
      service(check, 'nginx:1.12 sh -c "sleep 6; touch /tmp/ok; exec sleep 1000"'),
    );
    const there = () => answers(world, 'tasks.web').length === 1;
    return named('10.dns', world.watch({ healthcheck_gated_record: there }, 30));
  },
};

function nodeLost(way: FailureMode): Scenario {
  return {
    gives: [`10.dns.node_${way}.`, `10.gossip.node_${way}.`],
    base: FOUR,
    run(world) {
      // An offset within the gossip interval, which differs from seed to seed.
      const phase = world.seconds % 0.2;
      observe(world);
      world.run('node1', service('--constraint node.hostname==node3'));
      world.watch({ up: () => answers(world, 'tasks.web').length === 1 }, 60);
      // The clock is now at a gossip tick (one every 200 ms), but real nodes fail at any time. Wait so that
      // the failure comes `phase` seconds after a tick.
      world.pass(4 + phase - (world.seconds % 0.2));
      const { address } = world.screen('node3');
      const isSeen = (...states: string[]) =>
        ['node1', 'node2', OBSERVER].some((node) =>
          world
            .screen(node)
            .gossip?.members.some((m) => m.address === address && states.includes(m.state)),
        );
      const isLeft = () => isSeen('dead', 'left') || !isSeen('alive', 'suspect');
      world.mark();
      lose(world, 'node3', way);
      const seen = world.watch(
        {
          record_gone: () => answers(world, 'tasks.web').length === 0,
          down: () => world.isDown('node3'),
          suspect: () => isSeen('suspect'),
          marked_failed: () => isSeen('dead'),
          left_event: isLeft,
        },
        25,
      );
      const { record_gone = NaN, down = NaN, ...gossip } = seen;
      const dns = named(`10.dns.node_${way}`, { record_gone, down });
      return { ...dns, ...named(`10.gossip.node_${way}`, gossip) };
    },
  };
}

/** Runs the cluster for the given number of seconds and returns the gossip messages sent in that time. */
function listen(world: World, seconds: number): Flight[] {
  const heard: Flight[] = [];
  const end = world.seconds + seconds;
  world.cluster.takeFlights();
  while (world.seconds < end) {
    world.pass(0.25);
    heard.push(...world.cluster.takeFlights().filter(({ channel }) => channel === 'gossip'));
  }
  return heard;
}

/** Median interval in seconds between the given messages, which all come from one node. */
function interval(flights: readonly Flight[]): number {
  const times = flights.map(({ sentAt }) => sentAt / 1e6).sort((a, b) => a - b);
  // Ignore tiny gaps, because several networks are synced at the same instant.
  const gaps = times
    .slice(1)
    .map((time, i) => time - times[i]!)
    .filter((gap) => gap > 0.01);
  return gaps.sort((a, b) => a - b)[gaps.length >> 1] ?? NaN;
}

const idling: Scenario = {
  gives: ['10.wire.', '10.gossip.pushpull', '10.gossip.bulk', '10.gossip.failed'],
  base: FOUR,
  run(world) {
    world.run('node1', `${OVERLAY} app`);
    for (const node of world.nodes) world.run(node, 'docker run -d --network app nginx:1.12');
    world.pass(30);
    const heard = listen(world, CAPTURE_SECONDS);
    const { address } = world.screen('node2');
    const of = (side: 'from' | 'to', label: string) =>
      heard.filter((f) => (f[side] === 'node2' || f[side] === address) && f.label === label);
    // Requests and responses have the same label, so count only the exchanges that this node initiated.
    const own = (label: string) => starters(of('from', label), of('to', label));
    const figures: Figures = {
      '10.wire.probe_interval_one_node': interval(of('from', 'ping')),
      '10.wire.idle_udp_packets_per_s_at_one_of_4_nodes': packetRate(world, heard),
      '10.gossip.pushpull_interval': interval(own('push/pull')),
      '10.gossip.bulk_sync_interval': interval(own('bulk sync')),
    };
    const gone = world.screen('node3').address;
    world.cluster.power('node3', 'kill');
    world.pass(10);
    const tries = listen(world, 20).filter(
      (f) => (f.from === 'node2' || f.from === address) && (f.to === 'node3' || f.to === gone),
    );
    return { ...figures, '10.gossip.failed_node_reconnect_interval': interval(tries) };
  },
};

/** Packets per second from the first to the last packet of each node's capture, averaged over all nodes. */
function packetRate(world: World, heard: readonly Flight[]): number {
  const probes = heard.filter(({ label }) => label === 'ping' || label === 'ack');
  const rates = world.nodes.map((node) => {
    const names = [node, world.screen(node).address];
    const own = probes.filter(({ from, to }) => names.includes(from) || names.includes(to));
    const times = own.map(({ sentAt }) => sentAt / 1e6);
    return times.length / (Math.max(...times) - Math.min(...times));
  });
  return rates.reduce((sum, rate) => sum + rate, 0) / rates.length;
}

/** The sent messages that start an exchange, rather than respond to a message received just before. */
function starters(sent: readonly Flight[], came: readonly Flight[]): Flight[] {
  const isAnswer = (flight: Flight) =>
    came.some((c) => {
      const age = flight.sentAt - (c.arrivesAt ?? Infinity);
      return c.from === flight.to && age >= 0 && age < 50_000;
    });
  return sent.filter((flight) => !isAnswer(flight));
}

const STUBBORN = 'nginx:1.12 sh -c "trap \'\' TERM; while true; do sleep 1; done"';
export const GOSSIP_SCENARIOS: readonly Scenario[] = [
  attaching,
  appearing,
  crashing,
  vanishing('scaled_down_record_gone', 'docker service scale -d web=1', 'tasks.web', 1),
  vanishing('service_rm_name_gone', 'docker service rm web', 'web', 0),
  vanishing('slow_stop_record_gone', 'docker service scale -d web=1', 'tasks.web', 1, STUBBORN),
  gated,
  ...(['kill', 'link', 'term', 'leave', 'stop'] as const).map(nodeLost),
  idling,
];
