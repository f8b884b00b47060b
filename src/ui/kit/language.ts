/** Translation in components. */
import { createElement, Fragment, useSyncExternalStore, type ReactNode } from 'react';
import { language, onLanguageChange, partsOf } from '../../i18n/index.ts';

/** A message that contains elements: rich`Press ${<kbd>Enter</kbd>} to run it.` */
export const rich = (texts: readonly string[], ...values: ReactNode[]): ReactNode =>
  createElement(Fragment, null, ...partsOf(texts, values));

/** The active language. Memoized components and values that hold text must depend on it. */
export const useLanguage = (): string => useSyncExternalStore(onLanguageChange, language, language);
