// The AssemblyScript SDK for ticketing's moderation plugins. A plugin's entry file registers its rule and re-exports
// the functions that the host calls:
//
//     import { Field, Item, Verdict, register } from "ticketing-sdk";
//     export * from "ticketing-sdk/exports";
//
//     register((item: Item): Verdict => {
//       return item.find(0, Field.Text) ? Verdict.hold("A moderator will review this.") : Verdict.none();
//     });
//
// Thrown errors and failed assertions are written to the rule's log, so every manifest must declare the capability
// "log". Functions that need another capability say so.

export { Action, ErrorCode, Field, Form, Kind } from "./abi";
export { Level, counter, kv, log, now, random } from "./host";
export { Image, ImageMatch } from "./image";
export { Item, Match } from "./item";
export { Json, JsonType } from "./json";
export { Condition, moderation } from "./moderation";
export { register } from "./rule";
export { Verdict } from "./verdict";
