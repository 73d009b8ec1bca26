/** Escapes fleet file text for Markdown with character references. Don't use it in code spans, which show references literally. */
export function markdownText(text: string): string {
  return text.replaceAll(/[<>[\]`*|\\]|&(?=#|\w+;)/g, (character) => `&#${character.charCodeAt(0)};`);
}
