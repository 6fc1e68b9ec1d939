import type { ComponentType } from 'react'

import type { CloseUp } from '../../../../model/frames/storage.ts'
import type { CloseUpControlsProps } from './sliders.ts'
import { RevisionsControls } from './RevisionsControls.tsx'
import { WalControls } from './WalControls.tsx'

const CONTROLS: Readonly<Record<CloseUp, ComponentType<CloseUpControlsProps> | null>> = {
  wal: WalControls,
  revisions: RevisionsControls,
  db: null,
}

/** The handles that lie over a close-up. */
export function CloseUpControls(props: CloseUpControlsProps) {
  const Controls = CONTROLS[props.closeUp.focus]
  return Controls && <Controls {...props} />
}
