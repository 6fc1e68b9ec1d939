import { afterEach, expect, test, vi } from 'vitest'

import { PaintThread, startPaintThread } from './paint-thread.ts'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

test('a paint worker that takes ten minutes to load is still used', async () => {
  const worker = Object.assign(new EventTarget(), { postMessage: vi.fn(), terminate: vi.fn() })
  vi.useFakeTimers()
  vi.stubGlobal('document', { styleSheets: [] })
  vi.stubGlobal('Worker', function () {
    return worker
  })
  const started = startPaintThread({ transferControlToOffscreen: () => ({}) } as HTMLCanvasElement)
  vi.advanceTimersByTime(600_000)
  worker.dispatchEvent(new MessageEvent('message', { data: { kind: 'ready' } }))
  expect(await started).toBeInstanceOf(PaintThread)
  expect(worker.terminate).not.toHaveBeenCalled()
})
