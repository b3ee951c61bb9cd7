package main

import "testing"

func TestCgroupShare(t *testing.T) {
	for cgroup, want := range map[int64]int64{128: 64, 256: 128, 384: 256, 512: 384, 2048: 1536} {
		if got := cgroupShare(cgroup<<20) >> 20; got != want {
			t.Errorf("%d MiB in a cgroup of %d, want %d", got, cgroup, want)
		}
	}
}
