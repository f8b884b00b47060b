/** The help that each kind of lab allows. Views ask this table, and never look at the kind of lab themselves. */
import { plainImage } from '../../api/index.ts';
import type { CheckResult } from '../../sim/conditions/view.ts';
import {
  isChallenge,
  isIncident,
  isPractice,
  type Lab,
  type LabAct,
  type LabStep,
} from '../lab/lab.ts';
import { VIEW_NAMES } from '../lab/screen-names.ts';

export type Help =
  /** The views, the inspector and the story. Without them, the page shows only Monitoring. */
  | 'views'
  /** Within the views: the timers that say what happens next. */
  | 'timers'
  /** Within the views: why a task is pending, and the error of a task or container. */
  | 'reasons'
  /** Buttons that undo faults which the learner hasn't found, such as Heal all. */
  | 'heal'
  /** Why?, and the diagram of a broken run. Where `diagnosis` is withheld, each counts as a hint. */
  | 'why'
  /** Explanations that nobody asked for, by the adviser and in the editor. */
  | 'diagnosis'
  /** The adviser's tips about typing. */
  | 'tips'
  /** Undo that command. */
  | 'undo'
  /** The report of an unmet goal on what it found, and Break it. */
  | 'observation'
  /** Unmet goals, drawn in the picture. */
  | 'drawnGoals'
  /** The settings inside containers and tasks, such as their variables and limits. */
  | 'settings'
  /** The remark on a build's order of instructions. */
  | 'buildHints'
  /** Offers to improve a Dockerfile. */
  | 'improvements'
  /** The offer of a placeholder for something that Drydock lacks. */
  | 'placeholders'
  /** Let it happen here, for a failed drill. */
  | 'happen'
  /** A puzzle's hints and its debrief. */
  | 'puzzleHelp';

/** Where a learner is in a lab. With only `lab`, the learner has just started it. */
export interface Standing {
  readonly lab: Lab;
  readonly progress?: {
    readonly step: number;
    readonly results: readonly CheckResult[];
    readonly finished: boolean;
    readonly answered?: readonly number[];
    readonly outcomes?: Readonly<Record<number, 'unmet' | 'known' | undefined>>;
    readonly isDifferent?: boolean | undefined;
  };
  readonly isHinted?: boolean;
  readonly isSolved?: boolean;
  /** The assignment has turned Why? off. */
  readonly isWhyOff?: boolean;
  /** The guide shows something other than the lab. */
  readonly isSetAside?: boolean;
  /** The lab's author or grader is looking, who needs no protection from spoilers. */
  readonly isTeacher?: boolean;
}

const hasTask = (step?: LabStep) => step?.parts.some(({ kind }) => kind === 'task') ?? false;

/** Whether the step has an untested prediction, or still asks for a value that the learner is to find out. */
function isAsking({ lab: { steps }, progress }: Standing): boolean {
  const { step = 0, answered = [], outcomes, isDifferent } = progress ?? {};
  return (steps[step]?.parts ?? []).some((part, i) => {
    if (part.kind === 'question')
      return part.question.choices.length === 0 && !answered.includes(i);
    const isTested = outcomes?.[i] === 'known' || isDifferent;
    return part.kind === 'prediction' && !(answered.includes(i) && isTested);
  });
}

const hasOpenPrediction = ({ lab: { steps }, progress }: Standing) =>
  steps[progress?.step ?? 0]?.parts.some(
    ({ kind }, i) => kind === 'prediction' && !progress?.answered?.includes(i),
  );

/** The moments from which withheld help is allowed. */
const MOMENTS = {
  hinted: ({ isHinted, isSolved }) => isHinted || isSolved,
  solved: ({ isSolved }) => isSolved,
  finished: ({ progress }) => progress?.finished,
  // The help may be the answer to this step's task, or to the next one's.
  noTaskNear: ({ lab: { steps }, progress: { step, results } = { step: 0, results: undefined } }) =>
    !hasTask(steps[step + 1]) && (!hasTask(steps[step]) || results?.every(({ done }) => done)),
  nothingAsked: (standing) => !isAsking(standing),
  never: () => false,
} satisfies Record<string, (standing: Standing) => boolean | undefined>;

interface Kind {
  readonly applies: (standing: Standing) => boolean | undefined;
  readonly from: Partial<Record<Help, keyof typeof MOMENTS>>;
}

/** A lab can be of several kinds, such as a challenge in an exam. It then allows what all of them allow. */
const KINDS: Readonly<Record<string, Kind>> = {
  lesson: {
    applies: ({ isSetAside }) => !isSetAside,
    from: { buildHints: 'noTaskNear', improvements: 'finished', settings: 'nothingAsked' },
  },
  predicting: {
    applies: (standing) => !standing.isSetAside && hasOpenPrediction(standing),
    from: { timers: 'never' },
  },
  /** Includes practice tasks and incidents. */
  challenge: {
    applies: ({ lab }) => isChallenge(lab),
    from: {
      reasons: 'solved',
      settings: 'solved',
      heal: 'solved',
      diagnosis: 'solved',
      buildHints: 'solved',
      improvements: 'solved',
      placeholders: 'solved',
      drawnGoals: 'never',
    },
  },
  troubleshooting: {
    applies: ({ lab }) => hasHiddenCause(lab),
    from: { views: 'hinted', timers: 'hinted' },
  },
  incident: {
    applies: ({ lab }) => isIncident(lab),
    from: { views: 'hinted', timers: 'hinted', tips: 'hinted' },
  },
  whyOff: {
    applies: ({ isWhyOff }) => isWhyOff,
    from: { why: 'never', diagnosis: 'never', improvements: 'never' },
  },
  exam: {
    applies: ({ lab }) => lab.isExam,
    from: {
      reasons: 'never',
      settings: 'never',
      heal: 'never',
      why: 'never',
      diagnosis: 'never',
      tips: 'never',
      undo: 'never',
      observation: 'never',
      drawnGoals: 'never',
      buildHints: 'never',
      improvements: 'never',
      placeholders: 'never',
      puzzleHelp: 'never',
      happen: 'never',
    },
  },
};

/** Free play has no `standing`, and allows everything. */
export function allows(help: Help, standing: Standing | undefined): boolean {
  if (!standing || standing.isTeacher) return true;
  // A student can skip to the end of an exam and go back, so nothing there lifts a limit.
  const hasCome = (moment: keyof typeof MOMENTS) =>
    !standing.lab.isExam && MOMENTS[moment](standing);
  return Object.values(KINDS).every(
    ({ applies, from: { [help]: moment } }) => !moment || !applies(standing) || hasCome(moment),
  );
}

const actsOf = (lab: Lab): LabAct[] => [lab, ...lab.steps].flatMap(({ setup }) => setup);

function textOf(act: LabAct): string {
  if (act.kind === 'chaos') return `chaos ${act.line}`;
  return act.kind === 'file' ? act.file.text : act.text;
}

/** Monitoring also reports a node that is off, so the views add nothing to that. */
const DRAWN_FAULT = /\bchaos (?!(crash|stop|start|restart|traffic|add|placeholder|list|mend)\b)\w/;

const namesView = ({ show, parts }: LabStep) =>
  show?.view !== undefined ||
  parts.some(
    (part) =>
      'markdown' in part && VIEW_NAMES.some((name) => part.markdown.includes(`**${name}**`)),
  );

/** Whether the views could show what the setup has broken. An author who names a view vouches that they don't. */
function hasHiddenCause(lab: Lab): boolean {
  if (!lab.isExam && (!isChallenge(lab) || isPractice(lab))) return false;
  // An assignment adds a file to every setup, and a file alone breaks nothing.
  const runsSetup = lab.run !== undefined || actsOf(lab).some(({ kind }) => kind !== 'file');
  const drawsFault = actsOf(lab).some((act) => DRAWN_FAULT.test(textOf(act)));
  // An exam's setup is mostly its starting point, and no hint would bring the views back.
  if (lab.isExam) return drawsFault;
  return drawsFault || (runsSetup && !(lab.view ?? lab.views ?? lab.steps.some(namesView)));
}

/**
 * Whether the lab itself asks for an image or command that Drydock lacks. The failure is then the lab's point,
 * and a placeholder would remove it. Only a built-in lab's own commands are known to work as written.
 */
export function isPlanted(subject: string, lab: Lab, isBuiltIn: boolean): boolean {
  const commands = lab.steps
    .flatMap(({ parts }) => parts)
    .flatMap((part) => (isBuiltIn && part.kind === 'command' ? part.command.text : []));
  return [...actsOf(lab).map(textOf), ...commands].some((text) =>
    text.split(/[\s'"=;,()[\]]+/).some((word) => plainImage(word) === plainImage(subject)),
  );
}
