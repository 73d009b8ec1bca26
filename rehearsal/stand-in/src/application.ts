import type { RequestListener } from "node:http";
import type { Configuration } from "./configuration.ts";
import { renderPage, renderText } from "./page.ts";
import type { StoreLine } from "./page.ts";
import type { Store } from "./store.ts";

/** GET requests show the site and its stores, other methods write to them. Probes don't access the stores. */
export function createApplication(configuration: Configuration, stores: readonly Store[]): RequestListener {
  const { site, probePaths } = configuration;
  return (request, response) => {
    request.resume();
    response.setHeader("x-served-by-site", site);
    const wantsPage = request.headers.accept?.includes("text/html") === true;
    const answer = async (): Promise<void> => {
      if (request.method !== "GET" && request.method !== "HEAD") {
        await Promise.all(stores.map((store) => store.write(site)));
        if (wantsPage) response.writeHead(303, { location: request.url ?? "/" }).end();
        else response.end("written\n");
        return;
      }
      if (!wantsPage && probePaths.includes((request.url ?? "").split("?")[0] ?? "")) {
        response.end("ok\n");
        return;
      }
      const lines = await Promise.all(stores.map(describe));
      response.setHeader("content-type", `text/${wantsPage ? "html" : "plain"}; charset=utf-8`);
      response.end((wantsPage ? renderPage : renderText)(configuration, lines));
    };
    answer().catch((error: unknown) => response.writeHead(503).end(`not written: ${reasonOf(error)}\n`));
  };
}

async function describe(store: Store): Promise<StoreLine> {
  const text = await store.read().then(
    ({ count, lastSite }) =>
      `${count} ${count === 1 ? "entry" : "entries"}${lastSite ? `, the last written at site ${lastSite}` : ""}`,
    (error: unknown) => `not available: ${reasonOf(error)}`,
  );
  return { name: store.name, text };
}

function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message || error.name : String(error);
}
