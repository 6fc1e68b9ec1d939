import { lazyComponent } from '../kit/lazy-component.tsx'
import { LENS_BODIES } from './index.ts'
import type { SubjectProps } from './subject/Subject.tsx'

const Body = lazyComponent(async () => (await import('./subject/Subject.tsx')).Subject)

/** What a story shows with `show`. It comes with the first story that does. */
export function Subject(props: Omit<SubjectProps, 'lenses'>) {
  return <Body {...props} lenses={LENS_BODIES} />
}
