// Package javascript turns a script into a plugin. The result is an ordinary, self-contained WebAssembly module, which
// any server that implements the plugin ABI can run. The package runs no code.
//
// # Module layout
//
// A module is engine/engine.wasm (QuickJS and engine/*.c, built by plugins/buildwasm) with these changes:
//
//   - One more data segment holds the payload: metadata as JSON, runtime.js and the script, each followed by a zero.
//     The runtime has only the functions that the script imports, and URL and TextEncoder if the script names them. The
//     initial memory grows to fit the payload.
//   - Each import whose capability the manifest does not declare is replaced by the import field, which needs none. The
//     number of imports is constant and the engine calls them through its table, so the code is always the same.
//   - Custom sections hold the manifest, the project's JSON files and the engine's licenses.
//
// The host recognizes such a module with [Payload]. It then compiles only [Engine], once, and writes the payload into
// the memory of each instance. Both ways of running a module use the same fuel.
//
// # Isolation of items
//
// The engine evaluates the script's top-level code in tk_init and then copies its heap. Each tk_eval starts by
// restoring that copy, so variables, prototypes and the allocator's state are the same for every item, as is the fuel.
// On the shared engine, the host takes over that copy, and restores only the parts of the heap that a call has written.
// It also keeps a snapshot of the memory after tk_init, from which it makes further instances without running code.
package javascript
