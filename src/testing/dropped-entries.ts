/** The entries of a browser's drop, for component tests. */
import { folderOfFiles } from '../labs/folders/index.ts';

export function entriesOf(
  files: Readonly<Record<string, BlobPart>>,
  parent = '',
): FileSystemEntry[] {
  const listed = folderOfFiles(Object.keys(files), () => undefined).list(parent);
  return listed.map(({ name, isFolder }) => {
    const path = parent === '' ? name : `${parent}/${name}`;
    const createReader = () => {
      const batches = [entriesOf(files, path)];
      return { readEntries: (done: (batch: unknown) => void) => done(batches.pop() ?? []) };
    };
    const file = (done: (file: File) => void) => done(new File([files[path]!], name));
    return { name, isDirectory: isFolder, isFile: !isFolder, createReader, file } as never;
  });
}
