//go:build !purego

// The NEON versions of the functions in kernels.go, except for multiply.

#include "go_asm.h"
#include "textflag.h"

#define FLOAT(name, value) DATA name<>(SB)/4, value; GLOBL name<>(SB), RODATA|NOPTR, $4
FLOAT(tiny, $1e-12)
FLOAT(activationLimit, $8191.0)
FLOAT(expLowest, $(-50.0))
FLOAT(expHighest, $50.0)
FLOAT(log2E, $1.44269504)
FLOAT(exp4, $0.00961813)
FLOAT(exp3, $0.05550411)
FLOAT(exp2, $0.24022651)
FLOAT(exp1, $0.69314718)
FLOAT(one, $1.0)
FLOAT(gelu1, $(-1.5957691))
FLOAT(gelu3, $(-0.0713548))
FLOAT(width, $384.0)

#define SPLAT(name, v) MOVD $name<>(SB), R9; VLD1R (R9), [v.S4]

// Instructions on four floats that Go's assembler lacks. The arguments are register numbers, and d = n op m.
#define BINARY(code, n, m, d) WORD $(code | (m)<<16 | (n)<<5 | (d))
#define FADD4(n, m, d)  BINARY(0x4e20d400, n, m, d)
#define FSUB4(n, m, d)  BINARY(0x4ea0d400, n, m, d)
#define FMUL4(n, m, d)  BINARY(0x6e20dc00, n, m, d)
#define FDIV4(n, m, d)  BINARY(0x6e20fc00, n, m, d)
#define FMAX4(n, m, d)  BINARY(0x4e20f400, n, m, d)
#define FMIN4(n, m, d)  BINARY(0x4ea0f400, n, m, d)
#define FADDP4(n, m, d) BINARY(0x6e20d400, n, m, d)
#define FMAXP4(n, m, d) BINARY(0x6e20f400, n, m, d)
#define FABS4(n, d)     BINARY(0x4ea0f800, n, 0, d)
#define FSQRT4(n, d)    BINARY(0x6ea1f800, n, 0, d)
#define FCVTNS4(n, d)   BINARY(0x4e21a800, n, 0, d)
#define SCVTF4(n, d)    BINARY(0x4e21d800, n, 0, d)

// REDUCE combines the lanes of V0 with a pairwise instruction, and leaves the result in each of them.
#define REDUCE(pairwise) pairwise(0, 0, 0); pairwise(0, 0, 0)
#define CLEAR(v) VEOR v.B16, v.B16, v.B16

TEXT ·quantizeNEON(SB), NOSPLIT, $0-52
	MOVD to_base+0(FP), R0
	MOVD x_base+24(FP), R1
	MOVD x_len+32(FP), R2
	SPLAT(tiny, V0)
	SPLAT(activationLimit, V4)
	MOVD R1, R3
	MOVD R2, R4

largest:
	VLD1.P 32(R3), [V1.S4, V2.S4]
	FABS4(1, 1); FABS4(2, 2)
	FMAX4(1, 2, 1); FMAX4(0, 1, 0)
	SUBS   $8, R4
	BNE    largest
	REDUCE(FMAXP4)
	FDIV4(4, 0, 3)
	FDIV4(0, 4, 0)
	FMOVS  F0, scale+48(FP)

round:
	VLD1.P 32(R1), [V1.S4, V2.S4]
	FMUL4(1, 3, 1); FMUL4(2, 3, 2)
	FCVTNS4(1, 1); FCVTNS4(2, 2)
	VUZP1  V2.H8, V1.H8, V1.H8 // keeps the low half of each lane
	VST1.P [V1.H8], 16(R0)
	SUBS   $8, R2
	BNE    round
	RET

#define ACCUMULATE(row, sum) VFMLA row.S4, V16.S4, sum.S4

TEXT ·combineNEON(SB), NOSPLIT, $0-64
	MOVD y+0(FP), R0
	MOVD weights_base+8(FP), R1
	MOVD weights_len+16(FP), R2
	MOVD rows_base+32(FP), R3
	MOVD stride+56(FP), R4
	CLEAR(V0); CLEAR(V1); CLEAR(V2); CLEAR(V3); CLEAR(V4); CLEAR(V5); CLEAR(V6); CLEAR(V7)

loop:
	VLD1R.P 4(R1), [V16.S4]
	ADD     $64, R3, R5
	VLD1    (R3), [V8.S4, V9.S4, V10.S4, V11.S4]
	VLD1    (R5), [V12.S4, V13.S4, V14.S4, V15.S4]
	ACCUMULATE(V8, V0); ACCUMULATE(V9, V1); ACCUMULATE(V10, V2); ACCUMULATE(V11, V3)
	ACCUMULATE(V12, V4); ACCUMULATE(V13, V5); ACCUMULATE(V14, V6); ACCUMULATE(V15, V7)
	ADD     R4<<2, R3
	SUBS    $1, R2
	BNE     loop
	VST1.P  [V0.S4, V1.S4, V2.S4, V3.S4], 64(R0)
	VST1    [V4.S4, V5.S4, V6.S4, V7.S4], (R0)
	RET

// EXP_CONSTANTS sets V16 to V23: the bounds of the argument, log2(e), and the Taylor series of 2^x, which ends with 1.
#define EXP_CONSTANTS \
	SPLAT(expLowest, V16); SPLAT(expHighest, V17); SPLAT(log2E, V18); \
	SPLAT(exp4, V19); SPLAT(exp3, V20); SPLAT(exp2, V21); SPLAT(exp1, V22); SPLAT(one, V23)

// HORNER sets to = coefficient + from × V1.
#define HORNER(coefficient, from, to) VMOV coefficient.B16, to.B16; VFMLA from.S4, V1.S4, to.S4

// EXP sets V3 to exp(V1), with a relative error below 1e-4. It overwrites V1, V2 and V4.
#define EXP \
	FMAX4(1, 16, 1); FMIN4(1, 17, 1); FMUL4(1, 18, 1); \
	FCVTNS4(1, 2); SCVTF4(2, 3); FSUB4(1, 3, 1); \
	HORNER(V20, V19, V4); HORNER(V21, V4, V3); HORNER(V22, V3, V4); HORNER(V23, V4, V3); \
	VSHL $23, V2.S4, V2.S4; VADD V2.S4, V3.S4, V3.S4

TEXT ·softmaxNEON(SB), NOSPLIT, $0-24
	MOVD x_base+0(FP), R0
	MOVD x_len+8(FP), R1
	ADD  R1<<2, R0, R1 // the end
	EXP_CONSTANTS
	VLD1 (R0), [V0.S4]
	MOVD R0, R2

highest:
	VLD1.P 16(R2), [V1.S4]
	FMAX4(0, 1, 0)
	CMP    R1, R2
	BLO    highest
	REDUCE(FMAXP4)
	VMOV   V0.B16, V5.B16
	CLEAR(V0)
	MOVD   R0, R2

sum:
	VLD1   (R2), [V1.S4]
	FSUB4(1, 5, 1)
	EXP
	VST1.P [V3.S4], 16(R2)
	FADD4(0, 3, 0)
	CMP    R1, R2
	BLO    sum
	REDUCE(FADDP4)
	FDIV4(23, 0, 0)

scale:
	VLD1   (R0), [V1.S4]
	FMUL4(1, 0, 1)
	VST1.P [V1.S4], 16(R0)
	CMP    R1, R0
	BLO    scale
	RET

TEXT ·geluNEON(SB), NOSPLIT, $0-24
	MOVD x_base+0(FP), R0
	MOVD x_len+8(FP), R1
	EXP_CONSTANTS
	SPLAT(gelu1, V24)
	SPLAT(gelu3, V25)

loop:
	VLD1   (R0), [V0.S4]
	FMUL4(0, 0, 1)
	HORNER(V24, V25, V2)
	FMUL4(0, 2, 1)
	EXP
	FADD4(3, 23, 3)
	FDIV4(0, 3, 0)
	VST1.P [V0.S4], 16(R0)
	SUBS   $4, R1
	BNE    loop
	RET

TEXT ·addNormNEON(SB), NOSPLIT, $0-24
	MOVD x+0(FP), R0
	MOVD y+8(FP), R1
	MOVD norm+16(FP), R2
	ADD  $(4*const_Width), R0, R3 // the end of x
	SPLAT(width, V16)
	SPLAT(tiny, V17)
	SPLAT(one, V18)
	CLEAR(V0)
	MOVD R0, R4

mean:
	VLD1   (R4), [V1.S4]
	VLD1.P 16(R1), [V2.S4]
	FADD4(1, 2, 1)
	VST1.P [V1.S4], 16(R4)
	FADD4(0, 1, 0)
	CMP    R3, R4
	BLO    mean
	REDUCE(FADDP4)
	FDIV4(0, 16, 5)
	CLEAR(V0)
	MOVD   R0, R4

variance:
	VLD1.P 16(R4), [V1.S4]
	FSUB4(1, 5, 1)
	VFMLA  V1.S4, V1.S4, V0.S4
	CMP    R3, R4
	BLO    variance
	REDUCE(FADDP4)
	FDIV4(0, 16, 0)
	FADD4(0, 17, 0)
	FSQRT4(0, 0)
	FDIV4(18, 0, 0)
	ADD    $Norm_Bias, R2, R1

scale:
	VLD1   (R0), [V1.S4]
	VLD1.P 16(R2), [V2.S4] // the weights come first
	VLD1.P 16(R1), [V3.S4]
	FSUB4(1, 5, 1)
	FMUL4(1, 0, 1)
	VFMLA  V1.S4, V2.S4, V3.S4
	VST1.P [V3.S4], 16(R0)
	CMP    R3, R0
	BLO    scale
	RET
