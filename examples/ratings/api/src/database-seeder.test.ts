import { pino } from "pino";
import { expect, it } from "vitest";
import { DatabaseSeeder } from "./database-seeder.ts";
import { DatabaseUnavailable } from "./repository/contract.ts";
import { MemoryRepository } from "./testing/memory-repository.ts";

const log = pino({ level: "silent" });
const away = new DatabaseUnavailable("the database can't be reached", { code: "ECONNREFUSED" });

it("goes on trying until there is a database, and can be asked again", async () => {
  const repository = new MemoryRepository();
  repository.readProblem = away;
  const seeder = new DatabaseSeeder(repository, log, 5);
  const filled = seeder.start();
  expect(seeder.start()).toBe(filled);
  repository.readProblem = undefined;
  await filled;
  expect(await repository.items()).toHaveLength(4);
  await seeder.start();
});

it("ends when it is stopped", async () => {
  const repository = new MemoryRepository();
  repository.readProblem = away;
  const seeder = new DatabaseSeeder(repository, log, 60_000);
  const filled = seeder.start();
  seeder.stop();
  await filled;
});
