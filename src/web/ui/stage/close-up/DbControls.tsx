import type { CloseUpControlsProps } from './controls-props.ts'

export function DbControls(_: CloseUpControlsProps) {
  return null
}
