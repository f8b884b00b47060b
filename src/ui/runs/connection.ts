/**
 * An IndexedDB connection that reopens itself. Browsers close connections at any time: Safari while a tab is
 * in the background, and all of them when a site's data is cleared.
 */
import type { IDBPDatabase } from 'idb';

/** A closed connection, a transaction that the closing aborted, and Safari's lost database server. */
const CONNECTION_ERRORS = new Set(['InvalidStateError', 'AbortError', 'UnknownError']);

const nameOf = (error: unknown): string => (error as Partial<Error> | undefined)?.name ?? '';

export const isQuotaError = (error: unknown): boolean => nameOf(error) === 'QuotaExceededError';

export class Connection<Schema> {
  private readonly open: () => Promise<IDBPDatabase<Schema>>;
  private opening: Promise<IDBPDatabase<Schema>> | undefined;

  constructor(open: () => Promise<IDBPDatabase<Schema>>) {
    this.open = open;
  }

  /** `work` runs a second time if the connection was lost, so it must be idempotent. */
  async use<T>(work: (database: IDBPDatabase<Schema>) => Promise<T>): Promise<T> {
    try {
      return await this.attempt(work);
    } catch (error) {
      if (!CONNECTION_ERRORS.has(nameOf(error))) throw error;
      return this.attempt(work);
    }
  }

  close(): void {
    void this.opening?.then(
      (database) => database.close(),
      () => undefined,
    );
    this.opening = undefined;
  }

  private async attempt<T>(work: (database: IDBPDatabase<Schema>) => Promise<T>): Promise<T> {
    const opening = (this.opening ??= this.open());
    let isOpen = false;
    try {
      const database = await opening;
      isOpen = true;
      return await work(database);
    } catch (error) {
      const isLost = !isOpen || CONNECTION_ERRORS.has(nameOf(error));
      // Another caller may have reopened it already.
      if (isLost && this.opening === opening) this.close();
      throw error;
    }
  }
}
