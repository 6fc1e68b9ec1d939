/** The script of the gallery page, served as it is: opens a figure in a dialog, and copies snippets. */
const gallery = document.querySelector('.gallery')
const dialog = gallery.querySelector('dialog')
const COPY_NOTICE_MS = 2000

function preview(button) {
  const title = button.closest('article').querySelector('h3').textContent
  const element = document.createElement('etcd-scope')
  for (const [name, value] of new URLSearchParams(button.dataset.figure)) element.setAttribute(name, value)
  element.title = dialog.querySelector('b').textContent = title
  dialog.querySelector('etcd-scope')?.remove()
  dialog.append(element)
  dialog.showModal()
}

async function copy(button) {
  const format = gallery.querySelector('[name=format]:checked').value
  const code = button.closest('article').querySelector(`pre[data-format=${format}]`)
  const label = (button.dataset.copy ||= button.textContent)
  try {
    await navigator.clipboard.writeText(code.textContent)
    button.textContent = gallery.dataset.copied
  } catch {
    // There is no clipboard without HTTPS or permission.
    getSelection().selectAllChildren(code)
    button.textContent = gallery.dataset.notCopied
  }
  setTimeout(() => (button.textContent = label), COPY_NOTICE_MS)
}

gallery.addEventListener('click', ({ target }) => {
  const button = target.closest('button')
  if (target === dialog) dialog.close()
  else if (button?.matches('[data-figure]')) preview(button)
  else if (button?.matches('[data-copy]')) void copy(button)
})
dialog.addEventListener('close', () => dialog.open || dialog.querySelector('etcd-scope')?.remove())
