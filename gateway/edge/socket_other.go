//go:build !linux

package edge

import "net"

func limitUnsent(net.Conn) {}

func unsentBytes(net.Conn) int { return 0 }

func socketMemory(net.Conn) int64 { return 0 }
