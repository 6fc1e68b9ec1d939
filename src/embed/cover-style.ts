import { EMBED_HEIGHT } from './frame-url.ts'

/**
 * CSS for the shadow root of `<etcd-scope>`. The cover places its image, caption and button where the frame will show
 * its own. An SVG gets the whole box, in which it keeps its proportions itself, so that a poster can choose its layout.
 */
export const EMBED_COVER_CSS = `
:host{display:block;position:relative;box-sizing:border-box;height:${EMBED_HEIGHT}px;max-width:var(--most,100%);margin:1.5em 0;overflow:hidden;border:1px solid #8884;border-radius:6px;container-type:inline-size}
:host([hidden]){display:none}
iframe{position:absolute;inset:0;width:100%;height:100%;border:0;color-scheme:normal;opacity:0}
iframe[data-ready]{opacity:1}
iframe[data-new]{pointer-events:none}
figure{position:relative;display:flex;flex-direction:column;max-width:100%;height:100%;margin:0;background:light-dark(#fcfbf9,#0d0d0b);color:light-dark(#171613,#f4f3f0)}
figure[data-over]{visibility:hidden}
[name]{position:relative;display:block;flex:1;min-height:120px;cursor:pointer}
img,::slotted([slot]){position:absolute;display:block;box-sizing:border-box;width:100%!important;height:100%!important;margin:0!important;object-fit:contain}
img[src$=svg],::slotted(:is([src$=svg],[src^='data:image/svg'])){object-fit:fill}
::slotted(p){margin:0!important}
figcaption{box-sizing:border-box;min-height:112px;display:flex;align-items:center;gap:12px;padding:10px 14px;border-top:1px solid #8884;font-size:18px;line-height:24px}
figcaption div{flex:1}
button{min-width:132px;min-height:44px;padding:0 12px;border:0;border-radius:4px;background:light-dark(#171613,#f4f3f0);color:light-dark(#fcfbf9,#0d0d0b);font:600 15px/18px system-ui;cursor:pointer}
[aria-busy]{opacity:.5}
@container(width<560px){figcaption{flex-direction:column;align-items:stretch;gap:8px;font-size:16px;line-height:21px}}
@media print{:host{break-inside:avoid;height:auto!important}button,figure:not([data-bare])~iframe{display:none}figure:not([data-bare]){visibility:visible;color-scheme:light!important}[name]{flex:none;aspect-ratio:3/2}}`
