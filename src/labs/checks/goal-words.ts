/**
 * Check sentences as goals in other languages. In English, such a sentence is its own goal, as its author wrote
 * it.
 * The tables are keyed by the kind of a statement, and a test verifies that none is missing.
 */
import { form, formatList, formatNumber, localized, plural, t } from '../../i18n/index.ts';
import { parseStatement } from '../../sim/conditions/index.ts';
import { REQUEST_GOALS, type Goals } from './request-words.ts';
import { failuresIn } from './survival-sentence.ts';

export type { Goals };

const anyOf = (texts = ''): string =>
  formatList(
    texts.split('" or "').map((text) => `"${text}"`),
    'or',
  );

/** A state as `docker node ls` prints it. */
const capitalized = (state = '') => state.replace(/^./, (first) => first.toUpperCase());

const NODES: Goals = {
  'the swarm has 3 nodes': ([n]) =>
    plural(Number(n), form`The swarm has ${n} node`, form`The swarm has ${n} nodes`),
  'the swarm has 3 ready nodes': ([n]) =>
    plural(Number(n), form`The swarm has ${n} ready node`, form`The swarm has ${n} ready nodes`),
  'the swarm has 3 managers': ([n]) =>
    plural(Number(n), form`The swarm has ${n} manager`, form`The swarm has ${n} managers`),
  'node1 is the leader': ([name]) => t`${name} is the leader`,
  'a manager other than node1 leads': ([node]) => t`A manager other than ${node} is the leader`,
  'no manager leads': () => t`The swarm has no leader`,
  'node2 is a worker': ([node, role]) =>
    role === 'worker' ? t`${node} is a worker` : t`${node} is a manager`,
  'rack3 is down': ([place, state]) =>
    state === 'down' ? t`All nodes in ${place} are Down` : t`All nodes in ${place} are Ready`,
  'node3 is down': ([name, state]) => {
    const status = capitalized(state);
    return t`${name} has the status ${status}`;
  },
  'node3 has Docker 28': ([node, version]) => t`${node} has Docker ${version}`,
  'node2 is drained': ([node, how]) => {
    const availability = capitalized({ paused: 'pause', drained: 'drain' }[how!] ?? how);
    return t`The availability of ${node} is ${availability}`;
  },
  'node2 has the label zone=a': ([node, key, value]) => t`${node} has the label ${key}=${value}`,
  'node2 is switched off': ([node, power]) =>
    power === 'on' ? t`${node} is powered on` : t`${node} is powered off`,
};

const FAILURES: Readonly<Record<string, string>> = localized(() => ({
  'a killed container': t`a killed container`,
  'a hung container': t`a hung container`,
  'a lost node': t`a lost node`,
  'a lost leader': t`a lost leader`,
  'a reboot': t`a reboot`,
  'a drain': t`a node drain`,
  'a partition': t`a network partition`,
  'a registry outage': t`a registry outage`,
  'an update': t`an update`,
  'a crashing update': t`a crashing update`,
  'a broken update': t`a broken update`,
}));

const SERVICES: Goals = {
  'service web has no tasks in rack3': ([name, no, place]) =>
    no ? t`Service ${name} has no tasks in ${place}` : t`Service ${name} has tasks in ${place}`,
  'service web has all its replicas running outside rack3': ([name, place]) =>
    place
      ? t`Service ${name} has all its replicas running outside ${place}`
      : t`Service ${name} has all its replicas running`,
  'service web has 5 running tasks': ([name, n]) =>
    plural(
      Number(n),
      form`Service ${name} has ${n} running task`,
      form`Service ${name} has ${n} running tasks`,
    ),
  'service web has 5 running tasks on node2 and node3': ([name, n, list]) => {
    const nodes = formatList(list!.split(/, | and /));
    return plural(
      Number(n),
      form`Service ${name} has ${n} running task on ${nodes}`,
      form`Service ${name} has ${n} running tasks on ${nodes}`,
    );
  },
  'service web has 2 tasks that were shut down': ([name, n]) =>
    plural(
      Number(n),
      form`Service ${name} has ${n} task that was shut down`,
      form`Service ${name} has ${n} tasks that were shut down`,
    ),
  'service web publishes port 80': ([name, port]) => t`Service ${name} publishes port ${port}`,
  'service web is in network back': ([name, not, network]) =>
    not
      ? t`Service ${name} is not in network ${network}`
      : t`Service ${name} is in network ${network}`,
  'service web exists': ([name, how]) =>
    how === 'exists' ? t`Service ${name} exists` : t`Service ${name} is gone`,
  'service web is scaled to 4': ([name, n]) =>
    plural(
      Number(n),
      form`Service ${name} is scaled to ${n} replica`,
      form`Service ${name} is scaled to ${n} replicas`,
    ),
  'every running task of web uses nginx:1.13': ([service, image]) =>
    t`Every running task of ${service} uses ${image}`,
  'no running task of web is wanted on node2': ([service, node]) =>
    t`No task of ${service} on ${node} has the desired state Running`,
  'secret password exists': ([kind, name, gone]) => {
    if (kind === 'secret') return gone ? t`Secret ${name} is gone` : t`Secret ${name} exists`;
    return gone ? t`Config ${name} is gone` : t`Config ${name} exists`;
  },
  'stack shop survives a lost node and an update': ([, name, list, ending]) => {
    const failures = formatList(failuresIn(list!).map((each) => FAILURES[each]!));
    if (ending === '') return t`${name} survives these failures: ${failures}`;
    return ending === ' without errors'
      ? t`${name} survives these failures without errors: ${failures}`
      : t`${name} survives these failures without losing data: ${failures}`;
  },
};

function containerGoal([name, state, node]: readonly (string | undefined)[]): string {
  const goals: Record<string, string> = {
    running: t`Container ${name} is running on ${node}`,
    paused: t`Container ${name} is paused on ${node}`,
    exited: t`Container ${name} has exited on ${node}`,
    gone: t`Container ${name} is gone from ${node}`,
  };
  return goals[state!.toLowerCase()] ?? t`Container ${name} on ${node} has the state ${state}`;
}

const HOSTS: Goals = {
  'image app:1 exists on node1': ([name, gone, node]) =>
    gone ? t`Image ${name} is gone from ${node}` : t`Image ${name} exists on ${node}`,
  'image localhost:5000/app:1 has been pushed from node1': ([name, node]) =>
    t`Image ${name} has been pushed from ${node}`,
  'node1 runs 2 containers of redis': ([node, verb, count, adjective, image]) => {
    const n = count === 'no' ? 0 : Number(count);
    if (adjective === 'stopped ')
      return image
        ? plural(
            n,
            form`${node} has ${n} stopped container of ${image}`,
            form`${node} has ${n} stopped containers of ${image}`,
          )
        : plural(
            n,
            form`${node} has ${n} stopped container`,
            form`${node} has ${n} stopped containers`,
          );
    if (adjective || verb === 'runs')
      return image
        ? plural(
            n,
            form`${node} runs ${n} container of ${image}`,
            form`${node} runs ${n} containers of ${image}`,
          )
        : plural(n, form`${node} runs ${n} container`, form`${node} runs ${n} containers`);
    return image
      ? plural(
          n,
          form`${node} has ${n} container of ${image}`,
          form`${node} has ${n} containers of ${image}`,
        )
      : plural(n, form`${node} has ${n} container`, form`${node} has ${n} containers`);
  },
  'project shop runs 3 containers of web': ([name, n, service]) => {
    if (n === 'no')
      return service
        ? t`Project ${name} has no containers of ${service}`
        : t`Project ${name} has no containers`;
    return service
      ? plural(
          Number(n),
          form`Project ${name} runs ${n} container of ${service}`,
          form`Project ${name} runs ${n} containers of ${service}`,
        )
      : plural(
          Number(n),
          form`Project ${name} runs ${n} container`,
          form`Project ${name} runs ${n} containers`,
        );
  },
  'container web is running on node1': containerGoal,
  'container job exited with code 137 on node1': ([name, code, node]) =>
    t`Container ${name} exited with code ${code} on ${node}`,
  'container c1 healthy': ([node = 'node1', name, state]) => containerGoal([name, state, node]),
  'container web publishes port 8080 on node1': ([name, port, node]) =>
    t`Container ${name} publishes port ${port} on ${node}`,
  'container web is in network front on node1': ([name, not, network, node]) =>
    not
      ? t`Container ${name} is not in network ${network} on ${node}`
      : t`Container ${name} is in network ${network} on ${node}`,
  'container db mounts volume data at /var/lib/db on node1': ([
    name,
    volume,
    path,
    target,
    node,
  ]) => {
    if (volume)
      return target
        ? t`Container ${name} on ${node} mounts volume ${volume} at ${target}`
        : t`Container ${name} on ${node} mounts volume ${volume}`;
    return target
      ? t`Container ${name} on ${node} mounts ${path} at ${target}`
      : t`Container ${name} on ${node} mounts ${path}`;
  },
  'network front exists on node1': ([name, gone, node]) =>
    gone ? t`Network ${name} is gone from ${node}` : t`Network ${name} exists on ${node}`,
};

/** Adds an `and printed` clause, which has either quoted texts or a number of nodes. */
function withOutput(goal: string, output: string | undefined): string {
  if (output === undefined) return goal;
  const texts = anyOf(output.slice(1, -1));
  if (output.startsWith('"')) return t`${goal}, and the output has ${texts}`;
  const n = Number(/\d+/.exec(output));
  return plural(
    n,
    form`${goal}, and the output has the name of ${n} node`,
    form`${goal}, and the output has the names of ${n} nodes`,
  );
}

const TERMINALS: Goals = {
  'node1 printed "Welcome to nginx!" or "welcome"': ([node, list]) => {
    const texts = anyOf(list);
    return t`The terminal on ${node} shows ${texts}`;
  },
  'node1 printed the names of 2 nodes': ([node, n]) =>
    plural(
      Number(n),
      form`The terminal on ${node} shows the name of ${n} node`,
      form`The terminal on ${node} shows the names of ${n} nodes`,
    ),
  'node1 ran "docker ps"': ([node, verb, list, output]) => {
    const command = anyOf(list);
    return withOutput(
      verb === 'ran' ? t`You ran ${command} on ${node}` : t`You tried ${command} on ${node}`,
      output,
    );
  },
  'a command on node1 printed "Up" but not "unhealthy"': ([node, wanted, unwanted]) =>
    t`A command on ${node} printed “${wanted}” but not “${unwanted}”`,
  'a build on node1 reused "COPY"': ([node, verb, instruction]) =>
    verb === 'reused'
      ? t`A build on ${node} took “${instruction}” from the cache`
      : t`A build on ${node} ran “${instruction}”`,
  'node1 pushed 2 layers': ([node, verb, n]) =>
    verb === 'push'
      ? t`Layers that ${node} uploaded: ${n}`
      : t`Layers that ${node} downloaded: ${n}`,
  'node1 got an answer from port 8080': ([node, verb, port, output]) =>
    withOutput(
      verb === 'got an answer from'
        ? t`${node} got an answer from port ${port}`
        : t`${node} sent a request to port ${port}`,
      output,
    ),
};

function answeredGoal([n, image, noneFailed]: readonly (string | undefined)[]): string {
  if (noneFailed)
    return image
      ? plural(
          Number(n),
          form`At least ${n} request was answered by ${image}, and none failed`,
          form`At least ${n} requests were answered by ${image}, and none failed`,
        )
      : plural(
          Number(n),
          form`At least ${n} request was answered, and none failed`,
          form`At least ${n} requests were answered, and none failed`,
        );
  return image
    ? plural(
        Number(n),
        form`At least ${n} request was answered by ${image}`,
        form`At least ${n} requests were answered by ${image}`,
      )
    : plural(
        Number(n),
        form`At least ${n} request was answered`,
        form`At least ${n} requests were answered`,
      );
}

const TRAFFIC: Goals = {
  'traffic is flowing to port 80': ([port]) => t`Traffic is flowing to port ${port}`,
  'at least 50 requests were answered by nginx:1.25': answeredGoal,
  'at least 50 requests were answered and none failed since the last update of web': ([
    sentence,
    service,
  ]) => {
    const goal = answeredGoal(parseStatement(sentence!)!.statement.values);
    return t`${goal} (since the last update of ${service})`;
  },
  'at least 5 requests failed': ([n]) =>
    plural(Number(n), form`At least ${n} request failed`, form`At least ${n} requests failed`),
  'the last 10 requests were answered': ([n, how]) =>
    how === 'failed'
      ? plural(Number(n), form`The last request failed`, form`The last ${n} requests failed`)
      : plural(
          Number(n),
          form`The last request was answered`,
          form`The last ${n} requests were answered`,
        ),
  'requests failed for 10 to 30 seconds': ([least, most]) =>
    t`Requests failed for ${least} to ${most} seconds`,
  '95% of the last 50 requests were answered within 0.5 seconds': ([percent, n, not, time]) => {
    const seconds = formatNumber(Number(time));
    return not
      ? t`${percent}% of the last ${n} requests were not answered within ${seconds} s`
      : t`${percent}% of the last ${n} requests were answered within ${seconds} s`;
  },
  '80% of the last 50 requests failed': ([percent, n, how]) =>
    how === 'failed'
      ? t`${percent}% of the last ${n} requests failed`
      : t`${percent}% of the last ${n} requests were answered`,
  'the last 50 requests needed at least 150 attempts': ([n, attempts]) =>
    t`The last ${n} requests needed at least ${attempts} attempts`,
  'the clients send at least 24 requests per second': ([n]) =>
    plural(
      Number(n),
      form`The clients send at least ${n} request per second`,
      form`The clients send at least ${n} requests per second`,
    ),
  'no request failed': () => t`No request failed`,
};

const RAFT: Goals = {
  '2 managers are leaders': ([n]) =>
    plural(Number(n), form`${n} manager is the leader`, form`${n} managers are leaders`),
  'node2 is a candidate': ([node, role]) =>
    role === 'candidate' ? t`${node} is a candidate` : t`${node} is a follower`,
  '2 candidates have 2 votes each': ([candidates, n]) =>
    plural(
      Number(n),
      form`${candidates} candidates have ${n} vote each`,
      form`${candidates} candidates have ${n} votes each`,
    ),
  'node3 is 2 terms ahead of node1': ([node, n, other]) =>
    plural(
      Number(n),
      form`${node} is ${n} term ahead of ${other}`,
      form`${node} is ${n} terms ahead of ${other}`,
    ),
  'node3 is 500 entries behind': ([node, n]) =>
    plural(
      Number(n),
      form`${node} is ${n} log entry behind`,
      form`${node} is ${n} log entries behind`,
    ),
  'the election timer of node1 is at 5': ([node, ticks]) =>
    t`The election timer of ${node} is at ${ticks}`,
  'the uncommitted write of node1 is on 2 managers': ([node, n]) =>
    plural(
      Number(n),
      form`The uncommitted write of ${node} is on ${n} manager`,
      form`The uncommitted write of ${node} is on ${n} managers`,
    ),
  '3 managers have committed the label color=blue': ([n, key, value]) =>
    plural(
      Number(n),
      form`${n} manager has committed the label ${key}=${value}`,
      form`${n} managers have committed the label ${key}=${value}`,
    ),
  'the logs of 3 managers match': ([n]) => t`The logs of ${n} managers match`,
};

const STORES: Goals = {
  'the store on port 8000 never loses an acknowledged write': ([port, verb]) =>
    verb === 'can lose'
      ? t`The store on port ${port} can lose an acknowledged write`
      : t`The store on port ${port} never loses an acknowledged write`,
  'the replicas of the store on port 8000 agree within 5 seconds after healing': ([
    port,
    verb,
    n,
  ]) =>
    verb === 'can disagree'
      ? t`The replicas of the store on port ${port} can disagree ${n} s after healing`
      : t`The replicas of the store on port ${port} agree within ${n} s after healing`,
  'the store on port 8000 never returns an outdated value': ([port, verb]) =>
    verb === 'can return'
      ? t`The store on port ${port} can return an outdated value`
      : t`The store on port ${port} never returns an outdated value`,
};

export const SENTENCE_GOALS: Goals = {
  ...STORES,
  ...NODES,
  ...SERVICES,
  ...HOSTS,
  ...TERMINALS,
  ...TRAFFIC,
  ...RAFT,
  ...REQUEST_GOALS,
};
