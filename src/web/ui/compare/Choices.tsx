import { useId, useLayoutEffect, useRef } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import {
  changesOf,
  recordingWith,
  printChange,
  type SettingChange,
} from '../../../model/recording/setting-change.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { AGAIN } from '../kit/compare-texts.ts'
import { ReleaseSelect } from '../kit/ReleaseSelect.tsx'
import styles from './Compare.module.css'
import { changeWords } from './setting-words.ts'

/** All that can be different in the second run, one thing at a time. */
export function Choices({ chosen }: { readonly chosen: SettingChange }) {
  const t = useT(AGAIN)
  const recording = useApp(({ run }) => run.recording)
  const session = useSession()
  const list = useRef<HTMLDivElement>(null)
  const key = printChange(chosen)
  useLayoutEffect(() => showChosen(list.current), [key])
  if (recording === null) return null
  const offered = changesOf(recording.config)
  const known = offered.some((change) => printChange(change) === key)
  // A release that was picked from all of them stands where it was picked.
  const all = known ? offered : chosen.key === 'release' ? [...offered, chosen] : [chosen, ...offered]
  const second = recordingWith(recording, chosen)
  return (
    <div className={styles.choices} ref={list}>
      {(['setting', 'rule'] as const).map((part) => (
        <fieldset key={part}>
          <legend>{t(part)}</legend>
          {all
            .filter(({ key }) => (key === 'rulesOff') === (part === 'rule'))
            .map((change) => (
              <Choice key={printChange(change)} recording={recording} change={change} chosen={chosen} />
            ))}
          {part === 'setting' && (
            <label className={styles.release}>
              {t('anyRelease')}
              <ReleaseSelect
                value={second.ok ? second.value.config.release : recording.config.release}
                onChoose={(value) => session.compare({ key: 'release', value })}
              />
            </label>
          )}
        </fieldset>
      ))}
    </div>
  )
}

/** Scrolls the list, and nothing around it, until the chosen line is in sight. */
function showChosen(list: HTMLElement | null): void {
  const line = list?.querySelector('input:checked')?.closest('label')?.getBoundingClientRect()
  if (list === null || line === undefined) return
  const { top, bottom } = list.getBoundingClientRect()
  if (line.top < top || line.bottom > bottom) list.scrollTop += line.top - (top + bottom) / 2
}

function Choice({
  recording,
  change,
  chosen,
}: {
  readonly recording: Recording
  readonly change: SettingChange
  readonly chosen: SettingChange
}) {
  const t = useT(AGAIN)
  const page = useT()
  const session = useSession()
  const id = useId()
  const again = recordingWith(recording, change)
  if (!again.ok) return null
  return (
    <label htmlFor={id}>
      <input
        id={id}
        type="radio"
        name="again"
        checked={printChange(change) === printChange(chosen)}
        onChange={() => session.compare(change)}
      />
      <span>{changeWords(recording.config, again.value.config, change, t, page)}</span>
    </label>
  )
}
