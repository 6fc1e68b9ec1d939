import { useId, useLayoutEffect, useRef } from 'react'

import { useT } from '../../../web/i18n/use-t.ts'
import { useApp, useSession } from '../../../web/session/session-context.tsx'
import {
  suggestComparisonSettings,
  applySettingChange,
  formatSettingChange,
  type ComparisonSettingChange,
} from '../../../model/recording/setting-change.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { ReleaseSelect } from '../../../web/ui/kit/ReleaseSelect.tsx'
import styles from './Compare.module.css'
import { formatSettingChangeLabel } from './format-setting.ts'
import { compareTexts } from '../i18n/compare-texts.ts'

/** Lets the user pick the one setting or safety rule that differs in the comparison run. */
export function SettingChangePicker({ chosen }: { readonly chosen: ComparisonSettingChange }) {
  const t = useT(compareTexts)
  const recording = useApp(({ run }) => run.recording)
  const session = useSession()
  const list = useRef<HTMLDivElement>(null)
  const key = formatSettingChange(chosen)
  useLayoutEffect(() => scrollToSelected(list.current), [key])
  if (recording === null) return null
  const offered = suggestComparisonSettings(recording.config)
  const known = offered.some((change) => formatSettingChange(change) === key)
  // A release picked from the full list goes last, next to that dropdown.
  const all = known ? offered : chosen.key === 'release' ? [...offered, chosen] : [chosen, ...offered]
  const second = applySettingChange(recording, chosen)
  return (
    <div className={styles.choices} ref={list}>
      {(['setting', 'rule'] as const).map((part) => (
        <fieldset key={part}>
          <legend>{t(part)}</legend>
          {all
            .filter(({ key }) => (key === 'rulesOff') === (part === 'rule'))
            .map((change) => (
              <SettingChangeOption
                key={formatSettingChange(change)}
                recording={recording}
                change={change}
                chosen={chosen}
              />
            ))}
          {part === 'setting' && (
            <label className={styles.release}>
              {t('anyRelease')}
              <ReleaseSelect
                value={second.ok ? second.value.config.release : recording.config.release}
                onChoose={(value) => session.navigate({ page: 'compare', change: { key: 'release', value } })}
              />
            </label>
          )}
        </fieldset>
      ))}
    </div>
  )
}

/** Scrolls the selected option into view without scrolling any ancestor. */
function scrollToSelected(list: HTMLElement | null): void {
  const line = list?.querySelector('input:checked')?.closest('label')?.getBoundingClientRect()
  if (list === null || line === undefined) return
  const { top, bottom } = list.getBoundingClientRect()
  if (line.top < top || line.bottom > bottom) list.scrollTop += line.top - (top + bottom) / 2
}

function SettingChangeOption({
  recording,
  change,
  chosen,
}: {
  readonly recording: Recording
  readonly change: ComparisonSettingChange
  readonly chosen: ComparisonSettingChange
}) {
  const t = useT(compareTexts)
  const page = useT()
  const session = useSession()
  const id = useId()
  const changed = applySettingChange(recording, change)
  if (!changed.ok) return null
  return (
    <label htmlFor={id}>
      <input
        id={id}
        type="radio"
        name="again"
        checked={formatSettingChange(change) === formatSettingChange(chosen)}
        onChange={() => session.navigate({ page: 'compare', change })}
      />
      <span>{formatSettingChangeLabel(recording.config, changed.value.config, change, t, page)}</span>
    </label>
  )
}
