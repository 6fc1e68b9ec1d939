/** Saves a blob as a file, through the browser's download mechanism. */
export function downloadBlob(blob: Blob, name: string): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(blob)
  link.download = name
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000)
}

/** A file, or a folder's entry. */
export type DroppedItem = FileSystemEntry | File

export function isFileDrag({ dataTransfer }: DragEvent): boolean {
  return dataTransfer?.types.includes('Files') === true
}

/** Returns the files and folders of a drop. Call it during the event, after which the browser clears them. */
export function getDroppedItems({ dataTransfer }: DragEvent): readonly DroppedItem[] {
  return [...(dataTransfer?.items ?? [])].flatMap((item) => {
    const entry = item.webkitGetAsEntry()
    return entry?.isDirectory === true ? entry : (item.getAsFile() ?? [])
  })
}
