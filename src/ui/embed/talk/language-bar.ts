/** The language menu of a talk, whose page has no React. */
import { language, onLanguageChange, t } from '../../../i18n/index.ts';
import { chooseLanguage, languageTrouble, offeredLanguages } from '../../kit/translation/choice.ts';
import { nameOf, translatorNote, troubleText } from '../../kit/translation/language-words.ts';

export function languageBar(): HTMLElement {
  const place = document.createElement('aside');
  const alert = document.createElement('span');
  const note = document.createElement('span');
  const menu = document.createElement('select');
  place.className = 'talk-language';
  alert.setAttribute('role', 'alert');
  for (const lang of offeredLanguages())
    menu.append(Object.assign(new Option(nameOf(lang), lang), { lang }));
  menu.onchange = () => chooseLanguage(menu.value);
  const draw = () => {
    const trouble = languageTrouble.getState();
    alert.textContent = trouble ? troubleText(trouble) : '';
    note.textContent = translatorNote() ?? '';
    menu.ariaLabel = t`Language`;
    menu.value = language();
  };
  draw();
  onLanguageChange(draw);
  languageTrouble.subscribe(draw);
  place.append(alert, note, menu);
  return place;
}
