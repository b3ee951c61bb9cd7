// Package protocol tests that the numbers which nodes exchange keep their meaning, because nodes of two releases run
// in one cluster during a rolling upgrade.
//
// Each release's protocol.txt lists the operation codes with their request and reply types, and the enumerations that
// messages contain. The list may only grow. Constants of package domain, such as event types, are checked in
// test/compat/names.
//
// The tests read the source code, so release.sh can run them on a release without changing it.
package protocol
