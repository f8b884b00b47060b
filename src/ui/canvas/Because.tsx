/**
 * The sentence under the picture: what the learner did last and all that it has led to. `first` stands there
 * before anything was done.
 */
import { useMemo, type ReactNode } from 'react';
import { effectsOf } from '../state/effects';
import { useCluster } from '../state/cluster-store';
import { lastChange, useCommands, type CommandRecord } from '../state/command-store';
import { select, usePage } from '../state/page-store';
import { useSeek } from '../state/seek';
import { formatAgo } from '../state/virtual-time';
import { shortLine } from '../state/words';

/** Older than this, an action explains nothing on the screen any more. */
const EXPLAIN_US = 120_000_000;

export function Because({ first }: { readonly first: ReactNode }) {
  const last = useCommands((s) => lastChange(s.commands));
  const problem = usePage((s) => s.errorMessage);
  const underway = useSeek((s) => s.underway);
  const now = useCluster((s) => Math.floor(s.clock.now / 100_000) * 100_000);
  if (problem !== '') {
    return (
      <p className="because" role="alert" data-kind="complaint">
        {problem}
      </p>
    );
  }
  // What a run that is being repeated did is not known yet.
  if (!last) return underway ? null : first;
  if (now - last.at > EXPLAIN_US) return null;
  return <Sentence last={last} now={now} />;
}

function Sentence({ last, now }: { readonly last: CommandRecord; readonly now: number }) {
  const effects = useEffects(last);
  return (
    <p className="because">
      {effects === '' ? 'You' : 'Because you'} {VERBS[last.did]}{' '}
      {/* A button would not break into lines with the sentence. */}
      <a
        href="#cause"
        title={`${last.text}: all that it led to`}
        onClick={(event) => {
          event.preventDefault();
          select({ kind: 'cause', id: last.id });
        }}
      >
        <code>{shortLine(last.text)}</code>
      </a>
      <span className="because-when">
        {last.node !== '' && last.did === 'type' && ` on ${last.node}`}{' '}
        {/* No line begins with the unit. */}
        {formatAgo(now - last.at).replace(' ', '\u00a0')} ago
      </span>
      {effects === '' ? '.' : `: ${effects}.`}
    </p>
  );
}

function useEffects(last: CommandRecord): string {
  const screens = useCluster((s) => s.screens);
  const xray = useCluster((s) => s.xray);
  const hops = useCluster((s) => s.hops);
  const story = useCluster((s) => s.story);
  const copyUps = useCluster((s) => s.copyUps);
  const builds = useCluster((s) => s.builds);
  const nodes = useCluster((s) => s.nodes);
  const links = useCluster((s) => s.links);
  return useMemo(
    () => effectsOf({ screens, xray, hops, story, copyUps, builds, nodes, links }, last),
    [screens, xray, hops, story, copyUps, builds, nodes, links, last],
  );
}

const VERBS = { type: 'typed', chaos: 'did', room: 'chose to' } as const;
