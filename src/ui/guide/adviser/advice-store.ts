/** The advice about the latest command. It is derived again whenever its cause may have come or gone. */
import { create } from 'zustand';
import type { Advice, AdvisedFix } from '../../../labs/advice/index.ts';
import { blameOf, troubleOf } from '../../../labs/guide/index.ts';
import type { ClusterModel } from '../../../model/index.ts';
import type { Fix } from '../../../model/why/index.ts';
import { allowsHelp } from '../../lab-state/allowed-help.ts';
import { noteAstray } from '../../lab-state/astray-store.ts';
import { isBusy, useLab } from '../../lab-state/lab-store.ts';
import { currentMode, host, simulated } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useCommands } from '../../state/command-store.ts';
import { usePage } from '../../state/page-store.ts';
import { useSeek } from '../../state/seek.ts';
import { allowHelp } from '../../terminal/editor/preview-store.ts';
import { useGuide } from '../checks/guide-store.ts';
import { settled } from '../checks/lab-checks.ts';
import { observation } from '../checks/observation.ts';
import { useRehearsal } from '../checks/rehearsal.ts';
import { pageSource } from '../why/page-source.ts';
import { whileResting } from './unasked-trial.ts';

export interface Spoken {
  readonly advice: Advice;
  /** Tells it from other advice. */
  readonly key: string;
  readonly isUrgent: boolean;
  /** The objects that it is about, as `KIND:NAME`. */
  readonly objects: readonly string[];
  /** The ID of the command to undo, if one has changed something. */
  readonly undoes?: number | undefined;
  /** Whether only a fix that has worked on a copy is offered. */
  readonly isTried?: boolean;
  /** It is untried if the cluster can't be copied. */
  readonly fix?: AdvisedFix | Fix | 'trying' | undefined;
}

export const useAdvice = create<{ spoken?: Spoken | undefined; dismissed?: string }>(() => ({}));

export const dismissAdvice = ({ key }: Spoken): void => useAdvice.setState({ dismissed: key });

/** A container that crashes at once should have done so, and a burst of updates needs only one look. */
const DELAY_MS = 400;
/** The cluster waits during a trial. In a larger one, fixes are tried only when the learner asks why. */
const MAX_NODES_TRIED = 12;

/** The open lab's step, unless the learner is doing something else. */
export function labSituation() {
  const { isStarted, lab, progress } = useLab.getState();
  const isGuided = isStarted && usePage.getState().guide === 'lab' && lab.steps[progress.step];
  return isGuided ? observation() : undefined;
}

async function advise(): Promise<void> {
  await settled();
  const { commands, unread } = useCommands.getState();
  const lab = useLab.getState();
  const last = commands.at(-1);
  const isPast = useCluster.getState().knownUntil !== undefined;
  const guide = useGuide.getState();
  const blamed = blameOf(guide, troubleOf(guide))?.id;
  // In a lab, a fault from the mouse is a move like any other. Failure scenarios have their own narration.
  const isMove = last?.did === 'type' || (last?.did === 'chaos' && labSituation() !== undefined);
  if (!last || !isMove || last.by !== undefined || isPast || isBusy(lab) || !allowsHelp('tips')) {
    noteAstray(undefined);
    return useAdvice.setState({ spoken: undefined });
  }
  const { adviceOn, fixFor, isAstray, isUrgent, needsTrial, objectsOf, undoneBy } =
    await import('../../../labs/advice/index.ts');
  const source = pageSource();
  const { model } = source;
  const situation = labSituation();
  // A challenge keeps its rules while the guide shows something else.
  const mayExplain = allowsHelp('diagnosis');
  const advice = await adviceOn({ source, last, unread, situation, allowsWhy: mayExplain });
  const undoes = situation && advice && (blamed ?? undoneBy(advice, situation));
  const isOff = situation && mayExplain && isAstray(last, situation);
  noteAstray(blamed ?? undoes ?? (isOff ? last.id : undefined));
  // A reload doesn't bring back what the user has read, unless it still stands in their way.
  const isRead = !situation && last.at < (useSeek.getState().reopened?.at ?? 0);
  if (!advice || (isRead && !isUrgent(advice))) return useAdvice.setState({ spoken: undefined });
  const { kind } = advice.kind === 'tip' ? advice.remark.tip : advice.chain.links.at(-1)!.fact;
  const key = `${advice.about.facts?.at ?? last.at} ${kind}`;
  const objects = objectsOf(advice, model);
  const earlier = useAdvice.getState().spoken;
  // The same cause keeps its fix, but it may have moved to another task or node.
  if (key === earlier?.key)
    return useAdvice.setState({ spoken: { ...earlier, advice, objects, undoes } });
  const spoken = { advice, key, objects, undoes, isUrgent: isUrgent(advice) };
  if (currentMode() === 'real' || host().isOlder) {
    const fix = advice.kind === 'finding' && !situation ? advice.chain.fixes[0] : undefined;
    return useAdvice.setState({ spoken: { ...spoken, fix } });
  }
  const isTried = model.nodes.length <= MAX_NODES_TRIED && needsTrial(advice, situation);
  useAdvice.setState({ spoken: { ...spoken, isTried, fix: isTried ? 'trying' : undefined } });
  if (!isTried) return;
  const trial = ++trials;
  const isWanted = () => trial === trials && useAdvice.getState().spoken?.key === key;
  // The next command's advice doesn't wait for this.
  void whileResting(simulated(), isWanted, (copier) => fixFor(copier, advice, situation))
    .catch(console.warn)
    .then((fix) => {
      if (isWanted())
        useAdvice.setState(({ spoken }) => ({ spoken: { ...spoken!, fix: fix ?? undefined } }));
    });
}

let trials = 0;
let isAdvising = false;
let isStale = false;

function adviseSoon(): void {
  isStale = true;
  if (isAdvising) return;
  isAdvising = true;
  setTimeout(() => {
    isStale = false;
    void advise()
      // Nobody asked, so a cluster that has gone away is no reason for an error message.
      .catch((error: unknown) => {
        console.warn(error);
        useAdvice.setState({ spoken: undefined });
      })
      .then(() => {
        isAdvising = false;
        if (isStale) adviseSoon();
      });
  }, DELAY_MS);
}

/** The states that a failure can come and go with. The model also changes with every heartbeat. */
const healthOf = ({ leader, services, detailed }: ClusterModel) =>
  JSON.stringify([
    leader,
    services.map(({ running, history }) => [running, history.at(-1)?.phase, history[0]?.phase]),
    detailed.map(({ engine }) => engine?.containers.map(({ state, health }) => [state, health])),
  ]);

/**
 * A lab may need its Dockerfile to be bad, or ask the learner to improve it, so it gets no offers until it ends.
 */
function limitPreview(): void {
  allowHelp(allowsHelp('improvements') ? 'offers' : allowsHelp('diagnosis') ? 'hints' : 'none');
}

useLab.subscribe(limitPreview);
usePage.subscribe(limitPreview);
limitPreview();

let health = '';
useCommands.subscribe(adviseSoon);
useGuide.subscribe(adviseSoon);
// Until a teacher's lab is rehearsed, its commands may be meant to fail.
useRehearsal.subscribe(adviseSoon);
useCluster.subscribe(({ model, knownUntil }, before) => {
  const known = health;
  if (model !== before.model) health = healthOf(model);
  if (health !== known || knownUntil !== before.knownUntil) adviseSoon();
});
useLab.subscribe(({ progress: { step, cards, results } }, { progress }) => {
  if (step !== progress.step || cards?.open !== progress.cards?.open)
    useAdvice.setState({ spoken: undefined });
  if (step !== progress.step || cards !== progress.cards || results !== progress.results)
    adviseSoon();
});
adviseSoon();
