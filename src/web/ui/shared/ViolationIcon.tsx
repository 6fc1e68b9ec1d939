/**
 * Icon for an invariant violation: a crossed square in the color reserved for violations, so it never relies on color
 * alone.
 */
export function ViolationIcon({ size = 16 }: { readonly size?: number }) {
  return (
    <svg width={size} height={size} viewBox="0 0 16 16" aria-hidden="true">
      <path d="M2 2H14V14H2ZM5 5L11 11M11 5L5 11" fill="none" stroke="var(--bad)" strokeWidth="2" />
    </svg>
  )
}
