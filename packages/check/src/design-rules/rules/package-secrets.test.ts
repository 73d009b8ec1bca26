import { describe, expect, it } from "vitest";
import { findingsInPackage, soundPackage } from "../testing/package-findings.ts";
import { testRule } from "../testing/test-rule.ts";
import { packageSecrets } from "./package-secrets.ts";

describe("package-secrets (R94)", () => {
  const image = "      image: holdfast.example/ratings-web:0.1.0\n";
  const variable = "{ name: DB_PASSWORD, value: hunter2 }";
  testRule(packageSecrets, [
    {
      what: "refuses a secret in a component's patch",
      example: "ratings",
      edits: [
        [
          image,
          `${image}      patch: { pod: { spec: { containers: [{ name: ratings-web, env: [${variable}] }] } } }\n`,
        ],
      ],
      findings: ["error application.components[0]"],
    },
    {
      what: "refuses a secret in a component's arguments",
      example: "ratings",
      edits: [[image, `${image}      args: [serve, --admin-password, hunter2]\n`]],
      findings: ["error application.components[0]"],
    },
  ]);

  const secret = { apiVersion: "v1", kind: "Secret", metadata: { name: "search" } };

  it("refuses a Secret with its values, without repeating them", () => {
    const found = findingsInPackage(packageSecrets, [{ ...secret, data: { password: "aHVudGVyMg==" } }]);
    expect(found).toEqual(["error: search contains the Secret search with its values"]);
  });

  it("accepts an empty Secret that something else fills", () => {
    expect(findingsInPackage(packageSecrets, [secret])).toEqual([]);
  });

  it("refuses a password in an environment variable, not a reference to one", () => {
    const env = [
      { name: "DB_PASSWORD", value: "hunter2" },
      { name: "ADMIN_PASSWORD", value: "$(DB_PASSWORD)" },
      { name: "API_TOKEN", valueFrom: { secretKeyRef: { name: "search", key: "token" } } },
    ];
    expect(findingsInPackage(packageSecrets, soundPackage({ container: { env } }))).toEqual([
      "error: the Deployment search of search contains what looks like a secret in the variable DB_PASSWORD",
    ]);
  });

  const inConfigMap = (data: object) => [{ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "search" }, data }];
  const inCronJob = (container: object) => [
    {
      apiVersion: "batch/v1",
      kind: "CronJob",
      metadata: { name: "search" },
      spec: { jobTemplate: { spec: { template: { spec: { containers: [{ name: "search", ...container }] } } } } },
    },
  ];

  it.each([
    ["a ConfigMap's key", inConfigMap({ "admin-password": "hunter2" }), "data.admin-password"],
    [
      "a file in a ConfigMap",
      inConfigMap({ "app.yaml": "db:\n  user: app\n  password: hunter2\n" }),
      'data["app.yaml"]',
    ],
    ["properties", inConfigMap({ "app.properties": "spring.datasource.password=hunter2\n" }), "app.properties"],
    ["a connection string", inConfigMap({ DATABASE: "postgres://app:hunter2@db/app" }), "DATABASE"],
    ["a CronJob's variable", inCronJob({ env: [{ name: "PGPASSWORD", value: "hunter2" }] }), "PGPASSWORD"],
    ["an argument", inCronJob({ args: ["--api-token=hunter2"] }), "args"],
    ["the argument after an option", inCronJob({ args: ["--password", "hunter2"] }), "args"],
    ["a shell's command", inCronJob({ command: ["sh", "-c", "PGPASSWORD=hunter2 pg_dump app"] }), "command"],
  ])("refuses a password in %s", (_what, objects, place) => {
    const found = findingsInPackage(packageSecrets, objects);
    expect(found).toEqual([
      expect.stringMatching(/^error: the \w+ search of search contains what looks like a secret in /),
    ]);
    expect(found[0]).toContain(place);
    expect(found[0]).not.toContain("hunter2");
  });

  it.each([
    ["a reference", inConfigMap({ "app.yaml": "password: ${DB_PASSWORD}\nurl: postgres://app:$(DB_PASSWORD)@db\n" })],
    ["a file's path", inCronJob({ args: ["--password-file=/run/secrets/password", "--token", "/run/secrets/token"] })],
    [
      "the name of a Secret",
      inCronJob({ env: [{ name: "A", valueFrom: { secretKeyRef: { name: "b", key: "password" } } }] }),
    ],
    [
      "a setting about passwords",
      inConfigMap({ "app.yaml": "requirePassword: true\npassword: ''\ntokenLifetime: 5m\n" }),
    ],
  ])("accepts %s", (_what, objects) => {
    expect(findingsInPackage(packageSecrets, objects)).toEqual([]);
  });
});
