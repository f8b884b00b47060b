/** Files and folders that are dropped anywhere on the teacher's page. */
import { useEffect } from 'react';
import { gatherFiles } from '../kit/dropped-files.ts';

export interface Drop {
  /** The name of the first file or folder. */
  readonly name: string;
  /** A folder's files are named by their paths. Rejects if a folder is too large. */
  readonly files: Promise<readonly File[]>;
}

async function filesIn(
  entries: readonly FileSystemEntry[],
  isForGrading: boolean,
): Promise<File[]> {
  const { files } = await gatherFiles(entries, isForGrading);
  return files.map(({ path, file }) => new File([file], path));
}

export function useDrops(
  onDrop: ((drop: Drop) => unknown) | undefined,
  { isForGrading = false } = {},
): void {
  useEffect(() => {
    if (!onDrop) return undefined;
    const over = (event: DragEvent) => event.preventDefault();
    const drop = (event: DragEvent) => {
      const { files = [], items = [] } = event.dataTransfer ?? {};
      if (files.length === 0) return;
      event.preventDefault();
      const entries = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
      const hasFolder = entries.some(({ isDirectory }) => isDirectory);
      const { name } = files[0]!;
      onDrop({
        name,
        files: hasFolder ? filesIn(entries, isForGrading) : Promise.resolve([...files]),
      });
    };
    addEventListener('dragover', over);
    addEventListener('drop', drop);
    return () => {
      removeEventListener('dragover', over);
      removeEventListener('drop', drop);
    };
  }, [onDrop, isForGrading]);
}
