//go:build !purego

// The arm64 versions of multiply in kernels.go. V16 to V31 hold the sums, four registers for each token.

#include "go_asm.h"
#include "textflag.h"

// Instructions that Go's assembler lacks. The arguments are register numbers, and i is a lane of m.
#define SXTL(n, d)         WORD $(0x0f08a400 | (n)<<5 | (d))
#define SXTL2(n, d)        WORD $(0x4f08a400 | (n)<<5 | (d))
#define XTN(n, d)          WORD $(0x0e212800 | (n)<<5 | (d))
#define RSHRN8(n, d)       WORD $(0x0f088c00 | (n)<<5 | (d))
#define SCVTF4(d)          WORD $(0x4e21d800 | (d)<<5 | (d))
#define SMLAL(m, i, n, d)  WORD $(0x0f402000 | ((i)&3)<<20 | (m)<<16 | ((i)>>2)<<11 | (n)<<5 | (d))
#define SMLAL2(m, i, n, d) WORD $(0x4f402000 | ((i)&3)<<20 | (m)<<16 | ((i)>>2)<<11 | (n)<<5 | (d))
#define SDOT(m, i, n, d)   WORD $(0x4f80e000 | ((i)&1)<<21 | (m)<<16 | ((i)>>1)<<11 | (n)<<5 | (d))
#define FMUL4(m, i, d)     WORD $(0x4f809000 | ((i)&1)<<21 | (m)<<16 | ((i)>>1)<<11 | (d)<<5 | (d))

#define SUMS(op) \
	op(V16); op(V17); op(V18); op(V19); op(V20); op(V21); op(V22); op(V23); \
	op(V24); op(V25); op(V26); op(V27); op(V28); op(V29); op(V30); op(V31)
#define CLEAR(v)    VEOR v.B16, v.B16, v.B16
#define TIMES256(v) VSHL $8, v.S4, v.S4

// BEGIN points R1 to R4 at the tokens' rows and R5 at the panel, and sets R6 to the bytes in a row.
#define BEGIN \
	MOVD tile_x(R0), R1; MOVD (tile_x+8)(R0), R6; LSR $1, R6; \
	ADD R6, R1, R2; ADD R6, R2, R3; ADD R6, R3, R4; MOVD tile_panel(R0), R5

// INPUTS loads eight inputs of each token into V0 to V3.
#define INPUTS VLD1.P 16(R1), [V0.H8]; VLD1.P 16(R2), [V1.H8]; VLD1.P 16(R3), [V2.H8]; VLD1.P 16(R4), [V3.H8]

#define SCALE(token, d) SCVTF4(d); FMUL4(12, token, d)
#define STORE(token, a, b, c, d) \
	SCALE(token, 16+4*token); SCALE(token, 17+4*token); SCALE(token, 18+4*token); SCALE(token, 19+4*token); \
	VLD1 (R2), [V0.S4, V1.S4, V2.S4, V3.S4]; \
	VFMLA a.S4, V4.S4, V0.S4; VFMLA b.S4, V5.S4, V1.S4; VFMLA c.S4, V6.S4, V2.S4; VFMLA d.S4, V7.S4, V3.S4; \
	VST1 [V0.S4, V1.S4, V2.S4, V3.S4], (R3); ADD R4<<2, R3

#define FINISH \
	MOVD tile_scales(R0), R1; VLD1 (R1), [V4.S4, V5.S4, V6.S4, V7.S4]; \
	MOVD tile_tokenScales(R0), R1; VLD1 (R1), [V12.S4]; \
	MOVD tile_biases(R0), R2; MOVD tile_y(R0), R3; MOVD tile_stride(R0), R4; \
	STORE(0, V16, V17, V18, V19); STORE(1, V20, V21, V22, V23); \
	STORE(2, V24, V25, V26, V27); STORE(3, V28, V29, V30, V31)

#define WIDE_TOKEN(token, i) \
	SMLAL(token, i, 6, 16+4*token); SMLAL2(token, i, 6, 17+4*token); \
	SMLAL(token, i, 7, 18+4*token); SMLAL2(token, i, 7, 19+4*token)
#define WIDE_INPUT(weights, i) \
	SXTL(weights, 6); SXTL2(weights, 7); WIDE_TOKEN(0, i); WIDE_TOKEN(1, i); WIDE_TOKEN(2, i); WIDE_TOKEN(3, i)
#define WIDE_PAIR(i) VLD2.P 32(R5), [V4.B16, V5.B16]; WIDE_INPUT(4, i); WIDE_INPUT(5, i+1)

TEXT ·multiplyNEON(SB), NOSPLIT, $0-8
	MOVD t+0(FP), R0
	SUMS(CLEAR)
	BEGIN

loop:
	INPUTS
	WIDE_PAIR(0)
	WIDE_PAIR(2)
	WIDE_PAIR(4)
	WIDE_PAIR(6)
	SUBS $16, R6
	BNE  loop
	FINISH
	RET

// QUAD joins the weights of two pairs of inputs, so the panel needs no other layout.
#define DOT_TOKEN(token, i) \
	SDOT(token, i, 8, 16+4*token); SDOT(token, i, 9, 17+4*token); \
	SDOT(token, i, 10, 18+4*token); SDOT(token, i, 11, 19+4*token)
#define QUAD(i) \
	VLD1.P 64(R5), [V4.B16, V5.B16, V6.B16, V7.B16]; \
	VZIP1 V6.H8, V4.H8, V8.H8; VZIP2 V6.H8, V4.H8, V9.H8; VZIP1 V7.H8, V5.H8, V10.H8; VZIP2 V7.H8, V5.H8, V11.H8; \
	DOT_TOKEN(0, i); DOT_TOKEN(1, i); DOT_TOKEN(2, i); DOT_TOKEN(3, i)
#define BYTES(narrow) INPUTS; narrow(0, 0); narrow(1, 1); narrow(2, 2); narrow(3, 3); QUAD(0); QUAD(1)

// An input is 256 × high + low with two signed bytes, so two passes give exactly the sums of the other kernels.
TEXT ·multiplyDot(SB), NOSPLIT, $0-8
	MOVD t+0(FP), R0
	SUMS(CLEAR)
	BEGIN

high:
	BYTES(RSHRN8)
	SUBS $16, R6
	BNE  high
	SUMS(TIMES256)
	BEGIN

low:
	BYTES(XTN)
	SUBS $16, R6
	BNE  low
	FINISH
	RET
