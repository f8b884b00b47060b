/** Video encoding with WebCodecs. Each frame gets its timestamp from its number, never from the wall clock. */
import { t } from '../../../i18n/index.ts';
import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Mp4OutputFormat,
  Output,
  WebMOutputFormat,
} from 'mediabunny';

/** Ordered by how well slide and chat apps support them. */
const CODECS = ['avc', 'vp9', 'vp8'] as const;
const WIDTH = 1280;
const BITS_A_SECOND = 4_000_000;

export interface Video {
  readonly data: Blob;
  readonly extension: string;
}

/** Encodes one frame per picture. If `pictures` throws, the video is discarded. */
export async function encodeVideo(
  pictures: AsyncIterable<HTMLCanvasElement>,
  shape: { readonly width: number; readonly height: number },
  frameRate: number,
): Promise<Video> {
  const scale = Math.min(1, WIDTH / shape.width);
  // Encoders need even dimensions.
  const even = (length: number) => 2 * Math.round((length * scale) / 2);
  const width = even(shape.width);
  const height = even(shape.height);
  const bitrate = BITS_A_SECOND;
  const codec = await getFirstEncodableVideoCodec([...CODECS], { width, height, bitrate });
  if (!codec) throw new Error(t`this browser can’t encode H.264, VP9 or VP8`);
  const format = codec === 'avc' ? new Mp4OutputFormat() : new WebMOutputFormat();
  const output = new Output({ format, target: new BufferTarget() });
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d', { alpha: false })!;
  context.imageSmoothingQuality = 'high';
  const source = new CanvasSource(canvas, { codec, bitrate });
  output.addVideoTrack(source, { frameRate });
  await output.start();
  try {
    let drawn: HTMLCanvasElement | undefined;
    let frame = 0;
    for await (const picture of pictures) {
      if (picture !== drawn) context.drawImage(picture, 0, 0, width, height);
      drawn = picture;
      await source.add(frame++ / frameRate, 1 / frameRate);
    }
  } catch (error) {
    await output.cancel();
    throw error;
  }
  await output.finalize();
  const data = new Blob([output.target.buffer!], { type: format.mimeType });
  return { data, extension: format.fileExtension.slice(1) };
}
