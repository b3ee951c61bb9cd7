// Package cluster runs clusters of the built binary on loopback and injects faults: kills, pauses, full and one-way
// partitions, and lost or failing disks. It tests the guarantees that need several processes. Single-node tests are in
// test/contract, and tests that need no real processes run in-process, where every fault can be controlled.
//
// Every connection between two nodes goes through a proxy in front of the receiving node. The proxy identifies the
// dialing node by looking up the socket's owner in /proc, so the server needs no test hooks. The tests therefore run
// only on Linux.
package cluster
