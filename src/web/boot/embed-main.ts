/** The boot script of `embed.html`. It shows no poster, because the host page has the figure's still. */
import { boot } from './boot.ts'

boot()
