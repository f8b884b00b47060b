/** Steps that open the links and the browser storage of earlier releases. */
import type { Page } from '@playwright/test';
import { readGolden } from '../../src/testing/compatibility/golden.ts';
import { openPage } from './terminal.ts';

interface Database {
  readonly name: string;
  readonly version: number;
  readonly stores: Record<
    string,
    { keyPath: string | null; records: { key: IDBValidKey; value: unknown }[] }
  >;
}

type Stored = { readonly localStorage: Record<string, string> } & (
  | { readonly indexedDB: Database }
  | { readonly databases: readonly Database[] }
);

/** Restores the saved localStorage and IndexedDB contents. Runs in the browser. */
async function restore(json: string): Promise<void> {
  const stored = JSON.parse(json, (_key, value: { $bytes?: string } | null) =>
    value?.$bytes === undefined
      ? value
      : Uint8Array.from(atob(value.$bytes), (c) => c.charCodeAt(0)),
  ) as Stored;
  for (const [key, value] of Object.entries(stored.localStorage)) localStorage.setItem(key, value);
  for (const database of 'databases' in stored ? stored.databases : [stored.indexedDB]) {
    const opening = indexedDB.open(database.name, database.version);
    opening.onupgradeneeded = () => {
      for (const [name, { keyPath, records }] of Object.entries(database.stores)) {
        const store = opening.result.createObjectStore(name, { keyPath });
        for (const { key, value } of records) store.put(value, keyPath === null ? key : undefined);
      }
    };
    await new Promise((resolve, reject) =>
      Object.assign(opening, { onsuccess: resolve, onerror: reject }),
    );
    opening.result.close();
  }
}

export async function openLink(page: Page, release: string, file: string): Promise<void> {
  const { search, hash } = new URL(readGolden(release, file));
  await openPage(page, `/${search}${hash}`);
}

export async function restoreStorage(page: Page, release: string, file = 'storage.json') {
  await page.goto('/notices.txt');
  await page.evaluate(restore, readGolden(release, 'browser', file));
}

export async function openStorage(page: Page, release: string): Promise<void> {
  await restoreStorage(page, release);
  await openPage(page, '/');
}
