import type { CSSProperties } from 'react'

import type { StorySlider as Slider } from '../../../story/story.ts'
import type { Command } from '../../session/commands/command.ts'
import { usePendingCommands } from '../../session/session-context.tsx'
import styles from './StorySlider.module.css'

/** The control for a story's `slider` line: its label, above a range input with a notch for each value. */
export function StorySlider({
  slider: { options, index: shownIndex },
  onSlide,
}: {
  readonly slider: Slider
  readonly onSlide: (index: number) => void
}) {
  const index = usePendingCommands((all) => all.flatMap(getSliderIndex).at(-1)) ?? shownIndex
  const { label, value } = options[index] ?? {}
  const last = options.length - 1
  return (
    <label className={styles.slider} data-story-slider="">
      <span className={styles.label}>{label}</span>
      <input
        type="range"
        max={last}
        value={index}
        aria-valuetext={value}
        onChange={({ target }) => onSlide(target.valueAsNumber)}
      />
      <span className={styles.scale} style={{ '--share': index / last } as CSSProperties} aria-hidden>
        {options.map((option, i) => (
          <i key={i} data-value={option.value} data-current={i === index || undefined} />
        ))}
        <b />
      </span>
    </label>
  )
}

/** Returns the option that a command moves the slider to, in a list that is empty for other commands. */
function getSliderIndex(command: Command): readonly number[] {
  if (command.type === 'embed.slide') return [command.index]
  return command.type === 'sendToStory' && command.event.type === 'SLIDE' ? [command.event.index] : []
}
