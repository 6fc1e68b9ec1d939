import { parseSync, type ESTree, type Plugin, type Rolldown } from 'vite'

/**
 * Converts the build's ES chunks into self-registering classic scripts, so that `import()` in the source becomes an
 * injected `<script>`. Opaque origins and `file://` support neither module scripts nor `import()`.
 *
 * A chunk runs once, after the chunks that it imports. An entry's file includes all chunks that it imports statically,
 * so the initial load is one script.
 *
 * The source must never reassign a binding that one chunk exports to another after that chunk has run.
 * @param shared Names of chunks that stay in files of their own, so that several entries can use one download.
 */
export function classicChunksPlugin(shared: readonly string[] = []): Plugin {
  return {
    name: 'classic-parts',
    apply: 'build',
    enforce: 'post',
    transform: {
      filter: { id: PRELOAD_HELPER },
      handler: () => ({ code: PRELOAD_HELPER_CODE, map: null }),
    },
    generateBundle: {
      // After Vite has listed the style sheets of each `import()`.
      order: 'post',
      handler(_options, bundle) {
        const chunks = Object.values(bundle).filter((output) => output.type === 'chunk')
        for (const chunk of chunks) chunk.code = toClassicScript(chunk)
        const inlined = chunks
          .filter(({ isEntry }) => isEntry)
          .flatMap((entry) => {
            const first = staticImportsOf(entry, bundle).filter(({ name }) => !shared.includes(name))
            entry.code = `${loaderCode()}${first.map(({ code }) => code).join('')}${entry.code}${startCode(entry.fileName)}\n`
            return first
          })
        for (const { fileName } of inlined) Reflect.deleteProperty(bundle, fileName)
      },
    },
    transformIndexHtml: {
      order: 'post',
      handler: (html) =>
        html
          .replaceAll('<script type="module" crossorigin', '<script defer')
          .replaceAll('<link rel="stylesheet" crossorigin', '<link rel="stylesheet"'),
    },
  }
}

const PRELOAD_HELPER = /vite\/preload-helper/

/**
 * Replaces Vite's `import()` helper, whose CORS requests fail on `file://`. It loads a chunk together with its style sheets.
 * A sheet that failed is requested again by the next import that needs it.
 */
const PRELOAD_HELPER_CODE = `
const sheets = new Map()
function loadSheet(href) {
  if (!sheets.has(href) && ![...document.styleSheets].some((sheet) => sheet.href === href))
    sheets.set(href, new Promise((onload, reject) => {
      const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href, onload })
      link.onerror = () => {
        link.remove()
        sheets.delete(href)
        reject(new Error(href + ' could not be loaded.'))
      }
      document.head.append(link)
    }))
  return sheets.get(href)
}
export async function __vitePreload(load, files = [], importer) {
  const [chunk] = await Promise.all([load(), ...files.map((file) => loadSheet(new URL(file, importer).href))])
  return chunk
}`

/**
 * Returns the code that runs the entry. A page is not notified of a rejected promise in its worker, so `reportError`
 * turns it into an `error` event.
 */
function startCode(fileName: string): string {
  return `__parts.load(${quoted(fileName)}).catch(error=>reportError(error))`
}

function loaderCode(): string {
  return `self.__parts=(${LOADER})(self.document?Reflect.get(Document.prototype,"currentScript",document).src:location.href);`
}

/** Returns the chunks that `entry` imports statically, directly or transitively. */
function staticImportsOf(
  entry: Rolldown.OutputChunk,
  bundle: Rolldown.OutputBundle,
): readonly Rolldown.OutputChunk[] {
  const names = new Set(entry.imports)
  const first: Rolldown.OutputChunk[] = []
  for (const name of names) {
    const chunk = bundle[name]
    if (chunk?.type !== 'chunk') throw new Error(`${name} is not a chunk.`)
    first.push(chunk)
    for (const needed of chunk.imports) names.add(needed)
  }
  return first
}

function toClassicScript({ code, fileName, imports }: Rolldown.OutputChunk): string {
  const needs = JSON.stringify(imports.map(base))
  return `__parts.define(${quoted(fileName)},${needs},function(__need,__give,__url){"use strict";${rewriteModuleSyntax(code)}})\n`
}

/** Rewrites a chunk's code without `import`, `export` and `import.meta`. */
function rewriteModuleSyntax(code: string): string {
  const edits: (readonly [start: number, end: number, text: string])[] = []
  const visit = (value: unknown): void => {
    if (Array.isArray(value)) return value.forEach(visit)
    if (!isNode(value)) return
    const text = replacement(value)
    if (text === null) Object.values(value).forEach(visit)
    else edits.push([value.start, value.end, text])
  }
  visit(parseSync('part.js', code).program.body)
  let [result, at] = ['', 0]
  for (const [start, end, text] of edits) {
    result += code.slice(at, start) + text
    at = end
  }
  return result + code.slice(at)
}

function isNode(value: unknown): value is ESTree.Node {
  return typeof value === 'object' && value !== null && 'type' in value && 'start' in value
}

/** Returns the classic-script replacement for a syntax node, or null if it can stay. */
function replacement(node: ESTree.Node): string | null {
  switch (node.type) {
    case 'ImportDeclaration': {
      const names = node.specifiers.map((one) => {
        if (one.type !== 'ImportSpecifier')
          throw new Error(`A chunk must use named imports, not ${one.type}.`)
        return `${nameOf(one.imported)}:${one.local.name}`
      })
      return `const{${names.join()}}=__need(${quoted(node.source.value)});`
    }
    case 'ExportNamedDeclaration':
      return `__give({${node.specifiers.map(({ local, exported }) => `${nameOf(exported)}:${nameOf(local)}`).join()}});`
    case 'ImportExpression':
      return `__parts.load(${quoted(constant(node.source))})`
    case 'MetaProperty':
      return '({url:__url})'
    default:
      return null
  }
}

function nameOf(node: ESTree.ModuleExportName): string {
  if (node.type === 'Literal')
    throw new Error(`A part's export name must be an identifier, not "${node.value}".`)
  return node.name
}

function constant(node: ESTree.Expression): string {
  if (node.type === 'Literal' && typeof node.value === 'string') return node.value
  const text = node.type === 'TemplateLiteral' && node.quasis.length === 1 ? node.quasis[0] : undefined
  if (text === undefined) throw new Error('A chunk must be imported by a constant name.')
  return text.value.raw
}

function quoted(path: string): string {
  return JSON.stringify(base(path))
}

function base(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

/**
 * Source text of the chunk loader, which runs in the page or worker before any chunk. A chunk's script calls `define`,
 * and the first definition wins.
 * `load` injects the missing scripts, and can be retried after a failure. A blob contains all its chunks after the
 * entry, so they are defined once its script has run.
 */
const LOADER = `function(entry){
const known=new Map(),coming=new Map();
const at=file=>entry.startsWith("blob:")?entry:new URL(file,entry).href;
const run=file=>{const part=known.get(file);if(!part.given){part.given={};
part.body(run,names=>Object.assign(part.given,names),at(file))}return part.given};
const inject=file=>new Promise((done,fail)=>{if(!self.document){if(!entry.startsWith("blob:"))importScripts(at(file));return done()}
const script=document.createElement("script");
script.src=at(file);script.onload=done;
script.onerror=()=>{script.remove();fail(Error(file+" could not be loaded."))};
document.head.append(script)});
const arrive=async file=>{if(!known.has(file)){if(!coming.has(file))coming.set(file,inject(file).catch(error=>{coming.delete(file);throw error}));
await coming.get(file)}await Promise.all(known.get(file).needs.map(arrive))};
return{define:(file,needs,body)=>known.has(file)||known.set(file,{needs,body}),load:file=>arrive(file).then(()=>run(file))}}`
