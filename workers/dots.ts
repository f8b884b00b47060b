/** The worker that animates the Overview's dots, so that they cost the page's thread no frames. */
import { JourneyPainter } from '../src/ui/views/overview/journey-painter';
import type { JourneyNews } from '../src/ui/views/overview/journeys';

const painter = new JourneyPainter();
onmessage = ({ data }: MessageEvent<JourneyNews>) => painter.take(data);
