import type { CloseUpControlsProps } from './controls-props.ts'

export function WalControls(_: CloseUpControlsProps) {
  return null
}
