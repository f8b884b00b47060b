/**
 * A remark on the last command, gone with the next one: in the guide, so that no view has to give way to it,
 * or below the picture where the guide is not in sight.
 */
import { X } from 'lucide-react';
import { useMemo } from 'react';
import { create } from 'zustand';
import { CommandBlock } from '../guide/CommandBlock';
import { useLab } from '../guide/lab-store';
import { interrupt } from '../guide/run-command';
import { useCluster } from '../state/cluster-store';
import { lastChange, screensBefore, useCommands, type CommandRecord } from '../state/command-store';
import { usePage } from '../state/page-store';
import { lessonOf } from './lesson';
import { GOES_AWAY, type Known, type Remark } from './line';
import { usePrinted } from './printed';
import { remarkOn } from './remarks';

/** Id of the command whose remark was closed, wherever it stands: a phone has two places for it. */
const useClosed = create(() => 0);

export function RemarkNote() {
  const last = useCommands((s) => s.commands.at(-1));
  const change = useCommands((s) => lastChange(s.commands));
  const unread = useCommands((s) => s.unread);
  const screens = useCluster((s) => s.screens);
  const closed = useClosed();
  const printed = usePrinted((s) => s[last?.node ?? '']);
  const lab = useLab((s) => s.lab);
  const step = useLab((s) => s.progress.step);
  const isDone = useLab((s) => s.progress.results.every(({ done }) => done));
  const isGuided = usePage((s) => s.guide === 'lab');
  const lastBefore = useLab((s) => s.lastBefore);
  const found = useMemo(() => {
    const known = { screens, unread, isChallenge: lab.path === 'challenges' };
    if (!last) return undefined;
    const typed = useCommands.getState().commands.map(({ text }) => text);
    const lesson = isGuided ? { ...lessonOf(lab, step, last.node), typed, isDone } : undefined;
    // A look at something leaves the remark on what was done before it.
    return (
      find(last, { ...known, printed, lesson, isPast: last.id === lastBefore }) ??
      (change === last ? undefined : find(change, { ...known, isPast: true }))
    );
  }, [last, change, screens, unread, printed, lab, step, isDone, isGuided, lastBefore]);
  if (!found || closed === found.id) return null;
  const { text, command, interrupts } = found.remark;
  return (
    <aside className="remark" aria-label="Remark" role="note">
      <p>{coded(text)}</p>
      <button
        type="button"
        aria-label="Close the remark"
        onClick={() => useClosed.setState(found.id, true)}
      >
        <X size={13} aria-hidden />
      </button>
      {command && <CommandBlock command={command} />}
      {interrupts !== undefined && (
        <button type="button" className="remark-key" onClick={() => interrupt(interrupts)}>
          Ctrl C <span className="command-where">{interrupts}</span>
        </button>
      )}
    </aside>
  );
}

function find(
  command: CommandRecord | undefined,
  known: Omit<Known, 'before'>,
): { readonly id: number; readonly remark: Remark } | undefined {
  // Ready-made failures tell by themselves what they do.
  if (!command || command.did !== 'type' || command.by !== undefined) return undefined;
  const { id, node } = command;
  const { commands: typed } = useCommands.getState();
  const isAway = typed.some((line) => line.node === node && GOES_AWAY.test(line.text));
  const remark = remarkOn(command, { ...known, before: screensBefore(id), isAway });
  return remark && { id, remark };
}

/** What stands between backquotes is typed. */
function coded(text: string) {
  return text.split('`').map((part, i) => (i % 2 === 0 ? part : <code key={i}>{part}</code>));
}
