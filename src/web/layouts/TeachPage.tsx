import { ChevronRight } from 'lucide-react'
import { useId } from 'react'

import { galleryPath } from '../../embed/frame-url.ts'
import { isArticle } from '../../story/story-ref.ts'
import { useGuide } from '../ui/shared/use-guide.ts'
import { useT } from '../ui/kit/use-t.ts'
import { LectureCard } from '../ui/learn/LectureCard.tsx'
import { StoryList } from '../ui/learn/StoryRow.tsx'
import styles from './TeachPage.module.css'
import { useCommands, type OfferedCommand } from '../ui/shared/commands.tsx'

/** The content of the Teach page: the lecture, the features' tools, and the articles for teachers. */
export function TeachPage() {
  const t = useT('teach')
  const gallery = useT('gallery')
  const tools = useCommands('teach')
  const guide = useGuide(t.lang)
  // Without the lecture's card, the tools would move down when it appears.
  if (guide === null) return null
  const articles = guide.groups.at(-1)?.links.filter(({ name }) => isArticle(name)) ?? []
  return (
    <section className={styles.teach}>
      <h2>{t('title')}</h2>
      <p>{t('intro')}</p>
      <LectureCard guide={guide} />
      <ul className={styles.tools}>
        {tools.map((tool) => (
          <Tool key={tool.label} {...tool} />
        ))}
        <li>
          <a href={galleryPath(t.lang)}>{gallery('link')}</a>
          <ChevronRight size={18} aria-hidden />
          <span>{gallery('linkAbout')}</span>
        </li>
      </ul>
      <StoryList links={articles} guide={guide} />
    </section>
  )
}

function Tool({ label, hint, run }: OfferedCommand) {
  const id = useId()
  return (
    <li>
      <button type="button" aria-describedby={id} onClick={run}>
        {label}
      </button>
      <ChevronRight size={18} aria-hidden />
      <span id={id}>{hint}</span>
    </li>
  )
}
