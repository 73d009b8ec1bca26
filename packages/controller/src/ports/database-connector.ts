import type { DatabaseControl } from "./database-control.ts";

/** Creates clients for database agents. A client connects on its first request. */
export interface DatabaseConnector {
  connect(agent: AgentAddress): DatabaseControl;
}

export interface AgentAddress {
  readonly host: string;
  readonly port: number;
  /** Expected name in the agent's certificate, and the trusted CAs (PEM). */
  readonly name: string;
  readonly authorities: string;
  /** Bearer token. It must never be logged. */
  readonly token: string;
}
