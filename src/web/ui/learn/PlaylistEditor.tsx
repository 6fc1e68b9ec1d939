import { ArrowUp, X } from 'lucide-react'
import { useState } from 'react'
import { create } from 'zustand'

import { formatHashParams } from '../../../base/hash-params.ts'
import { migratePageName } from '../../../migrations/page-names.ts'
import { readBrowserStorage, writeBrowserStorage } from '../../session/store/browser-storage.ts'
import { useT } from '../kit/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import {
  findPlaylistStory,
  getPlaylistLinks,
  listStorySections,
  type Guide,
} from '../../../story/guide/guide.ts'
import { fitsPlaylistLimits, LECTURE_PAGE, PLAYLIST_LIMITS } from '../../../story/story-ref.ts'
import controls from '../kit/controls.module.css'
import { copyText } from '../shared/links.ts'
import { Dialog } from '../shared/Dialog.tsx'
import { setPresentationMode } from '../shared/session-actions.ts'
import { OwnStoryField } from './OwnStoryField.tsx'
import styles from './PlaylistEditor.module.css'
import { CommandButtons } from '../shared/commands.tsx'

/** The playlist outlives the dialog and a reload, so that it is still there after a rehearsal. */
const useDraft = create<{ readonly names: readonly string[] }>(() => ({
  names: [...new Set(readBrowserStorage('playlist')?.split(',').map(migratePageName))],
}))

function setNames(names: readonly string[]): void {
  useDraft.setState({ names })
  writeBrowserStorage('playlist', names.join() || null)
}

/**
 * A dialog in which a teacher picks and orders stories for a custom playlist. The playlist is stored entirely in its
 * link.
 */
export function PlaylistEditor({ guide, onClose }: { readonly guide: Guide; readonly onClose: () => void }) {
  const t = useT('guide')
  const session = useSession()
  const { names } = useDraft()
  const [isFull, setFull] = useState(false)
  const [copy, setCopy] = useState({ link: '', isDone: false })
  const list = names.join()
  const link = `${location.href.split('#', 1)[0] ?? ''}#${formatHashParams({ playlist: list })}`
  const titleOf = (name: string): string => findPlaylistStory(guide, name)?.title ?? name
  const isOffered = (name: string): boolean => !names.includes(name) && guide.cards.get(name)?.links === null
  const add = (added: readonly string[]): boolean => {
    const all = [...new Set([...useDraft.getState().names, ...added])]
    const fits = fitsPlaylistLimits(all.join())
    setFull(!fits)
    if (fits) setNames(all)
    return fits
  }
  const play = (): void => {
    onClose()
    session.openStory({ kind: 'scene', id: '', list })
    setPresentationMode(session, true)
  }
  return (
    <Dialog label={t('customPlaylist')} className={styles.editor} onClose={onClose}>
      <h2>{t('customPlaylist')}</h2>
      {names.length === 0 && <p>{t('playlistEmpty')}</p>}
      <ol>
        {names.map((name, i) => (
          <li key={name}>
            <span>{titleOf(name)}</span>
            <button
              type="button"
              aria-label={t('earlier', { title: titleOf(name) })}
              disabled={i === 0}
              onClick={() => setNames(names.toSpliced(i, 1).toSpliced(i - 1, 0, name))}
            >
              <ArrowUp size={16} aria-hidden="true" />
            </button>
            <button
              type="button"
              aria-label={t('leaveOut', { title: titleOf(name) })}
              onClick={() => setNames(names.toSpliced(i, 1))}
            >
              <X size={16} aria-hidden="true" />
            </button>
          </li>
        ))}
      </ol>
      <select
        className={controls.select}
        aria-label={t('addStory')}
        value=""
        onChange={({ target }) => add(getPlaylistLinks(guide, target.value).map(({ name }) => name))}
      >
        <option value="">{t('addStory')}</option>
        <option value={LECTURE_PAGE}>{t('wholeLecture')}</option>
        {listStorySections(guide).map(({ title, links }) => (
          <optgroup key={title} label={title}>
            {links
              .filter(({ name }) => isOffered(name))
              .map(({ name }) => (
                <option key={name} value={name}>
                  {titleOf(name)}
                </option>
              ))}
          </optgroup>
        ))}
      </select>
      <OwnStoryField guide={guide} onAdd={add} />
      {isFull && <p role="alert">{t('playlistFull', PLAYLIST_LIMITS)}</p>}
      <footer>
        <span role="status">{copy.link !== link ? '' : copy.isDone ? t('copied') : link}</span>
        <button type="button" className={controls.button} disabled={list === ''} onClick={() => setNames([])}>
          {t('clearPlaylist')}
        </button>
        <button type="button" className={controls.button} onClick={onClose}>
          {t('close')}
        </button>
        <CommandButtons playlist={list} className={controls.button} disabled={list === ''} />
        <button
          type="button"
          className={controls.button}
          disabled={list === ''}
          onClick={() => void copyText(link).then((isDone) => setCopy({ link, isDone }))}
        >
          {t('copyLink')}
        </button>
        <button
          type="button"
          className={`${controls.button} ${controls.solid}`}
          disabled={list === ''}
          onClick={play}
        >
          {t('present')}
        </button>
      </footer>
    </Dialog>
  )
}
