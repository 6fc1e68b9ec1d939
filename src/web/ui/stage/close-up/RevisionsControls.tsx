import type { CloseUpControlsProps } from './controls-props.ts'

export function RevisionsControls(_: CloseUpControlsProps) {
  return null
}
