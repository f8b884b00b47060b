/** A lab question. Answers are checked immediately. A prediction is checked only after the command below it has run. */
import { useState, type FormEvent } from 'react';
import {
  areRightChoices,
  isRightAnswer,
  type GivenAnswer,
  type LabCommand,
  type LabQuestion,
} from '../../labs';
import { useCommands } from '../state/command-store';
import { mayRun } from './allowed-scripts';
import { tryScript } from './hidden-shell';
import { answerQuestion, useLab } from './lab-store';
import { Prose } from './Prose';
import './question.css';

interface Props {
  readonly question: LabQuestion;
  /** The index among the step's parts. */
  readonly part: number;
  /** For a prediction: the command that reveals the answer. */
  readonly before?: LabCommand | undefined;
}

type Verdict = 'open' | 'right' | 'wrong' | 'asking' | 'predicted';

export function Question({ question, part, before }: Props) {
  const [tried, setVerdict] = useState<Verdict>('open');
  const given = useLab((s) => s.progress.given?.[part]);
  const verdict = given === undefined ? tried : before ? 'predicted' : 'right';
  const [wasRight, setWasRight] = useState(
    typeof given === 'object' && areRightChoices(question, new Set(given)),
  );
  const typed = useCommands((s) => s.commands.some(({ text }) => text === before?.text));
  const judge = (isRight: boolean, answer: GivenAnswer) => {
    if (before) setWasRight(isRight);
    setVerdict(before ? 'predicted' : isRight ? 'right' : 'wrong');
    if (isRight || before) answerQuestion(part, answer);
  };
  const told = verdict === 'predicted' && typed ? (wasRight ? 'right' : 'wrong') : verdict;
  const isOver = told === 'right' || verdict === 'predicted';
  return (
    <section className="question" data-verdict={told} aria-label="Question">
      <Prose markdown={question.ask} />
      {question.choices.length > 0 ? (
        <Choices question={question} given={given} isOver={isOver} judge={judge} />
      ) : (
        <Answer
          question={question}
          given={given}
          isOver={isOver}
          judge={judge}
          asking={setVerdict}
        />
      )}
      <p role="status">{wordsOf(told, before !== undefined)}</p>
      {(told === 'right' || (isOver && told === 'wrong')) && question.after !== '' && (
        <Prose markdown={question.after} />
      )}
    </section>
  );
}

function wordsOf(verdict: Verdict, isPrediction: boolean): string {
  if (verdict === 'predicted') return 'Now run the command below to find out.';
  if (verdict === 'asking') return 'Checking…';
  if (verdict === 'right') return isPrediction ? 'Your prediction was right.' : 'Correct.';
  if (verdict === 'wrong')
    return isPrediction ? 'Your prediction was wrong.' : 'Not quite. Try again.';
  return '';
}

interface PartProps {
  readonly question: LabQuestion;
  readonly isOver: boolean;
  /** The answer from before a reload. */
  readonly given: GivenAnswer | undefined;
  readonly judge: (isRight: boolean, answer: GivenAnswer) => void;
}

function Choices({ question, given, isOver, judge }: PartProps) {
  const [picked, setPicked] = useState<ReadonlySet<number>>(
    new Set(typeof given === 'object' ? given : []),
  );
  const { choices } = question;
  const isSingle = choices.filter(({ isRight }) => isRight).length === 1;
  const pick = (i: number) => {
    const next = new Set(isSingle ? [] : picked);
    if (!isSingle && picked.has(i)) next.delete(i);
    else next.add(i);
    setPicked(next);
    if (isSingle) judge(areRightChoices(question, next), [...next]);
  };
  return (
    <fieldset disabled={isOver}>
      {choices.map(({ text }, i) => (
        <label key={text}>
          <input
            type={isSingle ? 'radio' : 'checkbox'}
            checked={picked.has(i)}
            onChange={() => pick(i)}
          />
          <Prose markdown={text} />
        </label>
      ))}
      {!isSingle && (
        <button type="button" onClick={() => judge(areRightChoices(question, picked), [...picked])}>
          Check answer
        </button>
      )}
    </fieldset>
  );
}

function Answer({
  question,
  given,
  isOver,
  judge,
  asking,
}: PartProps & { readonly asking: (verdict: Verdict) => void }) {
  const [text, setText] = useState(typeof given === 'string' ? given : '');
  const submit = async (event: FormEvent) => {
    event.preventDefault();
    const { asks } = question;
    if (!asks || !mayRun(asks, useLab.getState().isForeign) || isRightAnswer(question, text))
      return judge(isRightAnswer(question, text), text);
    asking('asking');
    const { stdout } = await tryScript(asks);
    judge(isRightAnswer(question, text, stdout), text);
  };
  return (
    <form onSubmit={(event) => void submit(event)}>
      <input
        aria-label="Your answer"
        value={text}
        disabled={isOver}
        autoComplete="off"
        spellCheck={false}
        onChange={(event) => setText(event.target.value)}
      />
      {!isOver && <button type="submit">Answer</button>}
    </form>
  );
}
