/** Derivation of the cluster model from a host's report. A part is derived again only if its inputs changed. */
import { sumOfCounts, type RaftScreen, type RequestReport } from '../../api/index.ts';
import type { ClusterReport } from '../../host/index.ts';
import { oncePer } from '../../lib/base/index.ts';
import { leaderOf } from '../../sim/conditions/view.ts';
import { activeFaultsOf } from './active-faults.ts';
import type {
  ClusterModel,
  ManagerFacts,
  NetworkFacts,
  NodeFacts,
  RequestFacts,
  SwarmFacts,
} from './facts.ts';
import { groupBy } from './groups.ts';
import { inFlightOf } from './in-flight.ts';
import { loadOf } from './load.ts';
import { isRunningManager, managersBySwarm } from './managers.ts';
import { networkOf } from './network.ts';
import { hostsOf, isUp, type Host } from './nodes.ts';
import { judgeManagers, sidesOf } from './quorum.ts';
import { servicesOf } from './services.ts';
import { isSameList, share, shareAll, rederive, keepList } from './share.ts';
import { timersOf } from './timers.ts';

/** A manager's Raft state and records, and the time at which it last ran. */
interface LastSeen {
  readonly raft: RaftScreen;
  readonly records: SwarmFacts['records'];
  readonly at: number;
}

/** The data that one derivation leaves for the next. */
interface Memory {
  readonly report: ClusterReport;
  readonly rafts: ReadonlyMap<string, LastSeen>;
  /** The network and the running managers, and each manager's term when they last changed. */
  readonly setting: readonly unknown[];
  readonly terms: ReadonlyMap<string, number>;
  readonly inputs: readonly unknown[];
  readonly hosts: readonly Host[];
}

/** The time that a new leader takes to learn which of its peers respond. */
const FIRST_CONTACT_US = 3_000_000;

const memories = new WeakMap<ClusterModel, Memory>();

/** `before` is the previous model of the same run. Facts that didn't change are taken from it. */
export function modelOf(report: ClusterReport, before?: ClusterModel): ClusterModel {
  const memory = before && memories.get(before);
  const { screens, detailed } = report;
  const isSameNetwork = (['links', 'nodes', 'detailed'] as const).every(
    (part) => memory?.report[part] === report[part],
  );
  const network = isSameNetwork
    ? before!.network
    : share(
        before?.network,
        networkOf(detailed ?? report.nodes.map(({ name }) => name), report.links),
      );
  const { groups, ...remembered } = judge(report, network, memory);
  const order = detailed ?? report.nodes.map(({ name }) => name);
  const managers = shareAll(
    before?.managers,
    groups.flat().sort((a, b) => order.indexOf(a.name) - order.indexOf(b.name)),
  );
  const swarms = shareAll(
    before?.swarms,
    groups.map((group) => swarmOf(group, network, report, remembered.rafts)),
  );
  // Raft state changes with every tick, and a large swarm has thousands of tasks, so they don't depend on it.
  const inputs = [
    report.nodes,
    detailed,
    network,
    swarms,
    ...managers.flatMap(({ name, state, standing }) => [name, state, standing]),
    ...Object.values(screens).flatMap((s) => [
      s.power,
      s.crashed,
      s.info,
      s.containers,
      s.images,
      s.networks,
      s.gossip,
    ]),
  ];
  const isSame = memory && isSameList(memory.inputs, inputs);
  const hosts = isSame
    ? memory.hosts
    : hostsOf(report, { network, managers, swarms }, memory?.hosts);
  const placed = isSame ? before : place(report, swarms, hosts, before);
  const leader = leaderAmong(managers, report);
  const main = swarms.find(
    (swarm) => swarm.leader === leader && swarm.records && !swarm.isFromDisk,
  );
  const faults = shareAll(before?.faults, activeFaultsOf(report));
  const model: ClusterModel = {
    nodes: placed.nodes,
    detailed: placed.detailed,
    network,
    faults,
    managers,
    swarms,
    leader,
    records: main?.records,
    services: placed.services,
    requests: requestsOf(report.requests),
    load: loadOf(report, { ...placed, faults }, before?.load),
    inFlight: inFlightOf(report, { nodes: placed.nodes, network }, before?.inFlight),
    timers: timersOf(report, { ...placed, network, managers, swarms }, before?.timers),
    calls: share(before?.calls, callsOf(report)),
  };
  const result = before && isSameList(Object.values(before), Object.values(model)) ? before : model;
  memories.set(result, { ...remembered, report, inputs, hosts });
  return result;
}

function judge(report: ClusterReport, network: NetworkFacts, memory: Memory | undefined) {
  const { now = 0 } = report;
  // After a rewind, state that was seen later hasn't happened yet.
  const known = new Map([...(memory?.rafts ?? [])].filter(([, { at }]) => at <= now));
  const bySwarm = managersBySwarm(report, (name) => known.get(name)?.raft);
  const all = bySwarm.flat();
  const rafts = new Map(
    all.flatMap(({ name, raft }) => {
      const records = report.screens[name]?.cluster ?? known.get(name)?.records;
      const seen = report.screens[name]?.raft ? { raft, records, at: now } : known.get(name);
      return seen ? [[name, seen] as const] : [];
    }),
  );
  const setting = [network, ...all.filter(isRunningManager).map(({ name }) => name)];
  const terms =
    memory && isSameList(memory.setting, setting)
      ? memory.terms
      : new Map(all.map(({ name, raft }) => [name, raft.term]));
  const groups = bySwarm.map((managers, swarm) =>
    judgeManagers({
      swarm,
      managers,
      network,
      hasDiskSpace: ({ name }) =>
        !report.nodes
          .find((node) => node.name === name)
          ?.faults.some(({ detail }) => detail?.kind === 'disk-full'),
      hasTriedPeers: ({ name, state, raft: { leaderSince = -Infinity, commit, term } }) =>
        state === 'leader'
          ? now - leaderSince > FIRST_CONTACT_US
          : // A real engine without a leader can't list its members, so its list is out of date.
            state === 'candidate' && commit !== undefined && term > terms.get(name)! + 1,
    }),
  );
  return { groups, rafts, setting, terms };
}

function leaderAmong(managers: readonly ManagerFacts[], { screens }: ClusterReport) {
  const powered = managers.filter(({ state }) => state !== 'off');
  return leaderOf(Object.fromEntries(powered.map(({ name }) => [name, screens[name]!])))?.name;
}

function swarmOf(
  managers: readonly ManagerFacts[],
  network: NetworkFacts,
  report: ClusterReport,
  seen: Memory['rafts'],
): SwarmFacts {
  const leader = leaderAmong(managers, report);
  const sides = sidesOf(managers, network);
  const informed = managers
    .filter(({ records }) => records)
    .sort((a, b) => (b.raft.commit ?? 0) - (a.raft.commit ?? 0));
  // The workers run on without a manager, so their services and ports stay known.
  const [last] = (managers.some(isRunningManager) || informed[0] ? [] : managers)
    .flatMap(({ name }) => seen.get(name) ?? [])
    .sort((a, b) => b.at - a.at);
  return {
    leader,
    sides,
    hasQuorum: sides.some(({ hasQuorum }) => hasQuorum),
    records: (informed.find(({ name }) => name === leader) ?? informed[0] ?? last)?.records,
    ...(last?.records && { isFromDisk: true }),
  };
}

/** Derives the nodes and the services, and places each task on its node. */
function place(
  report: ClusterReport,
  swarms: readonly SwarmFacts[],
  hosts: readonly Host[],
  before: ClusterModel | undefined,
): Pick<ClusterModel, 'nodes' | 'detailed' | 'services'> {
  const services = servicesOf(swarms, hosts, report.detailed !== undefined, before?.services);
  const byNode = groupBy(
    services.flatMap(({ tasks }) => tasks),
    ({ node }) => node,
  );
  const fresh = hosts.map((host, i) => {
    const tasks = byNode.get(host.name) ?? [];
    return rederive(before?.nodes[i], [host, ...tasks], () => nodeOf(host, tasks));
  });
  const nodes = keepList(before?.nodes, fresh);
  const opened = report.detailed && nodes.filter(({ name }) => report.detailed!.includes(name));
  return { nodes, detailed: opened ? keepList(before?.detailed, opened) : nodes, services };
}

function nodeOf(host: Host, tasks: NodeFacts['tasks']): NodeFacts {
  const otherContainers = (host.engine?.containers ?? []).filter(
    ({ taskId, state }) =>
      taskId === undefined || (isUp(state) && !tasks.some(({ id }) => id === taskId)),
  );
  return { ...host, tasks, otherContainers };
}

function callsOf({ screens }: ClusterReport): ClusterModel['calls'] {
  const all = Object.values(screens);
  return {
    exist: all.some(({ hasCalls }) => hasCalls),
    byNode: Object.fromEntries(all.flatMap(({ name, calls }) => (calls ? [[name, calls]] : []))),
  };
}

const requestsOf = (report: RequestReport | undefined) =>
  report && report.rate + report.seconds.length > 0 ? countRequests(report) : undefined;

const countRequests = oncePer((report: RequestReport): RequestFacts => {
  const entries = [...groupBy(report.recent ?? [], ({ entry }) => entry)].map(
    ([node, paths]) =>
      [node, paths.slice(-3).some(({ failure }) => failure) ? 'failed' : 'answered'] as const,
  );
  return {
    answered: sumOfCounts(report.answered),
    failed: sumOfCounts(report.failed),
    entries: Object.fromEntries(entries),
    report,
  };
});
