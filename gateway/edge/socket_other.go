//go:build !linux

package edge

import "net"

func limitUnsent(net.Listener) {}

func socketMemory(net.Conn) int64 { return 0 }
