/** The picture of the page's own app, in which calls move. */
import type { ComponentProps } from 'react';
import { useMoment } from '../marks/moment.ts';
import { Motion } from '../marks/Motion.tsx';
import { AppPicture } from './AppPicture.tsx';
import type { Layout } from './layout.ts';
import { useAppMap } from './use-app-map.ts';

export function LiveApp(props: Pick<ComponentProps<typeof AppPicture>, 'highlight' | 'isNarrow'>) {
  const map = useAppMap();
  const moment = useMoment(() => true);
  const layer = (layout: Layout) => (
    <Motion facts={map.marks} ways={layout.ways} dead={[]} moment={moment} view={layout} />
  );
  return <AppPicture {...props} map={map} layer={layer} />;
}
