// Package compile compiles WebAssembly modules to machine code in a child process. Compilation is the easiest way to
// attack a server: a malicious module can make it consume large amounts of time and memory, and the engine cannot be
// interrupted. The child has its own limits on CPU time, memory and files, and is killed on timeout. Its only output is
// a directory of machine code.
//
// # Cache directory
//
//	<dir>/wazero-<version>-<arch>-<os>/<key>/   one compiled module in wazero's format, with its checksum in "sha256"
//	<dir>/tmp-*/                                a child's working directory; leftovers are removed on the next start
//
// The key is the SHA-256 digest of the module. A child writes to a temporary directory that is renamed on completion,
// so entries are never partial. An entry that fails its checksum is compiled again. The engine trusts these files, so
// the directories have mode 0700 and must not be writable by anyone else.
package compile
