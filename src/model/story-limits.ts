/** The maximum length of a story's page, in characters. Built-in pages have at most ten thousand. */
export const MAX_PAGE_LENGTH = 200_000
/** A file with more bytes has more characters than that, in any encoding and with any line ends. */
export const MAX_PAGE_BYTES = 2 ** 20
