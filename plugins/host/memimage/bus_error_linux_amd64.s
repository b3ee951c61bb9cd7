#include "go_asm.h"
#include "textflag.h"

// func handlerAddress() uintptr
TEXT ·handlerAddress(SB), NOSPLIT, $0-8
	LEAQ handler<>(SB), AX
	MOVQ AX, ret+0(FP)
	RET

// The kernel calls handler with the signal in DI, its siginfo in SI, and the context in DX. It restores all registers
// afterward, and repeats the instruction that has failed.
TEXT handler<>(SB), NOSPLIT|NOFRAME, $0
	CMPL 8(SI), $0 // si_code is not positive if a process has sent the signal
	JLE  forward
	MOVQ 16(SI), AX // si_addr
	SHRQ $const_pageLog2, AX
	LEAQ ·regions(SB), BX
	LEAQ (const_maxRegions*region__size)(BX), R9

search:
	MOVQ region_span(BX), R10
	MOVQ R10, R11
	SHRQ $const_lengthBits, R10
	ANDQ $((1<<const_lengthBits)-1), R11
	MOVQ AX, CX
	SUBQ R10, CX
	CMPQ CX, R11
	JCS  repair
	ADDQ $region__size, BX
	CMPQ BX, R9
	JNE  search

forward:
	MOVQ ·goAction+sigaction_handler(SB), AX
	JMP  AX

repair:
	// The mark comes first, so that no thread reads zeros without it.
	MOVQ  $1, AX
	XCHGQ AX, region_damaged(BX)

	MOVQ R10, DI
	SHLQ $const_pageLog2, DI
	MOVQ R11, SI
	SHLQ $const_pageLog2, SI
	MOVQ $const_zerosProtection, DX
	MOVQ $const_zerosFlags, R10
	MOVQ $-1, R8
	MOVQ $0, R9
	MOVQ $const_sysMmap, AX
	SYSCALL
	CMPQ AX, DI
	JEQ  done
	MOVQ $0, region_span(BX) // Go then reports the repeated error

done:
	RET
