/** A lab command with its target node, and buttons to copy or run it. */
import { Check, Copy, CornerDownLeft, Pencil } from 'lucide-react';
import { Fragment, useEffect, useState } from 'react';
import { rich } from '../../kit/language.ts';
import { form, language, plural, t } from '../../../i18n/index.ts';
import type { LabCommand, LabFile } from '../../../labs/index.ts';
import type { Missing } from '../../../labs/verdicts/index.ts';
import { managerNamed } from '../../../model/index.ts';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { copyText } from '../../kit/clipboard.ts';
import { useModel, useCluster } from '../../state/cluster-store.ts';
import { afterFirstPrompt } from '../../state/first-prompt.ts';
import { showError } from '../../state/page-store.ts';
import { fillTokens, lacksToken, leaderName, showTokens } from '../../state/session.ts';
import { nameOf } from '../../state/shells.ts';
import { canContinue, partsOf, unitsOf } from './command-wrap.ts';
import './command.css';
import { currentLab, isBusy, noteStarted, useLab } from '../../lab-state/lab-store.ts';
import { reportNoToken, runLabCommand } from '../../lab-state/run-command.ts';
import { shortPath, unwrittenFiles, writeStepFile } from '../steps/step-files.ts';

const VerdictMark = lazyPart(() =>
  afterFirstPrompt(() => import('../verdicts/VerdictMark.tsx').then((m) => m.VerdictMark)),
);
const MissingStep = lazyPart(() =>
  import('../verdicts/MissingStep.tsx').then((m) => m.MissingStep),
);

/** Longer commands get a row of their own. The threshold is higher when no node name is shown. */
const LONG = 20;
const LONG_ALONE = 27;

interface Props {
  readonly command: LabCommand;
  /** Whether to interrupt the terminal's command, which a fix can't wait for. */
  readonly takesOver?: boolean;
  /** Whether this is the step's next action. */
  readonly isAction?: boolean;
  readonly onRun?: () => void;
}

export function CommandBlock({ command, takesOver = false, isAction, onRun }: Props) {
  // Beginners tend to type the node's name too, so hide it when there is only one node.
  const isOnly = useModel((model) => model.nodes.length === 1) && !command.slot;
  const isWaiting = useLab(isBusy);
  const [offer, setOffer] = useState<{ command: LabCommand; files: readonly LabFile[] }>();
  const [lack, setLack] = useState<{ command: LabCommand; placed: LabCommand; missing: Missing }>();
  const [isPending, setPending] = useState(false);
  const text = useTokens(command);
  const where = <span translate="no">{nameOf(command)}</span>;
  // The shell can edit only one line.
  const canType = !command.isTemplate || !/(?<!\\|\||&&)\n/.test(text);
  const run = async (placed = command) => {
    noteStarted();
    const place = command.source && (await import('../verdicts/terminal-place.ts'));
    const missing = await place
      ?.missingFor(placed, () => setPending(true))
      .finally(() => setPending(false));
    setLack(missing ? { command, placed, missing } : undefined);
    if (missing) return;
    onRun?.();
    const files = await unwrittenFiles(currentLab(), command);
    setOffer(files.length > 0 ? { command, files } : undefined);
    if (files.length === 0) await runLabCommand(command, takesOver);
  };
  return (
    <div
      className="command"
      data-action={isAction}
      data-long={command.source !== undefined || text.length > (isOnly ? LONG_ALONE : LONG)}
    >
      <Place command={command} />
      <code>
        <Lines text={text} />
      </code>
      {command.source && <VerdictMark command={command} />}
      <span className="command-where" data-only={isOnly}>
        {rich`on ${where}`}
      </span>
      {!command.byHand && (
        <>
          <CopyButton command={command} />
          {canType && <RunButton command={command} isPending={isPending} run={run} />}
        </>
      )}
      {lack?.command === command && (
        <MissingStep {...lack} Block={CommandBlock} close={() => setLack(undefined)} run={run} />
      )}
      {offer?.command === command && !isWaiting && (
        <WriteFirst {...offer} close={() => setOffer(undefined)} />
      )}
    </div>
  );
}

interface RunButtonProps {
  readonly command: LabCommand;
  /** Whether a click is waiting for a busy terminal. The button keeps the focus meanwhile. */
  readonly isPending: boolean;
  readonly run: () => Promise<void>;
}

function RunButton({ command, isPending, run }: RunButtonProps) {
  const isWaiting = useLab(isBusy);
  const node = nameOf(command);
  const label = command.isTemplate ? t`Insert` : t`Run`;
  const Icon = command.isTemplate ? Pencil : CornerDownLeft;
  return (
    <button
      type="button"
      className="command-run"
      disabled={isWaiting}
      title={
        command.isTemplate
          ? t`Insert this command in the terminal, then fill in your values`
          : undefined
      }
      aria-disabled={isPending || undefined}
      onClick={isPending ? undefined : () => void run()}
    >
      {isPending ? t`Waiting…` : label} <Icon size={13} aria-hidden />
      <span className="visually-hidden"> {t`on ${node}`}</span>
    </button>
  );
}

function Place({ command: { place } }: Pick<Props, 'command'>) {
  if (place !== 'inside' && place !== 'prompt') return null;
  const text = place === 'inside' ? t`Inside the container` : t`At the program’s prompt`;
  return <span className="command-place">{text}</span>;
}

interface WriteFirstProps {
  readonly command: LabCommand;
  readonly files: readonly LabFile[];
  readonly close: () => void;
}

/** The offer to write the step's files before running a command that is below them. */
function WriteFirst({ command, files, close }: WriteFirstProps) {
  const run = async (first: readonly LabFile[]) => {
    close();
    try {
      for (const file of first) await writeStepFile(file);
      await runLabCommand(command);
    } catch (error) {
      showError((error as Error).message);
    }
  };
  const names = new Intl.ListFormat(language()).format(files.map(shortPath));
  return (
    <div className="command-offer" role="alert" ref={reveal}>
      <p>{t`You haven’t written ${names} yet.`}</p>
      <button type="button" className="file-write" onClick={() => void run(files)}>
        {plural(files.length, form`Write it and run`, form`Write them and run`)}
      </button>
      <button type="button" onClick={() => void run([])}>{t`Run anyway`}</button>
    </div>
  );
}

const reveal = (element: HTMLElement | null) => element?.scrollIntoView({ block: 'nearest' });

/** The command with the swarm's current join tokens filled in. */
function useTokens({ text, of }: LabCommand): string {
  const [filled, setFilled] = useState(text);
  const leader = useCluster(() => (lacksToken(text) ? (of ?? leaderName()) : undefined));
  // Rotating a token commits a Raft entry, so reload the tokens on every commit.
  const commit = useModel((model) => managerNamed(model, leader)?.raft.commit ?? 0);
  useEffect(() => {
    let isOver = false;
    const show = leader === undefined ? Promise.resolve(text) : showTokens(text, leader);
    void show.then((shown) => isOver || setFilled(shown));
    return () => void (isOver = true);
  }, [text, leader, commit]);
  return filled;
}

const COPIED_MS = 1500;

function CopyButton({ command }: { readonly command: LabCommand }) {
  const [isCopied, setCopied] = useState(false);
  useEffect(() => {
    if (!isCopied) return;
    const timer = setTimeout(() => setCopied(false), COPIED_MS);
    return () => clearTimeout(timer);
  }, [isCopied]);
  const copy = async () => {
    const text = await fillTokens(command.text, command.of);
    if (lacksToken(text)) reportNoToken();
    else setCopied(await copyText(text));
  };
  const label = isCopied ? t`Copied` : t`Copy`;
  return (
    <button
      type="button"
      className="command-copy"
      aria-label={label}
      title={label}
      onClick={() => void copy()}
    >
      {isCopied ? <Check size={13} aria-hidden /> : <Copy size={13} aria-hidden />}
    </button>
  );
}

const PLACE = /\{(worker|manager)-token\}/;

/** Each line is a block, so that the text that wraps is indented below it. */
function Lines({ text }: { readonly text: string }) {
  return text.split(/(?<=\n)/).map((line, i) => (
    <span key={i} className="command-line" data-continues={canContinue(line)}>
      {unitsOf(line.trimEnd()).map(({ gap, pieces }, j) => (
        <Fragment key={j}>
          {gap}
          <span className="command-unit">
            {pieces.map((piece, k) => (
              <span key={k} className="command-unit">
                <Piece text={piece} />
              </span>
            ))}
          </span>
        </Fragment>
      ))}
      {line.slice(line.trimEnd().length)}
    </span>
  ));
}

function Piece({ text }: { readonly text: string }) {
  const [, token, rest] = /^(SWMTKN-\S+)(.*)$/.exec(text) ?? [];
  if (token)
    return (
      <>
        <Token text={token} />
        {rest}
      </>
    );
  if (PLACE.test(text))
    return (
      <>
        <NodeLabel />
        {text.replace(/^\S+/, '')}
      </>
    );
  return partsOf(text).map((part, i) => (
    <span key={i} className="command-unit">
      {part}
    </span>
  ));
}

const HEAD = 15;
const TAIL = 5;

/** A join token. Its middle is hidden, but can still be selected and copied. */
function Token({ text }: { readonly text: string }) {
  return (
    <span className="token">
      {text.slice(0, HEAD)}
      <i>{text.slice(HEAD, -TAIL)}</i>
      {text.slice(-TAIL)}
    </span>
  );
}

function NodeLabel() {
  return <em className="token-place" title={t`Filled in once a swarm exists`}>{t`join token`}</em>;
}
