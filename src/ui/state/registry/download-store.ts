/** The number of downloads from GitHub that have finished since the page loaded. */
import { create } from 'zustand';

export const useDownloadCount = create(() => 0);

export const noteDownload = (): void => useDownloadCount.setState((count) => count + 1);
