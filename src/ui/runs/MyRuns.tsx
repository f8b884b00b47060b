/** The list of runs saved in this browser: open, rename, export, import and delete. */
import { Download, GitBranch, Pencil, Plus, Trash2, Upload } from 'lucide-react';
import { useCallback, useEffect, useRef, useState } from 'react';
import { form, formatNumber, plural, t, translated } from '../../i18n/index.ts';
import { groupBy } from '../../model/index.ts';
import { Dialog } from '../kit/controls/Dialog.tsx';
import { setRuns } from '../state/page-store.ts';
import { formatClock } from '../state/virtual-time.ts';
import { EvictionWarning } from '../kit/EvictionWarning.tsx';
import { currentRun, formatDate, nameOf } from './go-on.ts';
import { groupOf, type KeptRun } from './kept-run.ts';
import {
  askAndDelete,
  explain,
  exportRun,
  importRun,
  labOf,
  listRuns,
  openRun,
  renameRun,
  type AssignmentWith,
} from './my-runs.ts';
import { RunDrawing } from './RunDrawing.tsx';
import './runs.css';
import { openRuns } from '../state/run/open-runs.ts';
import { startNewRun } from '../state/run/tab-run.ts';

export function MyRuns({ assignmentWith }: { readonly assignmentWith: AssignmentWith }) {
  const [runs, setList] = useState<readonly KeptRun[]>();
  const [problem, setProblem] = useState('');
  const perform = useCallback((work?: Promise<string | void>) => {
    Promise.resolve(work)
      .then(async (warning) => {
        setList(await listRuns());
        setProblem(warning ?? '');
      })
      .catch((error: Error) => setProblem(explain(error)));
  }, []);
  useEffect(() => {
    perform();
  }, [perform]);
  const [held, setHeld] = useState<readonly string[]>([]);
  useEffect(() => void (runs && openRuns().then(setHeld)), [runs]);
  const bytes = runs?.reduce((sum, { size }) => sum + size, 0) ?? 0;
  return (
    <Dialog title={t`My runs`} className="bar-panel runs" onClose={() => setRuns(false)}>
      <p>
        {runs === undefined && problem === '' && t`Loading…`}
        {runs?.length === 0 && t`No saved runs yet. Type a command to start one.`}
        {runs !== undefined &&
          runs.length > 0 &&
          t`Your runs are saved automatically in this browser (${formatBytes(bytes)} in total).`}
      </p>
      {bytes > 0 && <EvictionWarning what={t`your runs`} />}
      <div className="runs-actions">
        <button type="button" onClick={startNewRun}>
          <Plus size={14} aria-hidden /> {t`Start a new run`}
        </button>
        <label>
          <Upload size={14} aria-hidden /> {t`Import`}
          <input
            type="file"
            className="visually-hidden"
            accept=".txt,.json,text/plain"
            onChange={(event) => {
              const { files } = event.target;
              if (files?.[0]) perform(importRun(files[0]));
              event.target.value = '';
            }}
          />
        </label>
      </div>
      {problem !== '' && (
        <p key={problem} role="alert" ref={reveal}>
          {translated(problem)}
        </p>
      )}
      <ul>
        {grouped(runs ?? []).map((row) => (
          <Row
            key={row.run.id}
            {...row}
            isOpen={row.run.id === currentRun()}
            isHeld={held.includes(row.run.id)}
            perform={perform}
            remove={() => perform(askAndDelete(row.run, assignmentWith))}
          />
        ))}
      </ul>
    </Dialog>
  );
}

/** A refusal is shown above the list, which may be scrolled far down. */
const reveal = (message: HTMLElement | null) => void message?.scrollIntoView({ block: 'nearest' });

/** Each group is listed at the place of its most recent run, and starts with the run that the others left. */
function grouped(runs: readonly KeptRun[]) {
  return [...groupBy(runs, groupOf).values()].flatMap((group) =>
    group
      .toSorted((a, b) => Number(a.group !== undefined) - Number(b.group !== undefined))
      .map((run, i) => ({ run, isBranch: i > 0 })),
  );
}

interface RowProps {
  readonly run: KeptRun;
  /** It is listed below another branch of the same run. */
  readonly isBranch: boolean;
  readonly isOpen: boolean;
  /** Waits for the work, then shows the new list, and its warning or error. */
  readonly perform: (work: Promise<string | void>) => void;
  /** A tab has it open. */
  readonly isHeld: boolean;
  readonly remove: () => void;
}

function Row({ run, isBranch, isOpen, isHeld, remove, perform }: RowProps) {
  const [isRenaming, setRenaming] = useState(false);
  const name = nameOf(run);
  const done = (work: Promise<void>) => {
    setRenaming(false);
    perform(work);
  };
  return (
    <li aria-current={isOpen} data-branch={isBranch}>
      <RunDrawing picture={run.picture} />
      {isRenaming ? (
        <RenameForm
          name={name}
          cancel={() => setRenaming(false)}
          rename={(text) => done(renameRun(run.id, text))}
        />
      ) : (
        <button
          type="button"
          className="runs-name"
          title={
            isOpen ? t`This run is open` : isHeld ? t`Open a copy of this run` : t`Open this run`
          }
          disabled={isOpen}
          onClick={() => openRun(run)}
        >
          {name}
        </button>
      )}
      <small>
        {isHeld && !isOpen && <b>{t`Already open in another tab`} · </b>}
        {isOpen && <b>{t`Open now`} · </b>}
        {isBranch && (
          <>
            <GitBranch size={12} aria-hidden /> {t`Branch`} ·{' '}
          </>
        )}
        {summaryOf(run)}
      </small>
      <div className="runs-tools">
        <Tool label={t`Rename ${name}`} icon={Pencil} run={() => setRenaming(true)} />
        <Tool label={t`Export ${name}`} icon={Download} run={() => perform(exportRun(run.id))} />
        {!isOpen && !isHeld && <Tool label={t`Delete ${name}`} icon={Trash2} run={remove} />}
      </div>
    </li>
  );
}

interface RenameProps {
  readonly name: string;
  readonly rename: (name: string) => void;
  readonly cancel: () => void;
}

function RenameForm({ name, rename, cancel }: RenameProps) {
  const text = useRef<HTMLInputElement>(null);
  return (
    <form
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        // Cancel the rename, but leave the list open.
        event.stopPropagation();
        cancel();
      }}
      onSubmit={(event) => {
        event.preventDefault();
        rename(text.current?.value ?? '');
      }}
    >
      <input
        ref={text}
        aria-label={t`Name of ${name}`}
        defaultValue={name}
        autoFocus
        maxLength={200}
      />
      <button type="submit">{t`Rename`}</button>
    </form>
  );
}

interface ToolProps {
  readonly label: string;
  readonly icon: typeof Pencil;
  readonly run: () => void;
}

function Tool({ label, icon: Icon, run }: ToolProps) {
  return (
    <button type="button" aria-label={label} title={label} onClick={run}>
      <Icon size={14} aria-hidden />
    </button>
  );
}

function summaryOf(run: KeptRun): string {
  const { touched, head, lines } = run;
  const duration = formatClock(head.until).slice(0, 8);
  const commands = plural(lines, form`${lines} command`, form`${lines} commands`);
  return [labOf(run) ?? [], formatDate(touched), t`${duration} long`, commands].flat().join(' · ');
}

function formatBytes(bytes: number): string {
  if (bytes < 1_000_000) return `${Math.max(1, Math.round(bytes / 1000))} kB`;
  return `${formatNumber(bytes / 1_000_000, 1)} MB`;
}
