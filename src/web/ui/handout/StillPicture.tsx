import { useMemo } from 'react'

import { useT } from '../../i18n/use-t.ts'
import type { Still } from '../../../model/protocol/view/guide.ts'
import type { Shown } from '../../../model/protocol/view/signs.ts'
import type { Light } from '../../scene/light.ts'
import { stillScene } from '../../scene/still-scene.ts'
import { Marks } from '../stage/Marks.tsx'
import { sceneTexts } from '../stage/scene-words.ts'

/** Words as large on paper as those beside it: as few of them as in a lecture hall. */
const SIZE = { width: 470, height: 300, hall: true }

/** The cluster at one moment, for paper. */
export function StillPicture({
  still,
  shown,
  light,
  label,
}: {
  readonly still: Still
  readonly shown: Shown
  readonly light: Light | null
  readonly label: string
}) {
  const t = useT()
  const marks = useMemo(
    () => stillScene(still, light, SIZE, sceneTexts(t, [], shown), shown),
    [still, light, shown, t],
  )
  return (
    <svg viewBox={`0 0 ${SIZE.width} ${SIZE.height}`} role="img" aria-label={label}>
      <Marks marks={marks} />
    </svg>
  )
}
