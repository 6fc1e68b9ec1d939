/** The source of `etcd-scope.css`, which lays out `<etcd-scope>` and its still before the script runs, or without it. */
import {
  DEFAULT_HEIGHT,
  DEMO_HEIGHTS,
  EXERCISE_HEIGHT,
  PLAYGROUND_HEIGHTS,
  WIDE_PAGE,
  type FigureHeight,
} from './heights.ts'

/** Selectors after `etcd-scope`, with their heights. All have zero specificity, so a later one overrides an earlier one. */
const HEIGHTS: readonly (readonly [selector: string, height: FigureHeight])[] = [
  ['', DEFAULT_HEIGHT],
  ['[exercise]', EXERCISE_HEIGHT],
  ...Object.entries(PLAYGROUND_HEIGHTS).map(
    ([view, height]) =>
      [view === 'cluster' ? '[playground]' : `[playground][view="${view}"]`, height] as const,
  ),
  ...Object.entries(DEMO_HEIGHTS).map(([id, height]) => [`[demo="${id}"]`, height] as const),
]

/** A custom property that the style sheet sets on the element, by which the script knows that the page has it. */
export const STYLE_SHEET_MARKER = '--etcdscope-css'

/** Matches the figures whose still is their first moment. Any other still shows a later one. */
export const STARTS_AT_STILL = '[playground],[exercise]'

/**
 * Any rule of the page overrides the element's box. The still is `!important`, because most themes restyle every image.
 * All of its content is positioned absolutely, so an empty grid gives it a smallest and a preferred width. Without them, a
 * container that fits its content, such as a table cell or a centering flexbox, would make it 0 px wide.
 * An SVG still gets the whole box, in which it keeps its proportions itself, so that it can choose its layout.
 * Only the script can tell the page's theme, so without it the still follows the system's, on a matching background.
 * A story's ending is hidden while the script is on its way, but not forever, because the script may be blocked.
 * A figure fits a phone in landscape, below a site's sticky header. With a mouse it keeps its height, so zooming enlarges it.
 */
const LAYOUT = `:where(etcd-scope:not([hidden])){${STYLE_SHEET_MARKER}:1;display:block;position:relative;margin:1.5em 0;break-inside:avoid}
:where(etcd-scope)::before{content:'';display:grid;grid-template-columns:minmax(min(240px,60vw),min(960px,100vw))}
etcd-scope img{position:absolute!important;inset:0!important;width:100%!important;height:calc(100% - 44px)!important;max-width:none!important;max-height:none!important;margin:0!important;padding:0!important;border:0!important;box-shadow:none!important;object-fit:contain}
etcd-scope img[src$=".svg"]{object-fit:fill}
@media screen and (scripting:none){etcd-scope img{color-scheme:light dark;background:Canvas}}
@media screen and (scripting:enabled){etcd-scope:not(:defined,${STARTS_AT_STILL}) img{animation:etcdscope-wait 4s}}
@keyframes etcdscope-wait{from,to{opacity:0}}
@media screen and (pointer:coarse){:where(etcd-scope){max-height:max(256px,100svh - 64px)}}
@media print{etcd-scope img{color-scheme:light}}
:where([data-etcdscope]:not(html)){padding:0 .4em;border:0;border-radius:4px;background:#8883;color:inherit;font:inherit;cursor:pointer}`

/** Returns the text of `etcd-scope.css`. */
export function buildElementStyleSheet(): string {
  const heights = HEIGHTS.map(([selector, height]) => [`:where(etcd-scope${selector})`, height] as const)
  return `${LAYOUT}\n${buildHeightRules(heights)}`
}

/** Returns the CSS that gives each selector its height on a wide and on a narrow page. */
export function buildHeightRules(
  heights: readonly (readonly [selector: string, height: FigureHeight])[],
): string {
  const rules = (column: 0 | 1): string =>
    heights.map(([selector, height]) => `${selector}{height:${height[column]}px}`).join('\n')
  return `${rules(0)}\n@media screen and (width<${WIDE_PAGE}px){\n${rules(1)}\n}\n`
}
