import type { ComponentProps, CSSProperties } from 'react'

import styles from './Scaled.module.css'

/** Fills its positioned parent with content that is `by` times as large. `getScale` reads the factor back. */
export function Scaled({ by, className = '', ...props }: ComponentProps<'div'> & { readonly by: number }) {
  return (
    <div
      {...props}
      className={`${styles.scaled} ${className}`}
      style={{ '--by': by } as CSSProperties}
      data-scaled=""
    />
  )
}
