import { Item } from "./item";
import { Json } from "./json";
import { Verdict } from "./verdict";

/** The registered functions. A module has one rule. */
export abstract class Registered {
  static evaluate: ((item: Item) => Verdict) | null = null;
  static configure: ((config: Json) => string | null) | null = null;
}

/**
 * Registers the plugin's rule. Call it once, at the top level of the entry file.
 *
 * @param evaluate Evaluates a post or comment. The verdict must not depend on earlier calls, except through counters
 * and the key-value store, because decisions are replayed on fresh instances.
 * @param configure Receives the configuration, which the host has validated against the manifest's schema. Returns
 * null to accept it, or the reason for rejecting it. Only logging works here, no other host function.
 */
export function register(
  evaluate: (item: Item) => Verdict,
  configure: ((config: Json) => string | null) | null = null,
): void {
  Registered.evaluate = evaluate;
  Registered.configure = configure;
}
