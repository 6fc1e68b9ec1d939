import { X } from 'lucide-react'
import { useState } from 'react'

import { formatSeconds } from '../../../../base/text.ts'
import type { TimeStretch } from '../../../../model/panels/sequence.ts'
import { isStoryNarrating } from '../../../../web/session/story/story-state.ts'
import { useT, useTexts } from '../../../../web/ui/kit/use-t.ts'
import { useSession } from '../../../../web/session/session-context.tsx'
import controls from '../../../../web/ui/kit/controls.module.css'
import dialogStyles from '../../../../web/ui/shared/Dialog.module.css'
import { Dialog } from '../../../../web/ui/shared/Dialog.tsx'
import styles from './ExportDialog.module.css'
import { ImageExport } from './ImageExport.tsx'
import { suggestStretches } from './stretches.ts'

const ENDS = ['from', 'to'] as const

/** Lets the user choose a stretch of the run, and saves it as an image with its caption. */
export function ExportDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT()
  const texts = useTexts('slideExport')
  const session = useSession()
  const [{ presets, end }] = useState(() => {
    const [state, now] = [session.store.getState(), session.playhead()]
    return { presets: suggestStretches(state, now), end: Math.max(now, state.run.seenTo) }
  })
  const toFields = ({ from, to }: TimeStretch) => ({ from: formatSeconds(from, 3), to: formatSeconds(to, 3) })
  const [fields, setFields] = useState(() => toFields(presets[0] ?? { from: 0, to: end }))
  // The sequence view is a picture of a stretch. Every other view starts with what the user is looking at.
  const [isOnScreen, setOnScreen] = useState(() => {
    const { selection, stage, stretch } = session.store.getState().view
    const isAnnotated = selection !== null || isStoryNarrating(session.story.getSnapshot())
    return presets.length === 0 || stage.kind !== 'sequence' || (stretch === null && isAnnotated)
  })
  const choose = (chosen: typeof fields): void => {
    setFields(chosen)
    setOnScreen(false)
  }
  const stretch = { from: Math.round(Number(fields.from) * 1e6), to: Math.round(Number(fields.to) * 1e6) }
  const isValid =
    stretch.from >= 0 && stretch.from < stretch.to && Number(fields.to) <= Number(formatSeconds(end, 3))
  const isChosen = (times: TimeStretch): boolean =>
    ENDS.every((side) => fields[side] === formatSeconds(times[side], 3))
  return (
    <Dialog label={texts.title} className={styles.dialog} onClose={onClose}>
      <div className={dialogStyles.head}>
        <h2>{texts.title}</h2>
        <button type="button" className={controls.quiet} aria-label={t('stage.close')} onClick={onClose}>
          <X size={18} aria-hidden />
        </button>
      </div>
      <div className={styles.columns}>
        <section>
          <h3>{texts.stretch}</h3>
          <fieldset aria-label={texts.stretch}>
            <div className={styles.buttons}>
              {presets.map(({ preset, ...times }) => (
                <button
                  key={preset}
                  type="button"
                  className={controls.button}
                  aria-pressed={!isOnScreen && isChosen(times)}
                  onClick={() => choose(toFields(times))}
                >
                  {texts.presets[preset]}
                </button>
              ))}
            </div>
            <div className={styles.times}>
              {ENDS.map((side) => (
                <label key={side}>
                  {texts[side]}
                  <input
                    type="number"
                    className={controls.field}
                    min={0}
                    step="any"
                    value={fields[side]}
                    onChange={({ target }) => choose({ ...fields, [side]: target.value })}
                  />
                </label>
              ))}
            </div>
          </fieldset>
          {!isValid && <p role="alert">{texts.badStretch({ end: formatSeconds(end, 3) })}</p>}
        </section>
        <ImageExport
          stretch={isValid ? stretch : null}
          isOnScreen={isOnScreen}
          onOnScreenChange={setOnScreen}
        />
      </div>
    </Dialog>
  )
}
