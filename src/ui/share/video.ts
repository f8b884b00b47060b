/** Video encoding with the browser's MediaRecorder. */

/** Ordered by how well slide and chat apps support them. */
const KINDS = [
  ['video/mp4;codecs=avc1', 'mp4'],
  ['video/webm;codecs=vp9', 'webm'],
  ['video/webm', 'webm'],
  ['video/mp4', 'mp4'],
] as const;
const WIDTH = 1280;
const BITS_A_SECOND = 4_000_000;
const FRAME_MS = 1000 / 25;

const kind = () =>
  'MediaRecorder' in window
    ? KINDS.find(([type]) => MediaRecorder.isTypeSupported(type))
    : undefined;

export const canRecordVideo = (): boolean => kind() !== undefined;

export interface Video {
  readonly data: Blob;
  readonly extension: string;
}

/** Captures frames as fast as the computer allows, until `action` ends. */
export async function captureFrames(
  camera: () => Promise<HTMLImageElement>,
  action: () => Promise<void>,
): Promise<Video> {
  const [mimeType, extension] = kind()!;
  const first = await camera();
  const canvas = document.createElement('canvas');
  const scale = Math.min(1, WIDTH / first.width);
  // Encoders need even dimensions.
  canvas.width = 2 * Math.round((first.width * scale) / 2);
  canvas.height = 2 * Math.round((first.height * scale) / 2);
  const context = canvas.getContext('2d', { alpha: false })!;
  const draw = (image: HTMLImageElement) =>
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
  draw(first);
  const recorder = new MediaRecorder(canvas.captureStream(), {
    mimeType,
    videoBitsPerSecond: BITS_A_SECOND,
  });
  const pieces: Blob[] = [];
  recorder.ondataavailable = ({ data }) => pieces.push(data);
  const stopped = new Promise((resolve) => (recorder.onstop = resolve));
  recorder.start();
  let isOver = false;
  const takePictures = async () => {
    while (!isOver) {
      const rest = new Promise((resolve) => setTimeout(resolve, FRAME_MS));
      draw(await camera());
      await rest;
    }
  };
  try {
    await Promise.all([takePictures(), action().finally(() => (isOver = true))]);
  } finally {
    recorder.stop();
  }
  await stopped;
  const data = new Blob(pieces, { type: mimeType.split(';')[0]! });
  if (data.size === 0) throw new Error('the browser recorded nothing');
  return { data, extension };
}
