/** The what-if dialog: its choices, its text, or the comparison that the text describes. */
import { labText } from '../../../labs/index.ts';
import { Link, Pencil, X } from 'lucide-react';
import { useMemo, useState } from 'react';
import { english, t } from '../../../i18n/index.ts';
import { choicesFor, Problems, readWhatIf, withoutWords, withValue } from '../../../labs/texts.ts';
import { Dialog } from '../../kit/controls/Dialog.tsx';
import { copyText } from '../../kit/clipboard.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { faultLabel, whatIfText } from './choice-words.ts';
import { Chooser, type Picked } from './Chooser.tsx';
import { Comparison } from './Comparison.tsx';
import { Editor } from './Editor.tsx';
import type { Source } from './sources.ts';
import { shownText } from './words.ts';
import './what-if.css';

/** For a cluster that runs nothing yet. */
// untranslated: a script
const EXAMPLE = `${english`No restart policy`} | ${english`Always restart`}
node1$ docker run -d --name web nginx
wait container web is running on node1
change node1$ docker update --restart always web
watch
wait 3s
chaos restart node1
wait 20s`;

interface Props {
  readonly source: Source;
  readonly firstText: string;
  readonly close: () => void;
}

export function WhatIfDialog({ source, firstText, close }: Props) {
  const [choices] = useState(() => choicesFor(currentModel()));
  const [picked, setPicked] = useState<Picked>({ change: 0, fault: 0 });
  /** Once there is a script, it takes the place of the choices. */
  const [script, setScript] = useState(firstText || undefined);
  const [screen, setScreen] = useState<'choices' | 'script' | 'result'>(
    firstText ? 'result' : 'choices',
  );
  const [dragged, setDragged] = useState<number>();
  const fault = choices.faults[picked.fault];
  const text =
    script ?? (fault ? whatIfText(choices, choices.changes[picked.change]!, fault) : EXAMPLE);
  const { whatIf, problem } = useMemo(() => {
    const problems = new Problems('');
    const read = readWhatIf(text.split(/\r?\n/), 1, problems);
    return { whatIf: read && { ...read, view: source.experiment?.view }, problem: problems.all[0] };
  }, [text, source]);
  const value = dragged ?? whatIf?.parameter?.value ?? 0;
  const ask = whatIf?.words.ask && shownText(whatIf, whatIf.words.ask, value);
  const edit = () => setScreen(script === undefined && screen !== 'choices' ? 'choices' : 'script');
  const compare = () => {
    setDragged(undefined);
    setScreen('result');
  };
  return (
    <Dialog title={t`What if`} className="what-if" isModal isBare onClose={close}>
      <Header
        source={source}
        text={screen === 'result' ? withValue(text, value) : text}
        ask={ask}
        onEdit={edit}
        close={close}
      />
      {screen === 'choices' ? (
        <Chooser
          choices={choices}
          picked={picked}
          onPick={setPicked}
          onCompare={compare}
          onEdit={() => setScreen('script')}
        />
      ) : whatIf && screen === 'result' ? (
        <Comparison
          source={source}
          whatIf={whatIf}
          fault={script === undefined && fault ? faultLabel(fault) : undefined}
          value={value}
          setValue={setDragged}
        />
      ) : (
        <Editor
          text={script === firstText ? withoutWords(text) : text}
          problem={problem}
          onChange={(edited) => {
            setScript(edited);
            setScreen('script');
          }}
          onCompare={compare}
        />
      )}
    </Dialog>
  );
}

interface HeaderProps extends Omit<Props, 'firstText'> {
  /** The script to link to. */
  readonly text: string;
  readonly ask: string | undefined;
  readonly onEdit: () => void;
}

function Header({ source, text, ask, onEdit, close }: HeaderProps) {
  const [link, setLink] = useState('');
  const [warning, setWarning] = useState('');
  const share = async () => {
    const address = await source.link!(text).catch((error: Error) => error.message);
    setLink(address);
    if (!address.startsWith('http')) return;
    await copyText(address);
    setWarning((await source.linkWarning?.()) ?? '');
  };
  return (
    <header>
      <h1>{source.experiment ? labText(source.experiment.ask) : (ask ?? t`What if`)}</h1>{' '}
      {link !== '' && <input readOnly aria-label={t`Link to this what-if`} value={link} />}
      {warning !== '' && <p role="alert">{warning}</p>}
      <button
        type="button"
        disabled={!source.link}
        aria-label={t`Copy a link`}
        title={t`Copy a link`}
        onClick={() => void share()}
      >
        <Link aria-hidden />
      </button>
      <button type="button" aria-label={t`Edit`} title={t`Edit`} onClick={onEdit}>
        <Pencil aria-hidden />
      </button>
      <button type="button" aria-label={t`Close`} title={t`Close`} onClick={close}>
        <X aria-hidden />
      </button>
    </header>
  );
}
