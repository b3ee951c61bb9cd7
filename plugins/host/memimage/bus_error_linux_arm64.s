#include "go_asm.h"
#include "textflag.h"

// func handlerAddress() uintptr
TEXT ·handlerAddress(SB), NOSPLIT, $0-8
	MOVD $handler<>(SB), R0
	MOVD R0, ret+0(FP)
	RET

// The kernel calls handler with the signal in R0, its siginfo in R1, and the context in R2. It restores all registers
// afterward, and repeats the instruction that has failed.
TEXT handler<>(SB), NOSPLIT|NOFRAME, $0
	MOVW 8(R1), R9 // si_code is not positive if a process has sent the signal
	CMP  $0, R9
	BLE  forward
	MOVD 16(R1), R9 // si_addr
	LSR  $const_pageLog2, R9
	MOVD $·regions(SB), R10
	ADD  $(const_maxRegions*region__size), R10, R11

search:
	MOVD region_span(R10), R12
	AND  $((1<<const_lengthBits)-1), R12, R13
	LSR  $const_lengthBits, R12
	SUB  R12, R9, R14
	CMP  R13, R14
	BLO  repair
	ADD  $region__size, R10
	CMP  R10, R11
	BNE  search

forward:
	MOVD ·goAction+sigaction_handler(SB), R9
	JMP  (R9)

repair:
	// The mark comes first, so that no thread reads zeros without it.
	MOVD $1, R9
	MOVD R9, region_damaged(R10)
	DMB  $0xb // all accesses, in the inner shareable domain

	LSL  $const_pageLog2, R12
	MOVD R12, R0
	LSL  $const_pageLog2, R13, R1
	MOVD $const_zerosProtection, R2
	MOVD $const_zerosFlags, R3
	MOVD $-1, R4
	MOVD $0, R5
	MOVD $const_sysMmap, R8
	SVC
	CMP  R0, R12
	BEQ  done
	MOVD ZR, region_span(R10) // Go then reports the repeated error

done:
	RET
