import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Mp4OutputFormat,
  Output,
  Quality,
  WebMOutputFormat,
} from 'mediabunny'

import { defined } from '../../../../base/assert.ts'
import { paintCanvas, type CanvasPalette } from '../../../../web/ui/stage/paint-canvas.ts'
import { FRAME_SIZE, FRAMES_PER_SECOND, type VideoFrame } from './video-frames.ts'

const VIDEO_SIZE = { width: 1920, height: 1080 }
/** Flat drawings need few bits per second. */
const QUALITY = new Quality({ bitrate: 4_000_000 })

export interface EncodedVideo {
  readonly blob: Blob
  /** The file extension, with its dot. */
  readonly extension: string
}

/**
 * Encodes frames with the browser's WebCodecs: as H.264 in MP4 if it can, and otherwise as WebM. Resolves to null if the
 * browser has no encoder. Rejects if `signal` is aborted or encoding fails.
 */
export async function encodeVideo(
  frames: AsyncIterable<VideoFrame>,
  palette: CanvasPalette,
  signal: AbortSignal,
  onProgress: (share: number) => void,
): Promise<EncodedVideo | null> {
  const codec = await getFirstEncodableVideoCodec(['avc', 'vp9', 'vp8'], { ...VIDEO_SIZE, quality: QUALITY })
  if (codec === null) return null
  const format = codec === 'avc' ? new Mp4OutputFormat({ fastStart: 'in-memory' }) : new WebMOutputFormat()
  const output = new Output({ format, target: new BufferTarget() })
  const canvas = Object.assign(document.createElement('canvas'), VIDEO_SIZE)
  const ctx = defined(canvas.getContext('2d', { alpha: false }), 'the page needs a canvas to play at all')
  const source = new CanvasSource(canvas, { codec, quality: QUALITY })
  output.addVideoTrack(source, { frameRate: FRAMES_PER_SECOND })
  try {
    await output.start()
    let count = 0
    for await (const { slide, seconds, progress } of frames) {
      signal.throwIfAborted()
      paintCanvas(ctx, slide.marks, slide.size, VIDEO_SIZE.width / FRAME_SIZE.width, palette)
      // A constant frame rate is the safest for slide software, so a longer frame is repeated.
      for (let left = Math.round(seconds * FRAMES_PER_SECOND); left > 0; left--)
        await source.add(count++ / FRAMES_PER_SECOND, 1 / FRAMES_PER_SECOND)
      onProgress(progress)
    }
    await output.finalize()
  } catch (error) {
    await output.cancel()
    throw error
  }
  signal.throwIfAborted()
  const bytes = defined(output.target.buffer, 'a finalized output has its bytes')
  return { blob: new Blob([bytes], { type: format.mimeType }), extension: format.fileExtension }
}
