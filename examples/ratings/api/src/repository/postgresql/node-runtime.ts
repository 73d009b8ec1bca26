// Must be imported before pg, which checks at load time whether it runs in a Cloudflare Worker: with `navigator.userAgent`, or if that is missing
// (Node before 21), by creating a Response, which loads Node's fetch (8 MB). Defining `navigator` here avoids that.
if (!("navigator" in globalThis)) {
  Object.defineProperty(globalThis, "navigator", {
    value: { userAgent: `Node.js/${process.versions.node.split(".")[0] ?? ""}` },
    configurable: true,
  });
}
