/** The picture of the page's own app, in which calls move. */
import type { ComponentProps } from 'react';
import { useMoment } from '../marks/moment';
import { Motion } from '../marks/Motion';
import { AppPicture } from './AppPicture';
import type { Layout } from './layout';
import { useAppMap } from './use-app-map';

export function LiveApp(props: Pick<ComponentProps<typeof AppPicture>, 'highlight' | 'isNarrow'>) {
  const map = useAppMap();
  const moment = useMoment(() => true);
  const layer = (layout: Layout) => (
    <Motion facts={map.marks} ways={layout.ways} dead={[]} moment={moment} view={layout} />
  );
  return <AppPicture {...props} map={map} layer={layer} />;
}
