//go:build !purego

// The AVX2 versions of the functions in kernels.go.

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

#define SPLAT(name, y) VBROADCASTSS name<>(SB), y

// REDUCE combines the eight lanes of Y0, and leaves the result in each of them. It overwrites Y1.
#define REDUCE(op) \
	VPERM2F128 $1, Y0, Y0, Y1; op Y1, Y0, Y0; \
	VPERMILPS  $0x4e, Y0, Y1;  op Y1, Y0, Y0; \
	VPERMILPS  $0xb1, Y0, Y1;  op Y1, Y0, Y0

// ACCUMULATE adds the products of one token's pair of inputs with the weights in Y8 and Y9.
#define ACCUMULATE(pair, low, high) \
	VPBROADCASTD pair, Y10; \
	VPMADDWD Y8, Y10, Y11; VPADDD Y11, low, low; \
	VPMADDWD Y9, Y10, Y12; VPADDD Y12, high, high

#define PAIR(input, weight) \
	VPMOVSXBW (weight)(DX), Y8; VPMOVSXBW (weight+16)(DX), Y9; \
	ACCUMULATE(input(SI), Y0, Y1); ACCUMULATE(input(SI)(BX*1), Y2, Y3); \
	ACCUMULATE(input(SI)(BX*2), Y4, Y5); ACCUMULATE(input(SI)(R8*1), Y6, Y7)

// STORE scales one token's sums by Y8 and Y9, adds Y11 and Y12, and writes them.
#define STORE(scale, low, high) \
	VBROADCASTSS scale(SI), Y10; \
	VCVTDQ2PS low, low;   VMULPS Y10, low, low;   VFMADD213PS Y11, Y8, low;  VMOVUPS low, (DI); \
	VCVTDQ2PS high, high; VMULPS Y10, high, high; VFMADD213PS Y12, Y9, high; VMOVUPS high, 32(DI); \
	LEAQ (DI)(BX*4), DI

TEXT ·multiplyAVX2(SB), NOSPLIT, $0-8
	MOVQ t+0(FP), AX
	MOVQ tile_x(AX), SI
	MOVQ tile_x+8(AX), BX
	SHRQ $1, BX              // bytes in a row of x
	LEAQ (BX)(BX*2), R8
	LEAQ (SI)(BX*1), CX
	MOVQ tile_panel(AX), DX
	MOVQ tile_panel+8(AX), R9
	VZEROALL

loop:
	PREFETCHT1 (DX)(R9*1)    // the next panel
	PAIR(0, 0)
	PAIR(4, 32)
	ADDQ $8, SI
	ADDQ $64, DX
	CMPQ SI, CX
	JB   loop

	MOVQ    tile_scales(AX), SI
	VMOVUPS (SI), Y8
	VMOVUPS 32(SI), Y9
	MOVQ    tile_biases(AX), SI
	VMOVUPS (SI), Y11
	VMOVUPS 32(SI), Y12
	MOVQ    tile_tokenScales(AX), SI
	MOVQ    tile_y(AX), DI
	MOVQ    tile_stride(AX), BX
	STORE(0, Y0, Y1)
	STORE(4, Y2, Y3)
	STORE(8, Y4, Y5)
	STORE(12, Y6, Y7)
	VZEROUPPER
	RET

TEXT ·quantizeAVX2(SB), NOSPLIT, $0-52
	MOVQ     to_base+0(FP), DI
	MOVQ     x_base+24(FP), SI
	MOVQ     x_len+32(FP), CX
	SPLAT(tiny, Y0)
	SPLAT(activationLimit, Y3)
	VPCMPEQD Y2, Y2, Y2
	VPSRLD   $1, Y2, Y2      // clears the sign
	XORQ     AX, AX

largest:
	VANDPS (SI)(AX*4), Y2, Y1
	VMAXPS Y1, Y0, Y0
	ADDQ   $8, AX
	CMPQ   AX, CX
	JB     largest
	REDUCE(VMAXPS)
	VDIVPS Y0, Y3, Y2
	VDIVSS X3, X0, X0
	VMOVSS X0, scale+48(FP)
	XORQ   AX, AX

round:
	VMULPS       (SI)(AX*4), Y2, Y0
	VCVTPS2DQ    Y0, Y0
	VEXTRACTI128 $1, Y0, X1
	VPACKSSDW    X1, X0, X0
	VMOVDQU      X0, (DI)(AX*2)
	ADDQ         $8, AX
	CMPQ         AX, CX
	JB           round
	VZEROUPPER
	RET

TEXT ·combineAVX2(SB), NOSPLIT, $0-64
	MOVQ   y+0(FP), DI
	MOVQ   weights_base+8(FP), SI
	MOVQ   weights_len+16(FP), CX
	MOVQ   rows_base+32(FP), DX
	MOVQ   stride+56(FP), BX
	VXORPS X0, X0, X0
	VXORPS X1, X1, X1
	VXORPS X2, X2, X2
	VXORPS X3, X3, X3

loop:
	VBROADCASTSS (SI), Y4
	VFMADD231PS  (DX), Y4, Y0
	VFMADD231PS  32(DX), Y4, Y1
	VFMADD231PS  64(DX), Y4, Y2
	VFMADD231PS  96(DX), Y4, Y3
	ADDQ         $4, SI
	LEAQ         (DX)(BX*4), DX
	DECQ         CX
	JNZ          loop
	VMOVUPS      Y0, (DI)
	VMOVUPS      Y1, 32(DI)
	VMOVUPS      Y2, 64(DI)
	VMOVUPS      Y3, 96(DI)
	VZEROUPPER
	RET

// EXP_CONSTANTS sets Y7 to Y14: the bounds of the argument, log2(e), and the Taylor series of 2^x, which ends with 1.
#define EXP_CONSTANTS \
	SPLAT(expLowest, Y7); SPLAT(expHighest, Y8); SPLAT(log2E, Y9); \
	SPLAT(exp4, Y10); SPLAT(exp3, Y11); SPLAT(exp2, Y12); \
	SPLAT(exp1, Y13); SPLAT(one, Y14)

// EXP sets Y3 to exp(Y1), with a relative error below 1e-4. It overwrites Y1 and Y2.
#define EXP \
	VMAXPS Y7, Y1, Y1; VMINPS Y8, Y1, Y1; VMULPS Y9, Y1, Y1; \
	VCVTPS2DQ Y1, Y2; VCVTDQ2PS Y2, Y3; VSUBPS Y3, Y1, Y1; \
	VMOVAPS Y10, Y3; VFMADD213PS Y11, Y1, Y3; VFMADD213PS Y12, Y1, Y3; \
	VFMADD213PS Y13, Y1, Y3; VFMADD213PS Y14, Y1, Y3; \
	VPSLLD $23, Y2, Y2; VPADDD Y2, Y3, Y3

TEXT ·softmaxAVX2(SB), NOSPLIT, $0-24
	MOVQ    x_base+0(FP), SI
	MOVQ    x_len+8(FP), CX
	EXP_CONSTANTS
	VMOVUPS (SI), Y0
	XORQ    AX, AX

highest:
	VMAXPS  (SI)(AX*4), Y0, Y0
	ADDQ    $8, AX
	CMPQ    AX, CX
	JB      highest
	REDUCE(VMAXPS)
	VMOVAPS Y0, Y4
	VXORPS  X0, X0, X0
	XORQ    AX, AX

sum:
	VMOVUPS (SI)(AX*4), Y1
	VSUBPS  Y4, Y1, Y1
	EXP
	VMOVUPS Y3, (SI)(AX*4)
	VADDPS  Y3, Y0, Y0
	ADDQ    $8, AX
	CMPQ    AX, CX
	JB      sum
	REDUCE(VADDPS)
	VDIVPS  Y0, Y14, Y0
	XORQ    AX, AX

scale:
	VMULPS  (SI)(AX*4), Y0, Y1
	VMOVUPS Y1, (SI)(AX*4)
	ADDQ    $8, AX
	CMPQ    AX, CX
	JB      scale
	VZEROUPPER
	RET

TEXT ·geluAVX2(SB), NOSPLIT, $0-24
	MOVQ x_base+0(FP), SI
	MOVQ x_len+8(FP), CX
	EXP_CONSTANTS
	SPLAT(gelu1, Y5)
	SPLAT(gelu3, Y6)

loop:
	VMOVUPS     (SI), Y0
	VMULPS      Y0, Y0, Y1
	VFMADD213PS Y5, Y6, Y1
	VMULPS      Y0, Y1, Y1
	EXP
	VADDPS      Y14, Y3, Y3
	VDIVPS      Y3, Y0, Y0
	VMOVUPS     Y0, (SI)
	ADDQ        $32, SI
	SUBQ        $8, CX
	JNZ         loop
	VZEROUPPER
	RET

TEXT ·addNormAVX2(SB), NOSPLIT, $0-24
	MOVQ   x+0(FP), DI
	MOVQ   y+8(FP), SI
	MOVQ   norm+16(FP), DX
	SPLAT(width, Y4)
	SPLAT(tiny, Y5)
	SPLAT(one, Y6)
	VXORPS X0, X0, X0
	XORQ   AX, AX

mean:
	VMOVUPS (DI)(AX*4), Y1
	VADDPS  (SI)(AX*4), Y1, Y1
	VMOVUPS Y1, (DI)(AX*4)
	VADDPS  Y1, Y0, Y0
	ADDQ    $8, AX
	CMPQ    AX, $const_Width
	JB      mean
	REDUCE(VADDPS)
	VDIVPS  Y4, Y0, Y2
	VXORPS  X0, X0, X0
	XORQ    AX, AX

variance:
	VSUBPS      (DI)(AX*4), Y2, Y1
	VFMADD231PS Y1, Y1, Y0
	ADDQ        $8, AX
	CMPQ        AX, $const_Width
	JB          variance
	REDUCE(VADDPS)
	VDIVPS      Y4, Y0, Y0
	VADDPS      Y5, Y0, Y0
	VSQRTPS     Y0, Y0
	VDIVPS      Y0, Y6, Y0
	XORQ        AX, AX

scale:
	VMOVUPS     (DI)(AX*4), Y1
	VSUBPS      Y2, Y1, Y1
	VMULPS      Y0, Y1, Y1
	VMOVUPS     Norm_Weight(DX)(AX*4), Y3
	VFMADD213PS Norm_Bias(DX)(AX*4), Y3, Y1
	VMOVUPS     Y1, (DI)(AX*4)
	ADDQ        $8, AX
	CMPQ        AX, $const_Width
	JB          scale
	VZEROUPPER
	RET
