/** Checks the conventions of the styles. The linter does not read CSS. */
import { basename } from 'node:path'
import { expect, test } from 'vitest'

import { FONT_SIZE, WEIGHT } from '../../src/renderer/graphics/measures.ts'
import { CONTAINER_HEIGHTS, CONTAINER_WIDTHS, HEIGHTS, WIDTHS } from '../../src/web/ui/kit/breakpoints.ts'
import { read, SOURCE_FILES } from '../support/repository.ts'

const TOKENS = 'src/web/app/tokens.css'
const STYLESHEETS = SOURCE_FILES.filter((file) => file.endsWith('.css'))

test('no stylesheet is longer than 500 lines, except the design tokens', () => {
  expect(STYLESHEETS).toContain(TOKENS)
  expect(STYLESHEETS.filter((file) => file !== TOKENS && read(file).split('\n').length - 1 > 500)).toEqual([])
})

test('stylesheets are named in kebab-case, or in PascalCase after their component', () => {
  const wellNamed = /^([a-z0-9]+(-[a-z0-9]+)*|[A-Z][A-Za-z0-9]*)(\.module)?\.css$/
  expect(STYLESHEETS.filter((file) => !wellNamed.test(basename(file)))).toEqual([])
})

test('no comment in a stylesheet defers work', () => {
  expect(STYLESHEETS.filter((file) => /TODO|FIXME|XXX/.test(read(file)))).toEqual([])
})

test('no color literal appears outside tokens.css', () => {
  const literal = /#[0-9a-f]{3,8}\b(?![^\n]*\bid=)|\b(rgba?|hsla?|hwb|lab|lch|oklab|oklch|color)\(/i
  const files = SOURCE_FILES.filter((file) => /^src\/web\/.*\.(css|tsx)$/.test(file) && file !== TOKENS)
  expect(files.length).toBeGreaterThan(30)
  const found = files.flatMap((file) =>
    read(file)
      .split('\n')
      .filter((line) => literal.test(line))
      .map((line) => `${file}: ${line.trim()}`),
  )
  expect(found).toEqual([])
})

test('stripes interpolate in srgb, because Firefox blurs hard stops between oklch colors', () => {
  const stripes = SOURCE_FILES.flatMap((file) =>
    [...read(file).matchAll(/repeating-linear-gradient\([^,]*/g)].map(([begins]) => `${file}: ${begins}`),
  )
  expect(stripes.length).toBeGreaterThan(0)
  expect(stripes.filter((one) => !one.endsWith('in srgb'))).toEqual([])
})

test('no text-decoration shorthand uses a variable, because WebKit then draws no line', () => {
  expect(SOURCE_FILES.filter((file) => /text-decoration:[^;}]*var\(/.test(read(file)))).toEqual([])
})

test('every mark that is drawn with a background or a shadow survives forced colors', () => {
  const isMark = /(background[\w-]*|box-shadow):[^;]*(--([it]\d|term|bad|l3)|currentcolor)/
  // Buttons take the system's colors.
  const isButton = /:hover|\.(solid|send|reload|open)\b/
  const lost = STYLESHEETS.flatMap((file) =>
    [...read(file).matchAll(/(?<=^|[{};])([^{};]*)\{((?:[^{};]*;)*)/g)]
      .filter(([rule, selector = '']) => isMark.test(rule) && !isButton.test(selector))
      .filter(([rule]) => !rule.includes('forced-color-adjust'))
      .map(([, selector = '']) => `${file}: ${selector.trim()}`),
  )
  expect(lost, 'add forced-color-adjust: none').toEqual([])
})

test('a selector that goes on after :has() ends in a class, an attribute or a tag', () => {
  // Otherwise Chromium restyles everything below each element that a :has() is about, such as the body, when any text changes.
  const endsInWildcard = /:has\(\)\S* (.* )?(\*|(:(not|has)\(\))+)$/
  const omitArguments = (selectors: string): string =>
    selectors.replace(/:(has|not)\(([^()]|\([^()]*\))*\)/g, ':$1()')
  const slow = STYLESHEETS.flatMap((file) =>
    [...read(file).matchAll(/(?<=^|[{};/])([^{};/]*)\{/g)]
      .flatMap(([, selectors = '']) => omitArguments(selectors).split(','))
      .filter((selector) => endsInWildcard.test(selector.trim()))
      .map((selector) => `${file}: ${selector.trim()}`),
  )
  expect(slow).toEqual([])
})

test('every size query uses a breakpoint from breakpoints.ts, with < or >=', () => {
  const media = { width: Object.values(WIDTHS), height: Object.values(HEIGHTS) }
  const allowed: Record<string, Record<string, readonly number[]>> = {
    media,
    container: {
      width: [...media.width, ...Object.values(CONTAINER_WIDTHS)],
      height: Object.values(CONTAINER_HEIGHTS),
    },
  }
  const stray = SOURCE_FILES.flatMap((file) =>
    [...read(file).matchAll(/@(media|container)[^{]*/g)].flatMap(([query, kind = '']) =>
      [...query.matchAll(/\([^()]*(width|height)[^()]*\)/g)]
        .filter(
          ([condition, axis = '']) =>
            !/^\((\d+px <= )?\w+ ?(<|>=) ?\d+px\)$/.test(condition) ||
            condition.match(/\d+/g)!.some((size) => !allowed[kind]![axis]!.includes(Number(size))),
        )
        .map(([condition]) => `${file}: @${kind} ${condition}`),
    ),
  )
  expect(stray).toEqual([])
  const scripts = SOURCE_FILES.filter((file) => /(?<!breakpoints|\.test)\.tsx?$/.test(file))
  expect(scripts.filter((file) => /['`]\((min-|max-)?(width|height)[: ]/.test(read(file)))).toEqual([])
})

test('font weights and fixed font sizes come from the type scale', () => {
  // A font face lists a range of weights. The static pages do not load the tokens.
  const literal =
    /font-weight: \d+;|font(-size)?: (\d{3} |(var\(\S+\) )?[\d.]+px)|\bweight(:| =) [^,\n]*\b[4-9]\d0\b(?! \d)/
  const styled = SOURCE_FILES.filter((file) =>
    /^src\/(web|renderer|features)\/.*(?<!\.test)\.(css|tsx?)$/.test(file),
  )
  expect(styled.filter((file) => literal.test(read(file).replaceAll(/@font-face[^}]*/g, '')))).toEqual([])
  const tokens = read(TOKENS)
  for (const [name, weight] of Object.entries(WEIGHT)) expect(tokens).toContain(`--fw-${name}: ${weight};`)
  for (const [name, size] of Object.entries(FONT_SIZE)) expect(tokens).toContain(`--fs-${name}: ${size}px;`)
})
