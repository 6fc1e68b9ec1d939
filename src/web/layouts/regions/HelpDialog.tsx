import { X } from 'lucide-react'
import { useState, type MouseEvent } from 'react'

import { useT } from '../../ui/kit/use-t.ts'
import { useApp, useWorldWithoutTimers } from '../../session/session-context.tsx'
import { resolveRelease } from '../../../model/releases/releases.ts'
import type { ThemeSetting } from '../../session/store/app-state.ts'
import kit from '../../ui/kit/controls.module.css'
import { Dialog } from '../../ui/shared/Dialog.tsx'
import { TOUCH_MEDIA_QUERY } from '../../ui/kit/breakpoints.ts'
import { useMediaQuery } from '../../ui/kit/use-media.ts'
import styles from './HelpDialog.module.css'
import { useSetPreference } from './use-set-preference.ts'
import { HELP_SECTIONS, KEYMAP, type KeyBinding } from '../../session/keymap.ts'
import { letterShortcutsSetting } from '../../ui/shared/use-shortcuts.ts'
import { listFeatures } from '../../session/pages/features.ts'
import { buildLegendMember, LEGEND_SIZE } from '../../../renderer/legend.ts'
import { SvgMarks } from '../../ui/shared/SvgMarks.tsx'

/** Dialog with the keyboard shortcuts (except on touch devices), the legend and the settings. Opened with `?`. */
export function HelpDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT()
  const tHelp = useT('help')
  const hasKeys = !useMediaQuery(TOUCH_MEDIA_QUERY)
  const title = hasKeys ? t('shell.help') : tHelp('titleTouch')
  return (
    <Dialog label={title} className={styles.dialog} onClose={onClose} onClick={closeOnBackdropClick}>
      <div className={styles.page}>
        <header className={styles.head}>
          <h2>{title}</h2>
          <button className={kit.quiet} type="button" aria-label={t('shell.closeHelp')} onClick={onClose}>
            <X size={18} aria-hidden />
          </button>
        </header>
        {hasKeys && (
          <div className={styles.columns}>
            {Object.entries(HELP_SECTIONS).map(([section, heading]) => (
              <ShortcutList key={section} section={section} title={tHelp(heading)} />
            ))}
          </div>
        )}
        <StageLegend />
        <Settings hasKeys={hasKeys} />
        <SimulationNote />
      </div>
    </Dialog>
  )
}

/** Note on which parts follow the selected etcd release and which are simulated. */
function SimulationNote() {
  const tHelp = useT('help')
  const release = useApp(({ run }) => run.recording?.config.release ?? null)
  return release === null ? null : (
    <p className={styles.models}>{tHelp('models', { version: resolveRelease(release) })}</p>
  )
}

/** Lists the shortcuts that the keymaps of the core and the features put in one section. */
function ShortcutList({ section, title }: { readonly section: string; readonly title: string }) {
  const tHelp = useT('help')
  const rows = [KEYMAP, ...listFeatures().map(({ keymap }) => keymap ?? {})]
    .flatMap((keymap) => Object.values<KeyBinding>(keymap))
    .flatMap(({ keys, help }) => (help?.[0] === section ? [{ keys, label: help[1] }] : []))
  return (
    <section>
      <h3>{title}</h3>
      <dl className={styles.keys}>
        {rows.map(({ keys, label }, i) => (
          <div key={i}>
            <dt>
              {formatKeys(keys).map((key) => (
                <kbd translate="no" key={key}>
                  {key === 'Space' ? tHelp('keySpace') : key}
                </kbd>
              ))}
            </dt>
            <dd>{typeof label === 'string' ? tHelp(label) : label(tHelp.lang)}</dd>
          </div>
        ))}
      </dl>
    </section>
  )
}

const KEY_CAPS: Readonly<Record<string, string>> = {
  ArrowLeft: '←',
  ArrowRight: '→',
  PageUp: 'PgUp',
  PageDown: 'PgDn',
  Escape: 'Esc',
  Mod: 'Ctrl',
}

/** Formats keys as a keyboard labels them, such as `Ctrl Z` for `Mod+z`. Abridges a long list to its first and last key. */
function formatKeys(keys: readonly string[]): readonly string[] {
  const formatted = keys.map((key) =>
    key
      .split('+')
      .map((part, i) => KEY_CAPS[part] ?? (i > 0 && part.length === 1 ? part.toUpperCase() : part))
      .join(' '),
  )
  return formatted.length > 3 ? formatted.toSpliced(1, formatted.length - 2, '…') : formatted
}

const THEMES: readonly ThemeSetting[] = ['auto', 'light', 'dark']

function Settings({ hasKeys }: { readonly hasKeys: boolean }) {
  const t = useT()
  const tHelp = useT('help')
  const choose = useSetPreference()
  const [theme, reduced] = useApp((state) => [state.view.theme, state.view.motion === 'reduced'])
  const [letters, setLetters] = useState(letterShortcutsSetting.on)
  const name = { auto: t('shell.themeAuto'), light: t('shell.themeLight'), dark: t('shell.themeDark') }
  return (
    <section className={styles.settings}>
      <h3>{tHelp('settingsTitle')}</h3>
      <div className={styles.choices}>
        <span className={kit.segments} role="group" aria-label={tHelp('themeLabel')}>
          {THEMES.map((choice) => (
            <button
              key={choice}
              className={kit.segment}
              type="button"
              aria-pressed={choice === theme}
              onClick={() => choose({ theme: choice })}
            >
              {name[choice]}
            </button>
          ))}
        </span>
        <label>
          <input
            type="checkbox"
            checked={reduced}
            onChange={(event) => choose({ motion: event.target.checked ? 'reduced' : 'full' })}
          />
          {t('shell.motion')}
        </label>
        {hasKeys && (
          <label>
            <input
              type="checkbox"
              checked={letters}
              onChange={(event) => {
                letterShortcutsSetting.set(event.target.checked)
                setLetters(event.target.checked)
              }}
            />
            {tHelp('letterKeys')}
          </label>
        )}
      </div>
    </section>
  )
}

/** Closes the dialog on a backdrop click, whose target is the dialog element itself. */
function closeOnBackdropClick(event: MouseEvent): void {
  if (event.target instanceof HTMLDialogElement) event.target.close()
}

/** Explains the stage, beside a member that is drawn by the same code. */
function StageLegend() {
  const t = useT('legend')
  const world = useWorldWithoutTimers()
  return (
    <section className={styles.legend}>
      <h3>{t('title')}</h3>
      {world !== null && (
        <svg {...LEGEND_SIZE} aria-hidden="true">
          <SvgMarks marks={buildLegendMember(world, t.lang)} />
        </svg>
      )}
      {(['rows', 'ring', 'failure', 'quorum', 'messages'] as const).map((key) => (
        <p key={key}>{t(key)}</p>
      ))}
    </section>
  )
}
