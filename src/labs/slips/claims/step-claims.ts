/**
 * A test of each claim that the guide makes about a step: its troubles, differences and notes.
 * Untranslated: the strings are commands.
 */
import { sumOfCounts } from '../../../api/index.ts';
import type { CommandFacts } from '../../../model/index.ts';
import { objectOf, type LabObject, type ObjectId } from '../../effects/object-id.ts';
import type { Difference, Trouble } from '../../guide/difference.ts';
import type { Note } from '../../guide/note-words.ts';
import type { Consequence } from '../../guide/observation.ts';
import type { Deed, Setting } from '../../guide/words.ts';
import type { LabCommand } from '../../lab/lab.ts';
import { hasFailed, hasWorked, mentions, NO_CLAIM, textOfCommand, wrote } from './witness.ts';
import type { Claim, Claims } from './witness.ts';

/** The object isn't as the step needs it. A command that neither names nor changes it did it no harm. */
export const troubleClaim: Claim<Trouble> = async (trouble, { now, before, commands, latest }) => {
  if (!('aspect' in trouble)) return !(await now.holds(trouble));
  const { id, aspect, lab, holder } = trouble;
  if (holder) return mentions((await now.describe(objectOf(holder))) ?? '', lab);
  const state = await now.stateOf(objectOf(id));
  const isAsNeeded = aspect === 'exists' ? (state !== 'gone') === Boolean(lab) : state === lab;
  if (isAsNeeded) return false;
  const isOneCommand = commands.length === (before.view.commands?.length ?? 0) + 1;
  const isNamed = mentions(textOfCommand(latest), objectOf(id).name.replace(/^:/, ''));
  return !isOneCommand || isNamed || state !== (await before.stateOf(objectOf(id)));
};

type BlamedDeed = Deed & {
  readonly object: LabObject | undefined;
  readonly by: CommandFacts | undefined;
};

/** The blamed command did this, and the object is still in one of the states that it left. */
const left =
  (states: RegExp, did: (by: CommandFacts, object: LabObject) => boolean): Claim<BlamedDeed> =>
  async ({ object, by }, { now }) =>
    !!by && !!object && did(by, object) && states.test(await now.stateOf(object));

/** A command that names objects acts on no others. */
const aimsAt = (by: CommandFacts, { name }: LabObject) =>
  by.docker.some(
    ({ args }) =>
      args.length === 0 || args.some((arg) => arg.includes(name) || /^\w{12}/.test(arg)),
  ) || by.docker.some(({ command }) => /^(stack|compose) /.test(command));

const acted = (action: RegExp) => (by: CommandFacts, object: LabObject) =>
  wrote(by, object.kind, action) && aimsAt(by, object);

const hit = (by: CommandFacts, { name }: LabObject) =>
  by.faults.some(({ nodes, args }) => [...nodes, ...args].includes(name));

const ran =
  (command: string) =>
  (by: CommandFacts, { name }: LabObject) =>
    by.docker.some((call) => call.command === command && call.node === name && call.status === 0);

export const DEED_CLAIMS: Claims<BlamedDeed> = {
  removed: left(/gone/, acted(/remove|prune/)),
  forced: left(
    /gone/,
    (by, object) => acted(/remove/)(by, object) && / -\w*f|--force/.test(textOfCommand(by)),
  ),
  stopped: left(/exited/, acted(/stop|kill/)),
  interrupted: left(
    /exited/,
    (by) => wrote(by, 'container', /kill/) && !/\bkill\b/.test(textOfCommand(by)),
  ),
  paused: left(/paused/, acted(/^pause/)),
  started: left(/running|restarting/, (by) => wrote(by, 'container', /start/)),
  'powered-off': left(/off/, hit),
  'powered-on': left(/on/, hit),
  left: left(/no/, ran('swarm leave')),
  joined: left(/yes|elsewhere/, ran('swarm join')),
  swarm: left(/yes|elsewhere/, ran('swarm init')),
  'new-swarm': left(/elsewhere/, ran('swarm init')),
  'no-traffic': left(/gone/, ({ faults }) => faults.some(({ verb }) => verb === 'traffic')),
  // The trouble that follows the sentence has its own test.
  after: ({ by }) => !!by && (by.isAction || by.docker.length === 0),
};

export const CONSEQUENCE_CLAIMS: Claims<Consequence> = {
  failed: (_, { latest }) => hasFailed(latest) || latest.requests.some((each) => !each.isAnswered),
  succeeded: (_, { latest }) => hasWorked(latest),
  output: async (_, { latest, step, now, asked }) => {
    const claims = step.parts.flatMap((part) => ('question' in part && part.question.expect) || []);
    const results = await Promise.all(claims.map((claim) => now.holds(claim)));
    const verb = latest.docker.at(-1)?.command.split(' ').at(-1) ?? latest.programs[0]?.[0];
    return results.includes(false) && asked.includes(verb ?? '');
  },
  earlier: (_, { commands }) => commands.length > 1,
  requests: ({ count }, { now }) => count > 0 && count <= sumOfCounts(now.view.requests?.failed),
  unmet: async ({ check }, { now }) => !(await now.holds(check)),
};

/** The learner's value was typed or is in the object, and a value that is "left out" isn't in it. */
export const settingClaim: Claim<{ difference: Difference; setting: Setting }> = async (
  { difference: { id, aspect, own: isSet }, setting: { own, lab } },
  { now, commands },
) => {
  // A container that was removed at once has only its command.
  const isPassing = id.startsWith('container||');
  const spec = isPassing ? '' : await now.describe(objectOf(id));
  if (spec === undefined || own === lab) return false;
  // A mount's target is often the working directory's path too.
  if (own === '') return !spec.includes(`${aspect === '--workdir' ? 'Dir": ' : ''}"${lab}"`);
  const known = [spec, ...commands.map(textOfCommand)].join('\n');
  return (
    !isSet || own === 'true' || (own.match(/\w+/g) ?? []).every((word) => known.includes(word))
  );
};

export const goneClaim: Claim<ObjectId> = async (id, { now, before }) =>
  (await now.stateOf(objectOf(id))) === 'gone' && (await before.stateOf(objectOf(id))) !== 'gone';

type HeldNote = Note & { readonly held: LabCommand | undefined };

const wordsOf = (text: string) => text.replace(/\{\w+-token\}|SWMTKN\S+|[\s\\'"]/g, '');

const isHeld = (latest: CommandFacts, held: LabCommand | undefined) =>
  latest.lines.at(-1)?.node === held?.node &&
  wordsOf(textOfCommand(latest)).endsWith(wordsOf(held!.text));

export const NOTE_CLAIMS: Claims<HeldNote> = {
  untried: ({ held }, { latest }) => !(isHeld(latest, held) && hasWorked(latest)),
  unwritten: (_, { step }) => step.parts.some(({ kind }) => kind === 'file'),
  pending: (_, { step, goalsMet }) => goalsMet < step.checks.length,
  unjudged: NO_CLAIM,
  failed: ({ held }, { latest }) => isHeld(latest, held) && hasFailed(latest),
  succeeded: ({ held }, { latest }) => isHeld(latest, held) && latest.status === 0,
};
