/** The options for a dropped folder's store, which are those of `drydock break`. */
import { useState, type FormEvent } from 'react';
import { DEFAULT_STORE_API, TRIAL_LIMITS } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import {
  BadSetting,
  PROMISE_NAMES,
  readSettings,
  SETTING_NAMES,
} from '../../../labs/break/index.ts';
import { templateText, type TypedSettings } from '../../../labs/break/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { Dialog } from '../../kit/controls/Dialog.tsx';
import { ManualLink } from '../../kit/manual/ManualLink.tsx';
import type { StoreFolder } from './folder-search.ts';
import { startFolderSearch } from './search-store.ts';
import './folder-options.css';

type Field = readonly [name: keyof TypedSettings, label: string, placeholder: string];

/** An empty field has its default. */
const fields = (): Field[] => [
  ['within', t`Seconds to agree`, String(TRIAL_LIMITS.settleUs / SECOND_US)],
  ['replicas', t`Replicas`, String(TRIAL_LIMITS.minReplicas)],
  ['port', t`Port`, t`From EXPOSE, or 8000`],
  ['env', t`Variables, one per line`, 'PEERS={peers:http://{node}:{port}}'],
  ['args', t`Arguments, one per line`, '--id={node}'],
  ['write', t`Write request`, templateText(DEFAULT_STORE_API.write)],
  ['read', t`Read request`, templateText(DEFAULT_STORE_API.read)],
  ['field', t`JSON field with the value`, t`The whole body`],
  ['absent', t`Answer for an absent key`, DEFAULT_STORE_API.absent],
  ['content-type', t`Content type`, t`JSON, a form or plain text`],
  ['not-leader', t`A follower’s refusal`, t`421, or an error about a leader`],
];

function typedIn(form: HTMLFormElement): TypedSettings {
  const data = new FormData(form);
  const textOf = (name: string) => ((data.get(name) as string | null) ?? '').trim();
  const linesOf = (name: string) =>
    textOf(name)
      .split(/\s*\n\s*/)
      .filter(Boolean);
  const texts = SETTING_NAMES.map((name) => [name, textOf(name) || undefined] as const);
  return { ...Object.fromEntries(texts), env: linesOf('env'), args: linesOf('args') };
}

export function FolderOptions({ folder }: { readonly folder: StoreFolder }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="folder-options-button" onClick={() => setOpen(true)}>
        {t`Options`}
      </button>
      {isOpen && <OptionsDialog folder={folder} onClose={() => setOpen(false)} />}
    </>
  );
}

function OptionsDialog(props: { readonly folder: StoreFolder; readonly onClose: () => void }) {
  const { folder, onClose } = props;
  const [promise, setPromise] = useState(folder.typed.promise ?? PROMISE_NAMES.durable);
  const [error, setError] = useState<BadSetting>();
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const typed = typedIn(event.currentTarget);
    try {
      readSettings(typed);
    } catch (thrown) {
      if (!(thrown instanceof BadSetting)) throw thrown;
      (event.currentTarget.elements.namedItem(thrown.setting) as HTMLElement).focus();
      return setError(thrown);
    }
    onClose();
    void startFolderSearch({ ...folder, typed });
  };
  const shown = fields().filter(
    ([name]) => name !== 'within' || promise === PROMISE_NAMES.convergent,
  );
  return (
    <Dialog
      title={t`Options for ${folder.name}`}
      className="folder-options"
      isModal
      onClose={onClose}
    >
      <form onSubmit={submit}>
        <label>
          {t`Promise`}
          <select
            name="promise"
            value={promise}
            onChange={({ target }) => setPromise(target.value)}
          >
            <option value={PROMISE_NAMES.durable}>{t`No lost write`}</option>
            <option value={PROMISE_NAMES.convergent}>{t`Agreement after healing`}</option>
            <option value={PROMISE_NAMES.fresh}>{t`No outdated value`}</option>
          </select>
        </label>
        {shown.map(([name, label, placeholder]) => {
          const Input = name === 'env' || name === 'args' ? 'textarea' : 'input';
          return (
            <label key={name} data-name={name}>
              {label}
              <Input
                name={name}
                defaultValue={[folder.typed[name] ?? []].flat().join('\n')}
                placeholder={placeholder}
                aria-invalid={error?.setting === name}
                onInput={() => error?.setting === name && setError(undefined)}
                autoCapitalize="off"
                spellCheck={false}
                dir="ltr"
              />
              {error?.setting === name && <span role="alert">{error.message}</span>}
            </label>
          );
        })}
        <footer>
          <ManualLink to="breakFolder">{t`Placeholders and examples`}</ManualLink>
          <button type="submit">{t`Break it`}</button>
        </footer>
      </form>
    </Dialog>
  );
}
