import { createRoot } from 'react-dom/client'

import { loadTexts } from '../i18n/texts.ts'
import { readersSession } from '../session/readers-session.ts'
import { App } from './App.tsx'
import { dropPosterWhenReady } from './drop-poster.ts'
import { openPage } from './open-page.ts'
import './tokens.css'
import './page.css'

const root = document.getElementById('root')
if (root === null) throw new Error('index.html has a #root')
const reactRoot = createRoot(root)
const session = readersSession(openPage())
const draw = (): void => reactRoot.render(<App session={session} />)
// A language that does not come is said by the page, which then speaks English.
loadTexts(session.store.getState().view.lang).then(draw, draw)
dropPosterWhenReady(root, session)
