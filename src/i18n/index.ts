export { english } from '../lib/base/index.ts';
export { dateLocale, formatList, formatNumber } from './formats.ts';
export { activate, inEnglish, language, localized, onLanguageChange } from './language.ts';
export {
  form,
  inContext,
  partsOf,
  plural,
  t,
  translated,
  translatedClauses,
  translatedSentence,
} from './messages.ts';
export { LANGUAGES, PSEUDO } from './languages.ts';
export { matchLanguage } from './match.ts';
