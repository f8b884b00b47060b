/** The failures of a stack, and how each one is played. Untranslated: its strings are commands. */
import { imageVersion, type AppVersion } from '../../api/index.ts';
import { SECOND_US, singleQuote } from '../../lib/base/index.ts';
import { nodeNamed } from '../cluster/find.ts';
import type { Baseline } from './baseline.ts';
import type { Recording } from './recording.ts';
import type { Failure, NodeFailureKind, ServiceFailureKind } from './report.ts';

const REBOOT_US = 30 * SECOND_US;
/** The duration of a partition or a registry outage. It ends sooner if the stack has recovered anyway. */
const FAULT_US = 60 * SECOND_US;
/** Enough for an election, and for the new leader to give up on a node. */
const NOTICE_US = 180 * SECOND_US;

const RELEASES: Partial<Record<Failure['kind'], AppVersion>> = {
  update: 'good',
  'update-exits': 'exits',
  'update-500': '500',
};

export const idOf = (failure: Failure): string =>
  `${failure.kind}:${'node' in failure ? failure.node : failure.service}`;

/** The failures in the order of play, which starts with those that are quick and say the most. */
export function failuresOf({ states, nodes, leader, targets }: Baseline): Failure[] {
  if (states.length === 0) return [];
  const fewestFirst = states.toSorted((a, b) => a.working.length - b.working.length);
  const ofServices = (kind: ServiceFailureKind) =>
    fewestFirst.map(({ service }) => ({ kind, service: service.name }));
  const ofNodes = (kind: NodeFailureKind) => nodes.map((node) => ({ kind, node }));
  const speaksHttp = ({ service }: { service: string }) =>
    targets.some((target) => target.service === service && target.protocol !== 'tcp');
  return [
    ...ofServices('killed'),
    ...ofNodes('node-lost').filter(({ node }) => node !== leader),
    { kind: 'leader-lost', node: leader },
    ...ofServices('update'),
    ...ofServices('update-500').filter(speaksHttp),
    ...ofServices('update-exits'),
    ...ofServices('hung'),
    ...ofNodes('docker-restarted'),
    ...ofNodes('rebooted'),
    ...ofNodes('drained'),
    ...(nodes.length > 1 ? ofNodes('cut-off') : []),
    ...ofNodes('registry-down'),
  ];
}

/** Causes a failure, and ends it if it's temporary. */
export async function inflict(recording: Recording, failure: Failure, replica: number) {
  if ('node' in failure) return breakNode(recording, failure.kind, failure.node);
  const { facts, working } = recording.states.find((s) => s.service.name === failure.service)!;
  const release = RELEASES[failure.kind];
  if (release) {
    const image = singleQuote(imageVersion(facts.image, release));
    return docker(recording, `service update --detach --image ${image} ${facts.name}`);
  }
  const { id, name, node } = working[replica]!;
  if (failure.kind === 'hung') recording.damage = { hungTask: id };
  const verb = failure.kind === 'hung' ? 'hang' : 'kill';
  return recording.step({ chaos: [`${verb} ${name}.${id} on ${node}`] });
}

const docker = (recording: Recording, args: string) =>
  recording.step({ commands: [{ node: recording.model.leader!, command: `docker ${args}` }] });

async function breakNode(recording: Recording, kind: NodeFailureKind, node: string) {
  const chaos = (line: string) => recording.step({ chaos: [line] });
  const facts = () => nodeNamed(recording.model, node)!;
  const drain = () => docker(recording, `node update --availability drain ${facts().record!.ID}`);
  const isBack = () => recording.model.leader !== undefined && !facts().isDown;
  switch (kind) {
    case 'node-lost':
    case 'leader-lost':
      await chaos(`crash ${node}`);
      await recording.until(() => facts().isDown || !recording.hasQuorum, NOTICE_US);
      return;
    case 'rebooted':
      await chaos(`stop ${node}`);
      await recording.until(() => facts().power === 'off', NOTICE_US);
      await recording.until(() => false, REBOOT_US);
      await chaos(`start ${node}`);
      await recording.until(isBack, NOTICE_US);
      return;
    case 'docker-restarted': {
      const running = () => facts().engine?.containers.filter(({ state }) => state === 'running');
      const old = new Set(running()?.flatMap(({ taskId }) => taskId ?? []));
      // In the background, so that the recording sees the requests that fail meanwhile.
      await recording.step({ commands: [{ node, command: 'systemctl restart docker &' }] });
      const isOver = () => running()?.every(({ taskId = '' }) => !old.has(taskId)) === true;
      await recording.until(() => isOver() && isBack(), NOTICE_US);
      return;
    }
    case 'cut-off':
      recording.damage = { isolatedNode: node };
      await chaos(`partition ${node}`);
      await recording.until(() => facts().isDown && recording.hasRecovered(), FAULT_US);
      recording.damage = {};
      await chaos('heal');
      await recording.until(isBack, NOTICE_US);
      return;
    case 'drained':
      return drain();
    case 'registry-down':
      await chaos('registry down');
      await drain();
      if (!(await recording.until(() => recording.hasRecovered(), FAULT_US)))
        await chaos('registry up');
  }
}
