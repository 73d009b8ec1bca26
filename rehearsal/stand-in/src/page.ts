import type { Configuration } from "./configuration.ts";

export interface StoreLine {
  readonly name: string;
  readonly text: string;
}

export function renderText({ component, site }: Configuration, stores: readonly StoreLine[]): string {
  return [`${component} at site ${site}`, ...stores.map(({ name, text }) => `${name}: ${text}`), ""].join("\n");
}

export function renderPage({ component, site }: Configuration, stores: readonly StoreLine[]): string {
  const rows = stores.map(({ name, text }) => `<tr><th>${escape(name)}</th><td>${escape(text)}</td></tr>`).join("");
  const form = `<table>${rows}</table><form method="post"><button>Write an entry</button></form>`;
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${escape(component)} at ${escape(site)}</title>
<style>body { font: 1.1rem/1.6 system-ui; max-width: 40rem; margin: 4rem auto; padding: 0 1rem } th { text-align: left; padding-right: 1rem }</style>
<h1>${escape(component)} at site ${escape(site)}</h1>
${stores.length === 0 ? "" : form}
<p>This is a placeholder for the container image. To run your own program, set its command under <code>lab.images</code> in the fleet file.</p>
`;
}

function escape(text: string): string {
  return text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}
