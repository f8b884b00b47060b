/** Steps of the browser tests of languages. */
import { readFileSync } from 'node:fs';
import { expect, type FrameLocator, type Page } from '@playwright/test';
import { LANGUAGES } from '../../src/i18n/index.ts';
import { ownLabFolder } from '../../src/testing/own-labs.ts';
import { readPo } from '../../src/i18n/po.ts';
import { LANGUAGE_MENU } from './menu.ts';

export type Place = Page | FrameLocator;

export const TRANSLATIONS = /\/lang\.|\.po\b/;

export function say(
  language: string,
  english: string,
  file = `src/i18n/locales/${language}/interface.po`,
): string {
  if (language === 'en') return english;
  const entries = readPo(readFileSync(file, 'utf8'));
  return (
    entries.find(({ source, context }) => source === english && !context)?.translation || english
  );
}

export const button = (place: Place, language: string, english: string) =>
  place.getByRole('button', { name: say(language, english), exact: true });

export async function expectLanguage(place: Place, language: string): Promise<void> {
  await expect(
    button(place, language, 'Language').or(button(place, language, 'Menu')),
  ).toBeVisible();
  await expect(place.locator('html')).toHaveAttribute('lang', language);
  const isByModel = language !== 'en' && !LANGUAGES[language]?.reviewedBy;
  await expect(place.getByText(say(language, 'Translated by a model'))).toBeVisible({
    visible: isByModel,
  });
}

export async function expectFirstStep(page: Page, language: string, lab: string): Promise<void> {
  const folder = ownLabFolder(lab);
  const [, title] = /^## ([^{\n]+)/m.exec(readFileSync(`${folder}/lab.md`, 'utf8'))!;
  await expect(page.locator('.guide h1')).toHaveText(
    say(language, title!.trim(), `${folder}/${language}.po`),
  );
}

export async function choose(place: Place, language: string): Promise<void> {
  await place.locator(LANGUAGE_MENU).click();
  await place.getByRole('menuitemradio', { name: LANGUAGES[language]?.name ?? 'English' }).click();
  await expectLanguage(place, language);
}

export async function saved(page: Page, place: Place, language: string, english: string) {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(place, language, english).click(),
  ]);
  return readFileSync(await download.path());
}
