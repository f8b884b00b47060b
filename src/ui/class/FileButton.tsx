/** A button that opens the file picker. */
import type { ReactNode } from 'react';

interface Props {
  readonly accept?: string;
  readonly isMultiple?: boolean;
  readonly onFiles: (files: readonly File[]) => unknown;
  readonly children: ReactNode;
}

export function FileButton({ accept, isMultiple = false, onFiles, children }: Props) {
  return (
    <label className="class-button">
      {children}
      <input
        type="file"
        className="visually-hidden"
        accept={accept}
        multiple={isMultiple}
        onChange={({ target }) => {
          if (target.files?.length) onFiles([...target.files]);
          target.value = '';
        }}
      />
    </label>
  );
}
