import { describe, expect, it } from "vitest";
import { maskArguments, maskSecrets } from "./index.ts";

describe("maskSecrets", () => {
  it.each([
    ["DATABASE_URL: postgres://app:hunter2@db:5432/x", "DATABASE_URL: postgres://app:***@db:5432/x"],
    ["  DB_PASSWORD: hunter2", "  DB_PASSWORD: ***"],
    ["{ API_KEY: hunter2, SITE: x }", "{ API_KEY: ***, SITE: x }"],
    ['"password": "hunter2"', '"password": ***'],
    ["Server=db;Password=hunter2;Database=x", "Server=db;Password=***;Database=x"],
    ["AccountName=a;AccountKey=aHVudGVyMmh1bnRlcjJodW50ZXIy==;x", "AccountName=a;AccountKey=***;x"],
    ["token: AKIAIOSFODNN7EXAMPLE", "token: ***"],
    [`x: abc8Q~${"xY0_".repeat(8)}`, "x: ***"],
    [`x: hvs.${"aB3_".repeat(6)}`, "x: ***"],
    [`x: AGE-SECRET-KEY-1${"QPZRY9X8".repeat(7)}`, "x: ***"],
    [`x: sk_live_${"a1B2".repeat(6)}`, "x: ***"],
    [`x: AIza${"a1B2c".repeat(7)}`, "x: ***"],
    [`x: npm_${"a1B2".repeat(9)}`, "x: ***"],
    [`x: ${"a1B2c".repeat(15)}AZDOx1y2`, "x: ***"],
    ["-----BEGIN RSA PRIVATE KEY-----MIIE", "-----BEGIN RSA PRIVATE KEY-----***"],
  ])("hides the secret in %j", (text, masked) => {
    expect(maskSecrets(text)).toBe(masked);
  });

  it.each([
    "- { env: DATABASE_URL, secret: ratings-db-app, key: uri }",
    "url: https://dev.azure.com/contoso/ratings/_git/ratings",
    "publicKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHTaZ1EbotZCnqQGEKeceP8qT6twoenaGJG7jiUXKz38",
    "pullSecret: registry-login",
    "API: http://ratings-api:3000",
    "uri: mongodb://${user}:${password}@db",
  ])("leaves %j alone", (text) => {
    expect(maskSecrets(text)).toBe(text);
  });

  // Catastrophic backtracking would exceed the test's timeout.
  it("finishes on hostile lines", () => {
    for (const piece of ["a", "a://", "password=", ": ", "eyJ"])
      expect(() => maskSecrets(piece.repeat(600_000 / piece.length))).not.toThrow();
  });
});

describe("maskArguments", () => {
  it.each([
    [
      ["--password", "hunter2", "--port", "80"],
      ["--password", "***", "--port", "80"],
    ],
    [
      ["--api-key=abc", "--key-file=/run/key"],
      ["--api-key=***", "--key-file=/run/key"],
    ],
    [
      ["sh", "-c", "mysql -u app -p hunter2 shop"],
      ["sh", "-c", "mysql -u app -p *** shop"],
    ],
    [
      ["-p", "hunter2"],
      ["-p", "***"],
    ],
    [
      ["pg_dump", "postgres://app:hunter2@db/shop"],
      ["pg_dump", "postgres://app:***@db/shop"],
    ],
  ])("masks %j", (args, masked) => {
    expect(maskArguments(args)).toEqual(masked);
  });

  it.each([
    [["--password", "$(DB_PASSWORD)"]],
    [["--token", "/run/secrets/token"]],
    [["mkdir", "-p", "uploads", "/srv/v1"]],
    [["-p", "8080"]],
    [["-p", "production"]],
  ])("leaves %j", (args) => {
    expect(maskArguments(args)).toEqual(args);
  });
});
