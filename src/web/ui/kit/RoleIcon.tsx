import { termFillCssColor, termLineCssColor } from './term-colors.ts'

export interface RoleIconState {
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'
  readonly status: 'running' | 'paused' | 'down'
  readonly isLearner: boolean
  readonly term: number
}

/** Small icon for a member's role, in the same style as its glyph on the stage. */
export function RoleIcon({ state, size = 20 }: { readonly state: RoleIconState; readonly size?: number }) {
  const line = termLineCssColor(state.term)
  return (
    <svg width={size} height={size} viewBox="-10 -10 20 20" aria-hidden="true" focusable="false">
      {state.status === 'down' ? (
        <g fill="none" stroke="var(--l3)" strokeWidth="1.6">
          <circle r="6" />
          <path d="M-4-4L4 4M4-4L-4 4" />
        </g>
      ) : (
        <>
          <Ring state={state} line={line} />
          <circle
            r="4.6"
            fill={state.isLearner ? 'none' : state.role === 'leader' ? line : termFillCssColor(state.term)}
            stroke={line}
            strokeWidth="1.4"
          />
          {state.status === 'paused' && (
            <path
              d="M-1.6-2.6V2.6M1.6-2.6V2.6"
              stroke={state.role === 'leader' ? 'var(--on-term)' : 'var(--i1)'}
              strokeWidth="1.6"
            />
          )}
        </>
      )}
    </svg>
  )
}

function Ring({ state, line }: { readonly state: RoleIconState; readonly line: string }) {
  const common = { fill: 'none', stroke: line, strokeWidth: 1.8 }
  if (state.isLearner) return <path d="M0-8A8 8 0 0 1 0 8" {...common} />
  switch (state.role) {
    case 'leader':
      return <circle r="8.4" {...common} />
    case 'candidate':
      return <circle r="8.4" {...common} strokeDasharray="2.6 2.2" />
    case 'pre-candidate':
      return <circle r="8.4" {...common} strokeDasharray="0.1 3.2" strokeLinecap="round" />
    case 'follower':
      return <path d="M0-8.4A8.4 8.4 0 1 1-8.4 0" {...common} />
  }
}
