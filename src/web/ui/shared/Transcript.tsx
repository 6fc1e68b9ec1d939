import { useMemo } from 'react'

import type { Mark } from '../../../renderer/graphics/mark.ts'
import { transcribe } from '../../../renderer/transcript.ts'
import controls from '../kit/controls.module.css'
import { useT } from '../kit/use-t.ts'
import { nameDrawnItem } from './part-names.ts'
import { useReadableValue } from './use-readable-value.ts'

/** Lists a picture's text for screen readers. It is not a live region, because the captions announce the changes. */
export function Transcript({
  marks,
  isPlaying,
}: {
  readonly marks: readonly Mark[]
  readonly isPlaying: boolean
}) {
  const t = useT()
  const read = useReadableValue(marks, isPlaying)
  const lines = useMemo(
    () => transcribe(read, (item) => nameDrawnItem(t, item)).map(({ id, text }) => <li key={id}>{text}</li>),
    [read, t],
  )
  return (
    <ul className={controls.srOnly} aria-label={t('stage.transcript')}>
      {lines}
    </ul>
  )
}
