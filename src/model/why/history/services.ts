/** A service's settings and past, as the deeper cause of a failure or as a surprise of their own. */
import type { ServiceFacts, TaskFacts } from '../../cluster/facts.ts';
import { nodeNamed } from '../../cluster/find.ts';
import { alsoSeen, cause, hasFact, link, type Finding } from '../finding.ts';
import { callText } from '../host/site.ts';
import type { Inquiry } from '../inquiry.ts';
import { sharedAliases } from '../net/overlays.ts';
import { priced } from '../prices.ts';
import { firstFor, firstOf, rule, type Answer } from '../rule.ts';
import { updateFix } from '../swarm/fixes.ts';
import { managerOf } from '../swarm/nodes.ts';
import { specWrites } from '../swarm/specs.ts';
import {
  lostButCounted,
  lostVolume,
  oldImage,
  skippedNode,
  unevenTasks,
} from '../swarm/surprises.ts';
import { joined, mentions, states, suspectsOf, wordsOf, type Suspect } from './change.ts';
import { decimalModes, ungrantedSecret, withFileOwner } from './secret-files.ts';
import { leftData, oldVolumes, withSharedData } from './service-volumes.ts';
import {
  composeInstead,
  deploymentOf,
  ignoredAddress,
  ignoredKeys,
  ignoredNames,
  isTaskOf,
  notPruned,
  refusedDeployment,
  unsetVariables,
} from './stack-file.ts';

/** Undefined if no service has a part in the failure. */
export async function withServices(q: Inquiry, failure: Finding): Answer {
  const refused = await firstOf([refusedDeployment, ranByCompose], q, failure);
  if (refused) return joined(failure, refused);
  const isNew = ({ links }: Suspect) =>
    !failure.links.some(({ fact }) => fact.kind === links.at(-1)?.fact.kind);
  let seen: Finding | undefined;
  for (const service of servicesIn(q, failure)) {
    // These replace the end of the chain, which the suspects would only continue.
    const owned = await firstOf([withFileOwner, withSharedData], q, service, failure);
    if (owned) return owned;
    const suspects = await suspectsOf(
      [
        // Mistakes in the spec come before what the service's past left behind.
        unsetVariables,
        decimalModes,
        ungrantedSecret,
        ignoredKeys,
        ignoredNames,
        undoneUpdates,
        workerSocket,
        quotedValues,
        sharedNames,
        oldVolumes,
        leftData,
        // This bears on any failed task, so it is last.
        shortMonitor,
      ],
      q,
      service,
      failure,
    );
    const suspect = suspects.find((each) => isNew(each) && each.bearsOn(failure));
    if (suspect) return joined(failure, probing(failure, suspect));
    const [unset] = await unsetVariables(q, service);
    if (unset && !failure.isCause) seen ??= alsoSeen(failure, unset);
  }
  const named = await meantName(q, failure);
  return named ? joined(failure, named) : seen;
}

/** A name that isn't found may be one that another service was meant to have. */
async function meantName(q: Inquiry, failure: Finding): Answer {
  if (!hasFact(failure, 'name-unknown')) return undefined;
  return firstFor(q.model.services, async (service) =>
    (await ignoredNames(q, service)).find(
      ({ key, bearsOn }) => key === 'container_name' && bearsOn(failure),
    ),
  );
}

/** A service that runs, but not as its user is likely to expect. Lost data comes first, and idle keys last. */
export function serviceSurprise(q: Inquiry, service: ServiceFacts): Answer {
  return firstOf(
    [
      lostButCounted,
      oldImage,
      lostVolume,
      oddSetting,
      unevenTasks,
      skippedNode,
      notPruned,
      ignoredAddress,
      ignoredPrivilege,
    ],
    q,
    service,
  );
}

async function oddSetting(q: Inquiry, service: ServiceFacts): Answer {
  return (
    await suspectsOf(
      [decimalModes, unsetVariables, undoneUpdates, oldVolumes, sharedNames],
      q,
      service,
    )
  )[0];
}

/** Of the ignored keys, only these change what a working container can do. */
async function ignoredPrivilege(q: Inquiry, service: ServiceFacts): Answer {
  return (await ignoredKeys(q, service)).find(({ key }) =>
    ['privileged', 'network_mode', 'shm_size'].includes(key),
  );
}

const sharedNames = (q: Inquiry, service: ServiceFacts): Suspect[] =>
  sharedAliases(q, service).map(({ name, ...found }) => ({
    ...found,
    bearsOn: ({ links }) =>
      links.some(
        ({ fact }) => fact.kind === 'request-failed' && fact.target.startsWith(`${name}:`),
      ),
  }));

/** A `docker service update` added something that the file of the later deployment doesn't have. */
const undoneUpdates = rule(
  'deploy undid an update',
  async (q: Inquiry, service: ServiceFacts): Promise<Suspect[]> => {
    const deployment = await deploymentOf(q, service);
    const writes = specWrites(q, service);
    if (!deployment || writes.at(-1) !== deployment.call) return [];
    const since = writes.slice(0, -1).findLastIndex(({ command }) => command === 'stack deploy');
    const kept = wordsOf(
      deployment
        .linesAt()
        .map(({ text }) => text)
        .join(' '),
    );
    return writes.slice(since + 1, -1).flatMap((call) => {
      const added = call.flags.filter(([flag]) => flag.endsWith('-add'));
      const words = added.flatMap(([, value]) => wordsOf(value));
      if (words.every((word) => kept.includes(word))) return [];
      const found = cause(
        link(
          { kind: 'deploy-undid-update', command: callText(call) },
          managerOf(q),
          showSpec(service.name),
        ),
      );
      const isNetwork = added.some(([flag]) => flag === 'network-add');
      const bearsOn = (failure: Finding) =>
        mentions(failure, words) || (isNetwork && hasFact(failure, 'no-shared-overlay'));
      return [{ ...found, bearsOn }];
    });
  },
);

/** A task on a worker mounts the Docker socket. */
const workerSocket = rule(
  'Docker socket of a worker',
  (q: Inquiry, service: ServiceFacts): Suspect[] => {
    const task = service.history.findLast(
      ({ node }) => nodeNamed(q.model, node ?? '')?.role === 'worker',
    );
    const mounts = task?.record.Spec.ContainerSpec?.Mounts;
    if (!task?.node || !mounts?.some(({ Source }) => Source?.endsWith('/docker.sock'))) return [];
    const found = cause(
      link(
        { kind: 'socket-of-worker', task: task.name, node: task.node },
        managerOf(q),
        `docker service ps ${service.name}`,
      ),
      priced(updateFix(q, service, '--constraint-add', 'node.role==manager'), 'manager-socket'),
    );
    return [{ ...found, bearsOn: (failure) => states(failure, 'not a swarm manager') }];
  },
);

/** A variable in the spec starts and ends with a quote. */
const quotedValues = rule(
  'quotes in a service variable',
  (q: Inquiry, { name: service, record }: ServiceFacts): Suspect[] => {
    return (record.Spec.TaskTemplate.ContainerSpec?.Env ?? []).flatMap((entry) => {
      const [, name = '', value] = /^(\w+)=((["']).+\3)$/.exec(entry) ?? [];
      if (!value) return [];
      const found = cause(link({ kind: 'quotes-in-value', name }, managerOf(q), showSpec(service)));
      return [{ ...found, bearsOn: (failure) => states(failure, value) }];
    });
  },
);

/** An update that would roll back has completed, and one of its tasks has failed since. */
const shortMonitor = rule(
  'failure after the monitor period',
  (q: Inquiry, service: ServiceFacts): Suspect[] => {
    const { name, record, history } = service;
    const { State, StartedAt = '', CompletedAt = '' } = record.UpdateStatus ?? {};
    const isOfUpdate = ({ phase, record: { CreatedAt } }: TaskFacts) =>
      phase === 'failed' &&
      Date.parse(CreatedAt) >= Date.parse(StartedAt) &&
      Date.parse(CreatedAt) <= Date.parse(CompletedAt);
    if (
      State !== 'completed' ||
      record.Spec.UpdateConfig?.FailureAction !== 'rollback' ||
      !history.some(isOfUpdate)
    )
      return [];
    const found = cause(
      link({ kind: 'failed-after-monitor', service: name }, managerOf(q), showSpec(name)),
      updateFix(q, service, '--rollback'),
    );
    return [{ ...found, bearsOn: (failure) => failure.isCause && hasFact(failure, 'task-failed') }];
  },
);

/** The missing service is a Compose container, and `docker compose up` ran after any deployment. */
const ranByCompose = rule(
  'service run by Compose',
  (q: Inquiry, { links }: Finding): Finding | undefined => {
    const fact = links.at(-1)?.fact;
    const call = q.calls.findLast(
      ({ command }) => command === 'compose up' || command === 'stack deploy',
    );
    if (fact?.kind !== 'not-listed' || call?.command !== 'compose up') return undefined;
    const isOwn = nodeNamed(q.model, call.node)?.engine?.containers.some(
      ({ record: { Labels } }) => {
        const service = Labels['com.docker.compose.service'];
        return [service, `${Labels['com.docker.compose.project']}_${service}`].includes(
          String(fact.name),
        );
      },
    );
    return isOwn ? composeInstead(call) : undefined;
  },
);

/** The services that a chain names. Those nearest to the cause come first. */
function servicesIn({ model }: Inquiry, { links }: Finding): ServiceFacts[] {
  const names = links
    .toReversed()
    .flatMap(({ about, fact }) => [about?.name, 'client' in fact && fact.client]);
  const named = names.flatMap(
    (name) => model.services.find((each) => each.name === name || isTaskOf(each, name)) ?? [],
  );
  return [...new Set(named)];
}

const showSpec = (service: string) => `docker service inspect --pretty ${service}`;

const probing = ({ probe }: Finding, found: Finding): Finding =>
  probe ? { ...found, fixes: found.fixes.map((fix) => ({ ...fix, probe })) } : found;
