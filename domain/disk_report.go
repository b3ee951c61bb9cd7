package domain

// DiskReport describes the speed of a node's disk.
type DiskReport struct{}
