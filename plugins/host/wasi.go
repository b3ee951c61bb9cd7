package host

import (
	"encoding/binary"
	"strconv"

	"github.com/tetratelabs/wazero/api"

	"ticketing/plugins/abi"
)

// Error numbers of WASI preview 1.
const (
	wasiOK    = 0
	wasiBadF  = 8
	wasiFault = 21
	wasiInval = 28
	wasiNoSys = 52
)

// wasiFuncs returns the functions of [abi.WASIModule] by name. Those that are not implemented return EBADF or ENOSYS.
func wasiFuncs() map[string]importFunc {
	funcs := map[string]importFunc{}
	for _, s := range abi.WASIImports() {
		errno := uint64(wasiNoSys)
		if len(s.Name) > 3 && s.Name[:3] == "fd_" {
			errno = wasiBadF // nothing is open, and nothing can be opened
		}
		funcs[s.Name] = func(_ *call, _ api.Memory, stack []uint64) { stack[0] = errno }
	}

	done := func(_ *call, _ api.Memory, stack []uint64) { stack[0] = wasiOK }
	funcs["args_get"] = done
	funcs["environ_get"] = done
	funcs["sched_yield"] = done
	funcs["args_sizes_get"] = wasiEmptySizes
	funcs["environ_sizes_get"] = wasiEmptySizes
	funcs["clock_res_get"] = wasiClockRes
	funcs["clock_time_get"] = wasiClock
	funcs["random_get"] = wasiRandom
	funcs["fd_write"] = wasiWrite
	funcs["fd_fdstat_get"] = wasiStat
	funcs["poll_oneoff"] = wasiPoll
	funcs[abi.WASIExit] = func(c *call, _ api.Memory, stack []uint64) {
		c.abort("exit " + strconv.Itoa(int(int32(stack[0]))))
	}
	return funcs
}

// wasiEmptySizes implements args_sizes_get and environ_sizes_get. A guest has no arguments and no environment.
func wasiEmptySizes(c *call, memory api.Memory, stack []uint64) {
	clear(c.guestBytes(memory, stack[0], 4))
	clear(c.guestBytes(memory, stack[1], 4))
	stack[0] = wasiOK
}

// wasiClockRes implements clock_res_get. The resolution is one microsecond.
func wasiClockRes(c *call, memory api.Memory, stack []uint64) {
	binary.LittleEndian.PutUint64(c.guestBytes(memory, stack[1], 8), 1_000)
	stack[0] = wasiOK
}

// wasiClock implements clock_time_get. Every clock starts at the item's time, or at 0 during startup and without
// abi.CanTellTime. Each reading in a call adds a microsecond, so that busy waits end, and so that runtimes that reject
// a time of 0 can start.
func wasiClock(c *call, memory api.Memory, stack []uint64) {
	c.clockReads++
	binary.LittleEndian.PutUint64(c.guestBytes(memory, stack[2], 8), uint64(c.itemTime())*1_000_000+c.clockReads*1_000)
	stack[0] = wasiOK
}

// wasiRandom implements random_get with the call's deterministic generator. During startup, only the rule's name seeds
// it.
func wasiRandom(c *call, memory api.Memory, stack []uint64) {
	seed := uint64(0)
	if c.view != nil {
		seed = c.view.seed
	}
	b := c.guestBytes(memory, stack[0], stack[1])
	c.charge(len(b))
	for len(b) > 0 {
		var word [8]byte
		binary.LittleEndian.PutUint64(word[:], c.random.next(seed, c.rule))
		b = b[copy(b, word[:]):]
	}
	stack[0] = wasiOK
}

// wasiWrite implements fd_write. It logs stdout as info and stderr as warn, or discards both if the rule may not log.
func wasiWrite(c *call, memory api.Memory, stack []uint64) {
	fd := uint32(stack[0])
	list := stack[1]
	count := uint64(uint32(stack[2]))
	result := stack[3]
	switch {
	case fd != 1 && fd != 2:
		stack[0] = wasiBadF
		return
	case count > 1_024:
		stack[0] = wasiInval
		return
	}

	c.charge(costVector * int(count))
	written := uint32(0)
	vectors := c.guestBytes(memory, list, count*8)
	for ; len(vectors) > 0; vectors = vectors[8:] {
		ptr := binary.LittleEndian.Uint32(vectors)
		n := binary.LittleEndian.Uint32(vectors[4:])
		text := c.guestBytes(memory, uint64(ptr), uint64(n))
		if written+n < written {
			stack[0] = wasiFault
			return
		}
		written += n
		if n > 0 && c.loaded.version.can.Has(abi.CanLog) {
			c.writeStream(fd, text)
		}
	}

	binary.LittleEndian.PutUint32(c.guestBytes(memory, result, 4), written)
	stack[0] = wasiOK
}

// wasiStat implements fd_fdstat_get. The standard streams are character devices, and the only right is to write to
// stdout and stderr.
func wasiStat(c *call, memory api.Memory, stack []uint64) {
	fd := uint32(stack[0])
	if fd > 2 {
		stack[0] = wasiBadF
		return
	}
	const character, mayWrite = 2, 1 << 6
	stat := c.guestBytes(memory, stack[1], 24)
	clear(stat)
	stat[0] = character
	if fd > 0 {
		binary.LittleEndian.PutUint64(stat[8:], mayWrite)
	}
	stack[0] = wasiOK
}

// wasiPoll implements poll_oneoff. It never blocks: every subscription gets a successful event immediately.
func wasiPoll(c *call, memory api.Memory, stack []uint64) {
	in := stack[0]
	out := stack[1]
	count := uint64(uint32(stack[2]))
	result := stack[3]
	if count == 0 || count > 1_024 {
		stack[0] = wasiInval
		return
	}

	c.charge(costVector * int(count))
	subscriptions := c.guestBytes(memory, in, count*48)
	events := c.guestBytes(memory, out, count*32)
	clear(events)
	for i := range count {
		copy(events[i*32:], subscriptions[i*48:i*48+8]) // userdata
		events[i*32+10] = subscriptions[i*48+8]         // type
	}

	binary.LittleEndian.PutUint32(c.guestBytes(memory, result, 4), uint32(count))
	stack[0] = wasiOK
}
