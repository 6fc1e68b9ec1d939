import { useState } from 'react'

import { formatKeyForDisplay } from '../../../../renderer/shared/key-text.ts'
import { keyPanelTexts } from '../../../../i18n/keys-texts.ts'
import { useT } from '../../kit/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import { BackgroundToggle } from '../../kit/BackgroundToggle.tsx'
import { usePanelQuery } from '../use-panel-query.ts'
import { KeyList } from './KeyList.tsx'
import styles from './KeysPanel.module.css'
import { LeaseList } from './LeaseList.tsx'
import { SelectedKeyDetails } from './SelectedKeyDetails.tsx'
import { WatchList } from './WatchList.tsx'
import { useApplicationPicture } from '../../kit/use-application-picture.ts'

interface KeySpaceProps {
  readonly member: string
  readonly prefix: string
  /** The revision to read at, or 0 for the latest. */
  readonly read: number
}

/** A member's keys at a revision, with the selected key's details, the watches and the leases. */
export function KeySpace({ member, prefix, read }: KeySpaceProps) {
  const t = useT(keyPanelTexts)
  const key = useApp(({ view }) => (view.selection?.kind === 'key' ? view.selection.key : null))
  const [showsBackground, setShowsBackground] = useState(false)
  // The request for a raw value ends when another key is selected.
  const [rawKey, setRawKey] = useState<string | null>(null)
  if (rawKey !== null && rawKey !== key) setRawKey(null)
  const isRaw = rawKey !== null && rawKey === key
  const response = usePanelQuery({ about: 'keys', member, prefix, read, key, showsBackground, isRaw })
  const picture = useApplicationPicture(
    typeof response === 'string' ? undefined : response?.view.keys.space?.application,
  )
  if (response === null || typeof response === 'string')
    return <p className={styles.empty}>{response ?? t('loading')}</p>
  const { space } = response.view.keys
  if (space === null) return <p className={styles.empty}>{t('down', { member })}</p>
  const { revision, error } = space.read
  return (
    <>
      {space.background > 0 && picture !== undefined && (
        <BackgroundToggle
          label={picture.labelBackground(space.background, t.lang)}
          isOn={showsBackground}
          onChange={setShowsBackground}
        />
      )}
      {space.keys + space.background === 0 ? (
        <p className={styles.empty}>
          {prefix === '' ? t('empty') : t('noMatch', { prefix: formatKeyForDisplay(prefix) })}
        </p>
      ) : (
        <KeyList space={space} />
      )}
      {space.selected !== null && (
        <SelectedKeyDetails
          member={member}
          row={space.selected}
          isRaw={isRaw}
          onToggleRaw={() => setRawKey(isRaw ? null : key)}
        />
      )}
      <p className={styles.error} role="status">
        {error !== null && `get --rev=${revision} → Error: ${error}`}
      </p>
      <WatchList space={space} />
      <LeaseList space={space} at={response.at.at} />
    </>
  )
}
