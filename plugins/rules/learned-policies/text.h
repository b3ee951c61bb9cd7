/* text.h: prepares the input of the models. plugins/trainer/learning/text.go has the same functions. */
#ifndef TEXT_H
#define TEXT_H

#include "../features.h"

/* readable copies the start of a text without invisible characters, with ASCII for full-width forms, and with one space
 * or line break for each run of them. out has room for MODEL_INPUT + 2 bytes. The text is well-formed UTF-8. */
static tk_bytes readable(tk_bytes text, uint8_t *out) {
	uint32_t n = 0, last = ' ';
	for (const uint8_t *p = text.p, *end = p + text.n; p < end && n < MODEL_INPUT;) {
		uint32_t c = *p, size = c == 0xc2 ? 2 : c >> 4 == 0xe ? 3 : 1; /* other characters pass byte by byte */
		if (size == 2) c = p[1];
		if (size == 3) c = (c & 0xf) << 12 | (p[1] & 0x3fu) << 6 | (p[2] & 0x3f);
		const uint8_t *from = p;
		p += size;
		if (size > 1) {
			if (c == 0xad || c - 0x200b < 5 || c - 0x2060 < 5 || c == 0xfeff) continue;
			if (c - 0xff01 < 94) c -= 0xff01 - '!';
			else if (c == 0xa0 || c - 0x2000 < 11 || c == 0x3000) c = ' ';
			else while (c = *from++, from < p) out[n++] = (uint8_t)c;
		}
		if (c < ' ' && c != '\n') c = ' ';
		if (c > ' ' || last > ' ') out[n++] = (uint8_t)(last = c);
	}
	return (tk_bytes){out, n < MODEL_INPUT ? n : MODEL_INPUT};
}

/* question_bytes counts the bytes in sentences that end with a question mark. */
static uint32_t question_bytes(tk_bytes text) {
	uint32_t asked = 0, start = 0;
	for (uint32_t i = 0; i < text.n; i++) {
		uint8_t c = text.p[i];
		if (c > '?' || (i + 1 < text.n && text.p[i + 1] > ' ' && c != '\n')) continue;
		if (c == '?') asked += i + 1 - start;
		if (c == '?' || c == '.' || c == '!' || c == '\n') start = i + 1;
	}
	return asked;
}

#endif
