import { createContext, type ReactNode, useState } from 'react'
import { createPortal } from 'react-dom'

import { useT } from '../i18n/use-t.ts'
import { OwnLens } from '../ui/kit/own-lens.ts'
import { Lenses } from '../ui/panels/Lenses.tsx'
import styles from './Shell.module.css'
import { OwnPanel, useOwn } from './use-own.ts'

/** Where the grid wants the lenses to stand; null: nowhere. */
export const PlaceOfLenses = createContext<(place: HTMLElement | null) => void>(() => undefined)

/** A window that changes its size has another grid, but the same lenses: what was typed in them stays. */
export function LensHome({ children }: { readonly children: ReactNode }) {
  const [home] = useState(() => {
    const element = document.createElement('div')
    element.className = styles.home ?? ''
    return element
  })
  const t = useT()
  const own = useOwn()
  const lens = own === null ? null : { title: t(`lens.${own}`), body: <OwnPanel own={own} /> }
  const [shown, show] = useState(false)
  const [move] = useState(() => (place: HTMLElement | null) => {
    place?.append(home)
    show(place !== null)
  })
  return (
    <PlaceOfLenses value={move}>
      {children}
      {shown &&
        createPortal(
          <OwnLens value={lens}>
            <Lenses />
          </OwnLens>,
          home,
        )}
    </PlaceOfLenses>
  )
}
