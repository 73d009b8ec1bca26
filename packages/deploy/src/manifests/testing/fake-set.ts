// A property test calls these checks very often, and `expect` is slow.
import assert from "node:assert/strict";

// Untyped MongoDB commands, their replies, and parsed YAML.
// oxlint-disable-next-line typescript/no-explicit-any
export type Data = any;

export interface Member {
  readonly host: string;
  readonly arbiterOnly: boolean;
  readonly votes: 0 | 1;
  readonly priority: number;
}

const failure = (message: string, code?: number): Error => Object.assign(new Error(message), { code });

/**
 * A fake replica set for the script's commands. Like MongoDB, it rejects a second initiation, changing two votes at
 * once, more than seven votes, a stale version, removing the primary, and changing a member's role.
 */
export class FakeSet {
  config: Data;
  readonly reachable: Set<string>;
  /** Member states by host. A new member starts with an initial sync. */
  readonly states = new Map<string, string>();
  readonly users = new Map<string, Data>();
  writeConcern: Data;
  readonly writes: string[] = [];
  readonly configs: Data[] = [];
  openConnections = 0;
  /** Records rejected operations. A failed assertion would go unnoticed, because the script catches errors and retries. */
  readonly refused: unknown[] = [];

  constructor(hosts: readonly string[]) {
    this.reachable = new Set(hosts);
  }

  connect = (uri: string, user?: string, password?: string): Data => {
    const { pathname, searchParams, host } = new URL(uri.replace(/^mongodb:/, "http:").replace(/\/\/[^/]*,/, "//"));
    const hosts = /^mongodb:\/\/([^/]+)\//.exec(uri)![1]!.split(",");
    assert.deepEqual(
      [pathname, searchParams.get("tls"), searchParams.get("tlsCAFile")],
      ["/admin", "true", "/etc/holdfast/tls/ca.crt"],
    );
    const direct = searchParams.get("directConnection") === "true";
    const at = direct ? host : this.primary();
    if (at === undefined || !hosts.some((each) => this.reachable.has(each)) || !this.reachable.has(at))
      throw failure("Server selection timed out");
    if (user === undefined) {
      assert.equal(searchParams.get("authMechanism"), "MONGODB-X509");
      assert.equal(searchParams.get("authSource"), "$external");
    } else if (this.users.get(`${searchParams.get("authSource")}.${user}`)?.pwd !== password)
      throw failure("Authentication failed.", 18);
    this.openConnections += 1;
    const of = (database: string): Data => ({
      adminCommand: (command: Data) => this.run("admin", at, command),
      runCommand: (command: Data) => this.run(database, at, command),
      getSiblingDB: of,
      getMongo: () => ({ close: () => (this.openConnections -= 1) }),
    });
    return of("admin");
  };

  primary(): string | undefined {
    return [...this.states].find(([, state]) => state === "PRIMARY")?.[0];
  }

  private run(database: string, at: string, command: Data): Data {
    const [name] = Object.keys(command);
    switch (name) {
      case "ping":
        return { ok: 1 };
      case "hello":
        return this.states.has(at) ? { setName: this.config._id } : { isreplicaset: true };
      case "replSetInitiate":
        if (this.config !== undefined) throw failure("already initialized", 23);
        for (const { host } of command.replSetInitiate.members)
          if (!this.reachable.has(host)) throw failure("no quorum");
        this.install({ ...command.replSetInitiate, version: 1, term: 1 });
        this.states.set(at, "PRIMARY");
        return { ok: 1 };
      case "replSetGetConfig":
        return { config: structuredClone(this.config) };
      case "replSetGetStatus":
        return {
          members: this.config.members.map(({ host }: Member) => ({
            name: host,
            health: this.reachable.has(host) ? 1 : 0,
            stateStr: this.states.get(host),
          })),
        };
      case "replSetReconfig":
        try {
          this.reconfigure(command.replSetReconfig);
        } catch (error) {
          this.refused.push(error);
          throw error;
        }
        return { ok: 1 };
      case "usersInfo":
        return { users: this.users.has(`${database}.${command.usersInfo.user}`) ? [{}] : [] };
      case "createUser":
      case "updateUser": {
        assert.equal(command.writeConcern.w, "majority");
        const id = `${database}.${command[name]}`;
        if (this.users.has(id) !== (name === "updateUser")) throw failure("wrong user");
        this.users.set(id, { ...this.users.get(id), ...command });
        this.writes.push(`${name} ${id}`);
        return { ok: 1 };
      }
      case "getDefaultRWConcern":
        return { defaultWriteConcernSource: this.writeConcern === undefined ? "implicit" : "global" };
      case "setDefaultRWConcern":
        this.writeConcern = command.defaultWriteConcern;
        this.writes.push(name);
        return { ok: 1 };
      default:
        throw new Error(`unknown command ${String(name)}`);
    }
  }

  private reconfigure(config: Data): void {
    const before: readonly Data[] = this.config.members;
    const after: readonly Data[] = config.members;
    assert.equal(config.version - this.config.version, 1);
    const votes = (members: readonly Data[]) =>
      new Set(members.flatMap(({ host, votes }) => (votes === 1 ? [host] : [])));
    const [had, has] = [votes(before), votes(after)];
    const changed = [...had].filter((host) => !has.has(host)).length + [...has].filter((host) => !had.has(host)).length;
    assert.ok(changed <= 1, "only one vote may change at once");
    assert.ok(has.size > 0);
    assert.ok(has.size <= 7);
    assert.equal(new Set(after.map(({ _id }) => _id)).size, after.length);
    const primary = after.find(({ host }) => host === this.primary());
    assert.ok(primary?.priority > 0);
    for (const member of after) {
      if (member.votes === 0 || member.arbiterOnly) assert.equal(member.priority, 0);
      const known = before.find(({ host }) => host === member.host);
      if (known !== undefined) {
        assert.equal(member._id, known._id);
        assert.equal(member.arbiterOnly, known.arbiterOnly);
      } else if (!member.arbiterOnly) assert.equal(member.votes, 0, "a member votes only once it has the data");
      if (member.votes === 1 && known?.votes === 0)
        assert.ok(["SECONDARY", "ARBITER"].includes(this.states.get(member.host) ?? ""));
    }
    this.install(config);
  }

  install(config: Data): void {
    const first = this.config === undefined;
    this.config = structuredClone(config);
    this.configs.push(this.config);
    for (const { host, arbiterOnly } of config.members as Member[])
      if (!this.states.has(host)) this.states.set(host, arbiterOnly ? "ARBITER" : first ? "SECONDARY" : "STARTUP2");
    for (const host of this.states.keys())
      if (!config.members.some((member: Member) => member.host === host)) this.states.delete(host);
  }

  copyData(): void {
    for (const [host, state] of this.states) if (state === "STARTUP2") this.states.set(host, "SECONDARY");
  }
}
