/** Real mode's offer to start a lab on clean nodes. The lab's setup, in `children`, waits for the answer. */
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { t, translated } from '../../../i18n/index.ts';
import type { Lab } from '../../../labs/index.ts';
import { confirmLoss } from '../../kit/controls/confirm-loss.tsx';
import { rich } from '../../kit/language.ts';
import { noteLab } from '../../lab-state/lab-records.ts';
import { announce, saveMyFiles } from '../../terminal/editor/downloads.ts';
import { DRAFT, useLab } from '../../lab-state/lab-store.ts';
import { useCluster, currentModel } from '../../state/cluster-store.ts';
import { canResetNodes, keepNodes, useNodeChoice } from './kept-nodes.ts';
import { reloadFresh } from '../setup/open-lab.ts';

/** Real mode plays a lab for a large swarm on this many nodes. */
const FEW_NODES = 3;

const addressFor = ({ nodes, managers }: Lab) =>
  `/reset?nodes=${managers ? FEW_NODES : nodes || currentModel().nodes.length || 1}`;

/** Whether the nodes had been used, or were too few, when the lab opened. Undefined until the backend says. */
function useIsNeeded(lab: Lab): boolean | undefined {
  const isReady = useCluster((s) => s.ready);
  const [answer, setAnswer] = useState<{ lab: Lab; isNeeded: boolean }>();
  const applies = canResetNodes() && lab.id !== DRAFT && lab.steps.length > 0;
  useEffect(() => {
    if (!isReady || !applies) return undefined;
    let isOpen = true;
    void fetch(addressFor(lab))
      .then((response) => response.json() as Promise<{ isNeeded?: boolean }>)
      .catch(() => ({ isNeeded: false }))
      .then(({ isNeeded = false }) => isOpen && setAnswer({ lab, isNeeded }));
    return () => void (isOpen = false);
  }, [lab, isReady, applies]);
  if (!applies) return false;
  return answer?.lab === lab ? answer.isNeeded : undefined;
}

export function CleanStart({ children }: { readonly children: ReactNode }) {
  const lab = useLab((s) => s.lab);
  const isAtStart = useLab((s) => s.reached === 0);
  const choice = useNodeChoice();
  const isNeeded = useIsNeeded(lab);
  if (choice === 'wanted') return <Offer lab={lab} />;
  if (choice === 'kept' || !isAtStart || isNeeded === false) return children;
  return isNeeded && <Offer lab={lab} />;
}

function Offer({ lab }: { readonly lab: Lab }) {
  const isForeign = useLab((s) => s.isForeign);
  const [state, setState] = useState<'asks' | 'clears' | Error>('asks');
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => void box.current!.scrollIntoView({ block: 'nearest' }), []);
  const clear = async () => {
    const isConfirmed = await confirmLoss({
      question: t`Clear the nodes?`,
      loss: t`This deletes their swarm, containers, images, volumes and files, and can’t be undone.`,
      action: t`Delete everything`,
    });
    if (!isConfirmed) return;
    setState('clears');
    const response = await fetch(addressFor(lab), { method: 'POST' });
    if (!response.ok) throw new Error(((await response.json()) as Error).message);
    // The terminals, the timeline and the lab's progress all belong to the old nodes.
    if (isForeign) return location.reload();
    noteLab(lab.id, { step: 0 });
    reloadFresh();
  };
  // translators: The verb of "Clearing deletes everything on yours…".
  const deletes = <strong>{t`deletes`}</strong>;
  return (
    <div className="guide-earlier" role="note" aria-live="polite" ref={box}>
      {state === 'clears' ? (
        <p>{t`Starting new nodes…`}</p>
      ) : (
        <>
          <p>
            {rich`This lab is written for clean nodes. Clearing ${deletes} everything on yours: the swarm, containers, images, volumes and files.`}
          </p>
          {state instanceof Error && <p>{t`That didn’t work: ${translated(state.message)}.`}</p>}
          <button
            type="button"
            onClick={() => void clear().catch(setState)}
          >{t`Clear the nodes`}</button>
          <button type="button" onClick={() => announce(saveMyFiles())}>{t`Save my files`}</button>
          <button type="button" onClick={() => keepNodes(true)}>{t`Keep them`}</button>
        </>
      )}
    </div>
  );
}
