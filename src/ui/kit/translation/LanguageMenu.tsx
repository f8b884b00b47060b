/** The language menu, the note that says who translated, and the reason why a language isn't shown. */
import { Languages } from 'lucide-react';
import { useStore } from 'zustand';
import { language, t } from '../../../i18n/index.ts';
import { MenuButton, type MenuItem } from '../controls/Menu.tsx';
import { hasManual } from '../manual/links.ts';
import { ManualLink } from '../manual/ManualLink.tsx';
import { chooseLanguage, dismissTrouble, languageTrouble, offeredLanguages } from './choice.ts';
import { nameOf, translatorNote, troubleText } from './language-words.ts';
import './language.css';

export const languageItems = (): MenuItem[] =>
  offeredLanguages().map((tag) => ({
    label: nameOf(tag),
    lang: tag,
    isChecked: tag === language(),
    startsGroup: tag === 'en',
    run: () => chooseLanguage(tag),
  }));

export function LanguageMenu() {
  return (
    <div className="language">
      <TranslatorNote />
      <MenuButton label={t`Language`} title={t`Language`} items={languageItems}>
        <Languages size={16} aria-hidden />
      </MenuButton>
    </div>
  );
}

export function TranslatorNote() {
  const note = translatorNote();
  if (!note) return null;
  return (
    <small className="language-note">
      {hasManual() ? <ManualLink to="translating">{note}</ManualLink> : note}
    </small>
  );
}

export function LanguageTrouble() {
  const trouble = useStore(languageTrouble);
  if (!trouble) return null;
  const { kind, tag } = trouble;
  return (
    <p className="language-trouble" role="alert">
      {troubleText(trouble)}
      {kind === 'failed' && (
        <button type="button" onClick={() => chooseLanguage(tag)}>{t`Try again`}</button>
      )}
      <button type="button" onClick={dismissTrouble}>{t`Dismiss`}</button>
    </p>
  );
}
