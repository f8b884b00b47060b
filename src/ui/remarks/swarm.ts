/** Remarks on who is in which swarm: a second one made by mistake, joining twice, asking somebody who cannot know. */
import { majorityOf, managersOf } from '../state/sides';
import { swarmsOf, type Swarm } from '../state/swarms';
import { joinNames, plural } from '../state/words';
import { isMember, type Rule, type Known, type Line, type Remark, type Screens } from './line';

export const onInit: Rule = ({ node, group, verb, words }, { screens, before }) => {
  if (group !== 'swarm' || verb !== 'init' || !isMember(screens[node])) return undefined;
  if (words.includes('--force-new-cluster')) return undefined;
  const own = swarmsOf(screens).find(({ names }) => names.includes(node));
  const other = swarmsOf(screens).find((swarm) => swarm !== own && swarm.leader !== undefined);
  if (other) return onTwoSwarms(node, other, screens);
  if (!isMember(before[node])) return undefined;
  return {
    text: `${node} is in a swarm already. What another machine types to join it, a manager tells:`,
    command: { node: own?.leader ?? node, text: 'docker swarm join-token worker' },
  };
};

function onTwoSwarms(node: string, other: Swarm, screens: Screens): Remark {
  const first = other.leader!;
  return {
    text: `${node} and ${first} are two swarms now, each with a leader of its own. To bring ${node} into that of ${first}:`,
    command: joining(node, first, screens),
  };
}

function joining(node: string, leader: string, screens: Screens) {
  const join = `docker swarm join --token {worker-token} ${screens[leader]!.address}:2377`;
  return { node, text: `docker swarm leave --force && ${join}`, of: leader };
}

export const onJoiningTwice: Rule = ({ node, text, group, verb, words }, { screens, before }) => {
  if (group !== 'swarm' || verb !== 'join' || !isMember(before[node]) || !isMember(screens[node]))
    return undefined;
  // "leave && join" does what has to be done.
  if (text.includes('swarm leave')) return undefined;
  const swarms = swarmsOf(screens);
  const own = swarms.find(({ names }) => names.includes(node));
  const asked = swarms.find(({ names }) =>
    names.some((name) => words.some((word) => word.split(':')[0] === screens[name]!.address)),
  );
  if (asked?.leader !== undefined && asked !== own) {
    return {
      text: `${node} has a swarm of its own, and a machine is in one at a time. It has to leave that first:`,
      command: joining(node, asked.leader, screens),
    };
  }
  const out = Object.keys(screens).find((name) => !isMember(screens[name]));
  const next = out === undefined ? '' : ` ${out} is not yet.`;
  return {
    text: `${node} is in this swarm already.${next} Who belongs to it:`,
    command: { node: own?.leader ?? node, text: 'docker node ls' },
  };
};

/** What is answered by managers alone. */
function asksManager({ group, verb, words }: Line): boolean {
  if (group === 'swarm') return /^(join-token|update|ca|unlock-key)$/.test(verb);
  if (group === 'network') return verb === 'create' && words.includes('overlay');
  return /^(service|node|stack|secret|config)$/.test(group) && verb !== '' && verb !== 'config';
}

export const onAskingWorker: Rule = (line, { screens }) => {
  const { node, text } = line;
  const swarm = screens[node]?.info?.Swarm;
  if (!asksManager(line) || !swarm || swarm.ControlAvailable) return undefined;
  const swarms = swarmsOf(screens);
  const own = swarms.find(({ names }) => names.includes(node)) ?? swarms[0];
  if (own?.leader === undefined) {
    if (own) return undefined;
    return {
      text: `${node} is in no swarm, and there is none yet. This makes one:`,
      command: { node, text: 'docker swarm init --advertise-addr eth0' },
    };
  }
  const why = isMember(screens[node])
    ? `${node} is a worker: it runs tasks, and does not know the swarm`
    : `${node} is in no swarm`;
  return {
    text: `${why}. Ask ${own.leader}, which leads it:`,
    command: { node: own.leader, text },
  };
};

const FORCED = 'docker swarm init --force-new-cluster --advertise-addr eth0';

/** A line that waits for managers who are not there. */
export const onNoMajority: Rule = (line, { screens }) => {
  const { node } = line;
  if (!asksManager(line)) return undefined;
  const managers = managersOf(screens).filter(({ screen }) => screen.power === 'on');
  const asked = managers.find(({ screen }) => screen.name === node) ?? managers[0];
  if (!asked) return undefined;
  const members = asked.raft.members.map(({ name }) => name);
  const up = members.filter((name) => managers.some(({ screen }) => screen.name === name));
  const needed = majorityOf(members.length);
  if (members.length < 2 || up.length >= needed) return undefined;
  const off = members.find((name) => screens[name]?.power === 'off');
  const text =
    `Of ${plural(members.length, 'manager')} ${needed} have to agree, and only ${joinNames(up)} ` +
    `${up.length === 1 ? 'runs' : 'run'}: nobody can change the swarm.`;
  if (off !== undefined)
    return {
      text: `${text} It goes on once ${off} is back:`,
      command: { node: asked.screen.name, text: `chaos start ${off}` },
    };
  return {
    text: `${text} Those who have left do not come back, so ${up[0]} begins anew with what it knows:`,
    command: { node: up[0]!, text: FORCED },
  };
};

export const onManagers: Rule = ({ group, verb }, { screens }) => {
  const isOne =
    (group === 'swarm' && verb === 'join') ||
    (group === 'node' && (verb === 'promote' || verb === 'demote'));
  const leader = managersOf(screens).find(({ raft }) => raft.role === 'leader');
  const count = leader?.raft.members.length ?? 0;
  if (!isOne || !leader || count === 0 || count % 2 === 1) return undefined;
  const majority = majorityOf(count);
  const spare = count - majority;
  const may = spare === 0 ? 'none may be lost' : `${spare} may be lost`;
  const worker = leader.screen.cluster?.nodes.find(
    ({ Spec, Status }) => Spec.Role === 'worker' && Status.State === 'ready',
  );
  return {
    text:
      `${count} managers: a majority is ${majority}, so ${may}, no more than with ${count - 1}. ` +
      `With ${count + 1} it would be ${spare + 1}${worker ? ':' : '.'}`,
    command: worker && {
      node: leader.screen.name,
      text: `docker node promote ${worker.Description.Hostname}`,
    },
  };
};

export const onLeaving: Rule = ({ node, group, verb }, { screens }: Known) => {
  if (group !== 'swarm' || verb !== 'leave') return undefined;
  const others = managersOf(screens).filter(({ screen }) => screen.name !== node);
  const counting = others.find(({ raft }) => raft.members.some((m) => m.name === node));
  if (!counting || screens[node]?.raft) return undefined;
  const members = counting.raft.members.length;
  const needed = majorityOf(members);
  const left = others.filter(({ screen }) => screen.power === 'on').length;
  const counts = `${node} has left, but still counts as a manager: of ${members} it takes ${needed}, and `;
  if (left < needed) {
    return {
      text: `${counts}only ${left} run: nobody can change the swarm. ${counting.screen.name} can begin anew with what it knows:`,
      command: { node: counting.screen.name, text: FORCED },
    };
  }
  return {
    text: `${counts}${left} are left. Demoted first, it would not count any more:`,
    command: { node: counting.screen.name, text: `docker node demote ${node}` },
  };
};
